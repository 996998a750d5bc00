"""Each record type has the same meaning from every format."""

from pathlib import Path
from typing import Any, NamedTuple

import pytest

from libdnsapi.dns import rdata
from tests.kubectl_dns.imported import imported, state

HASH = "ab" * 32
PLACE = {"lat_degrees": 52, "lat_minutes": 22, "lat_seconds": 23.0, "lat_direction": "N", "long_degrees": 4}
PLACE |= {"long_minutes": 53, "long_seconds": 32.5, "long_direction": "e", "altitude": -2, "size": 1}
PLACE |= {"precision_horz": 10000, "precision_vert": 10}
SRV = {"priority": 10, "weight": 5, "port": 5060, "target": "SIP.example.com"}
DS = {"key_tag": 1, "algorithm": 13, "digest_type": 2, "digest": HASH.upper()}
NAPTR = {"order": 1, "preference": 2, "flags": "U", "service": "E2U+sip", "replacement": "."}
TLSA = {"usage": 3, "selector": 1, "matching_type": 1, "certificate": HASH}
URI = {"priority": 10, "weight": 1, "target": "https://example.com/A;b"}


class Spelled(NamedTuple):
    value: str
    zone_file: str
    octodns: object = None
    cloudflare: dict[str, Any] | None = None


SERVICE = Spelled(
    '1 svc.example.com. alpn="h2,h3" no-default-alpn port="8443"',
    '1 svc port=8443 alpn="h2,h3" no-default-alpn',
    {
        "svcpriority": 1,
        "targetname": "svc.example.com.",
        "svcparams": {"port": 8443, "alpn": ["h2", "h3"], "no-default-alpn": None},
    },
    {"priority": 1.0, "target": "svc.example.com", "value": 'alpn="h2,h3" no-default-alpn port=8443'},
)
TYPES = {
    "SRV": Spelled("10 5 5060 sip.example.com.", "10 5 5060 Sip", SRV, SRV),
    "PTR": Spelled("host.example.com.", "host", "host.example.com."),
    "DS": Spelled(f"1 13 2 {HASH}", f"1 ECDSAP256SHA256 2 ( {HASH[:8]} ; part\n {HASH[8:]} )", DS, DS),
    "HTTPS": SERVICE,
    "SVCB": SERVICE,
    "TLSA": Spelled(
        f"3 1 1 {HASH}",
        f"3 1 1 {HASH.upper()}",
        {"certificate_usage": 3, "selector": 1, "matching_type": 1, "certificate_association_data": HASH},
        TLSA,
    ),
    "SSHFP": Spelled(
        f"4 2 {HASH}",
        f"4 2 {HASH}",
        {"algorithm": 4, "fingerprint_type": 2, "fingerprint": HASH},
        {"algorithm": 4, "type": 2, "fingerprint": HASH},
    ),
    "NAPTR": Spelled(
        r'1 2 "U" "E2U+sip" "!^(.*)$!sip:\\1;a!" .',
        r'1 2 U E2U+sip "!^(.*)$!sip:\\1\059a!" .',
        NAPTR | {"regexp": r"!^(.*)$!sip:\\1;a!"},
        NAPTR | {"regex": r"!^(.*)$!sip:\1;a!"},
    ),
    "CERT": Spelled(
        "3 0 0 YWJj", "PGP 0 0 YWJj", None, {"type": 3, "key_tag": 0, "algorithm": 0, "certificate": "YWJj"}
    ),
    "LOC": Spelled("52 22 23.000 N 4 53 32.500 E -2.00m", "52 22 23 N 4 53 32.5 E -2m", PLACE, PLACE),
    "OPENPGPKEY": Spelled("YWJjZGVm", "YWJj ZGVm", "YWJjZGVm"),
    "SMIMEA": Spelled(f"3 1 1 {HASH}", f"3 1 1 {HASH}", None, TLSA),
    "URI": Spelled('10 1 "https://example.com/A;b"', '10 1 "https://example.com/A;b"', URI, URI),
}


def files(type_: str, one: Spelled) -> dict[str, object]:
    name, octal = "x.example.com", one.value.replace(";", r"\073")
    listed = {"Name": f"{name}.", "Type": type_, "TTL": 300, "ResourceRecords": [{"Value": octal}]}
    common = {"name": name, "type": type_, "ttl": 300}
    entry = {"dnsName": name, "recordType": type_, "targets": [one.value]}
    spec = {**common, "name": "x", "rdata": {"values": [one.value]}}

    def at_cloudflare(resource: str, data: object) -> object:
        values = {**common, "priority": 10, "data": data, "content": None if one.cloudflare else one.value}
        return state({"type": resource, "values": values})

    return {
        "zone file": f"x 300 {type_} {one.zone_file}\n",
        "octoDNS": {"x": {"type": type_, "ttl": 300, "values": [one.octodns or one.value]}},
        "Route 53": {"ResourceRecordSets": [listed]},
        "Terraform": state({"type": "aws_route53_record", "values": {**common, "records": [octal]}}),
        "Cloudflare 4": at_cloudflare("cloudflare_record", [one.cloudflare] if one.cloudflare else []),
        "Cloudflare 5": at_cloudflare("cloudflare_dns_record", one.cloudflare),
        "DNSEndpoint": {"kind": "DNSEndpoint", "spec": {"endpoints": [entry]}},
        "manifests": {"apiVersion": "dns.appthrust.io/v1alpha1", "kind": "RecordSet", "metadata": {}, "spec": spec},
    }


@pytest.mark.parametrize("type_", [type_ for type_ in rdata.TYPES if rdata.is_generic(type_)])
def test_a_type_is_the_same_from_every_format(type_: str, tmp_path: Path) -> None:
    written = files(type_, TYPES[type_])
    found = {
        form: imported(tmp_path, one, "--domain=example.com", "--provider=rfc2136") for form, one in written.items()
    }
    expected = {("x", type_): {"ttl": 300, "rdata": {"values": [TYPES[type_].value]}}}

    assert {form: one.status or one.left or one.specs for form, one in found.items()} == dict.fromkeys(found, expected)


@pytest.mark.parametrize(
    ("record", "value"),
    [
        ({"type": "NAPTR", "value": NAPTR | {"regexp": r"!(.)!\1!"}}, r'1 2 "U" "E2U+sip" "!(.)!\\1!" .'),
        ({"type": "DS", "value": {"flags": 1, "protocol": 13, "algorithm": 2, "public_key": HASH}}, f"1 13 2 {HASH}"),
        ({"type": "SRV", "value": SRV | {"target": "."}}, "10 5 5060 ."),
        ({"type": "PTR", "value": "straße.example."}, "xn--strae-oqa.example."),
    ],
)
def test_other_spellings_of_octodns_are_read(record: dict[str, str], value: str, tmp_path: Path) -> None:
    assert imported(tmp_path, {"x": record}).specs["x", record["type"]]["rdata"] == {"values": [value]}


@pytest.mark.parametrize("value", ["a.example. ; b.example.", "a.example.\nb.example."])
def test_no_part_of_a_value_is_dropped(value: str, tmp_path: Path) -> None:
    assert "outside of quotes" in imported(tmp_path, {"x": {"type": "PTR", "value": value}}).left["x", "PTR"]


def test_a_classless_reverse_zone_is_read_from_a_zone_file_and_from_route_53(tmp_path: Path) -> None:
    domain = "2.0.192.in-addr.arpa"
    sets = (r"0\05726", "NS", "ns.example.net."), ("1", "CNAME", rf"1.0\05726.{domain}")
    listed = [{"Name": f"{n}.{domain}.", "Type": t, "TTL": 60, "ResourceRecords": [{"Value": v}]} for n, t, v in sets]
    parent = imported(tmp_path, "0/26 60 NS ns.example.net.\n1 CNAME 1.0/26\n", f"--domain={domain}")
    child = imported(tmp_path, f"$ORIGIN 0/26.{domain}.\n1 60 PTR www.example.com.\n")

    assert parent.specs["1", "CNAME"]["cname"] == {"target": f"1.0/26.{domain}"}
    assert imported(tmp_path, {"ResourceRecordSets": listed}, f"--domain={domain}").manifests == parent.manifests
    assert [one["metadata"]["name"] for one in (*parent.manifests, *child.manifests)] == [
        f"0-26.{domain}-ns",
        f"1.{domain}-cname",
        f"1.0-26.{domain}-ptr",
    ]


def test_names_with_underscores_get_legal_object_names_and_a_namespace_that_may_have_them(tmp_path: Path) -> None:
    zone = "$ORIGIN example.com.\n$TTL 60\n_a_b_ TXT x\nold_host A 192.0.2.1\n_acme-challenge NS ns.example.net.\n"
    done = imported(tmp_path, zone, "--namespace=team")

    assert [tuple(one["metadata"].values()) for one in done.manifests] == [
        ("team", "u-a-b.example.com-txt"),
        ("team", "old-host.example.com-a"),
        ("dns", "u-acme-challenge.example.com-ns"),
    ]
    assert list(done.changed) == [("_acme-challenge", "NS")]


@pytest.mark.parametrize("name", [r"\100.example.com.", r"a\056b.example.com."])
def test_an_escaped_sign_in_a_name_does_not_make_another_name(name: str, tmp_path: Path) -> None:
    listed = {"Name": name, "Type": "A", "TTL": 60, "ResourceRecords": [{"Value": "192.0.2.1"}]}
    done = imported(tmp_path, {"ResourceRecordSets": [listed]}, "--domain=example.com")

    assert (done.specs, len(done.left)) == ({}, 1)
