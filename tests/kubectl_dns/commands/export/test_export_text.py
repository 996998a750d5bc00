"""Whatever text a RecordSet holds, an export has the intended records and no others."""

import re

import dns.name
import dns.rdatatype
import dns.zonefile
import pytest
import yaml
from hypothesis import assume, example, given
from hypothesis import strategies as st

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.export import octodns, zone_file
from kubectl_dns.objects import claims
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.exports.files import RECORD_MARK, Entry, ExportedZone
from libdnsapi.api.meta import ObjectKey
from libdnsapi.dns.shown_values import ALIAS
from tests.apiserver.manifests import PROVIDER
from tests.kubectl_dns.calls import BREAKS, TEXTS

DOMAIN, ZONE = "example.com", ObjectKey("dns", "zone")
EXPORTED = ExportedZone(DOMAIN, PROVIDER)
LABELS = TEXTS.map(lambda text: text.replace(".", "")[:15] or "x")
APEX = [
    "$ORIGIN example.com.",
    "example.com. 3600 IN SOA ns.invalid. nobody.invalid. 1 7200 900 1209600 300",
    "example.com. 3600 IN NS ns.invalid.",
]
HOST = re.compile("[a-zA-Z0-9]([a-zA-Z0-9-]*[a-zA-Z0-9])?")
"""BIND loads no other label in NS and MX records."""
LINE = "x\nlogin 300 IN A 203.0.113.66 ;"


def record(type_: str, body: object, name: str = "www", ttl: int | None = 60, **more: object) -> Entry:
    spec: Document = {"zoneRef": {"namespace": "dns", "name": "zone"}, "type": type_, "name": name, "ttl": ttl}
    spec |= {"provider": PROVIDER, type_.lower(): body, **more}
    claim = RecordSet.read({"metadata": {"namespace": "team-a", "name": "x"}, "spec": spec})
    return Entry(claims.describe_record(claim, {ZONE: DOMAIN}), spec)


def bodies(text: str, target: str) -> Document:
    return {
        "TXT": {"values": [text]},
        "CAA": {"records": [{"flags": 128, "tag": "issue", "value": text}]},
        "CNAME": {"target": target},
        "NS": {"nameServers": [target]},
        "MX": {"records": [{"preference": 5, "exchange": target}]},
    }


def parsed(*records: Entry) -> dict[tuple[bytes, str], list[bytes]]:
    """Return the records of the exported zone file as DNS sends them, by first label and type."""
    lines = zone_file.write(records, EXPORTED).lines
    assert all(line.isprintable() for line in lines)
    assert [line for line in lines if line.startswith("$")] == APEX[:1]
    text = "\n".join(line for line in lines if line not in APEX)
    sets = dns.zonefile.read_rrsets(text, rdclass=None, origin=DOMAIN)
    assert all((one.name.parent(), one.ttl) == (dns.name.from_text(DOMAIN), 60) for one in sets)
    return {(one.name[0], dns.rdatatype.to_text(one.rdtype)): [value.to_wire() for value in one] for one in sets}


@pytest.mark.slow
@given(name=LABELS, target=LABELS, text=TEXTS, times=st.sampled_from([1, 60]))
@example(name="www", target="x", text=LINE, times=1)
def test_a_zone_file_has_exactly_the_records_of_the_record_sets(name: str, target: str, text: str, times: int) -> None:
    octets, host = (text * times).encode(), bytes([len(target.encode())]) + target.encode() + b"\0"
    strings = [octets[start : start + 255] for start in range(0, len(octets), 255)]
    wanted = {
        "TXT": b"".join(bytes([len(one)]) + one for one in strings),
        "CAA": b"\x80\x05issue" + octets,
        "CNAME": host,
        "NS": host,
        "MX": b"\0\x05" + host,
    }
    for type_, body in bodies(text * times, target).items():
        one = record(type_, body, f"x{name}")
        hosts = {"NS": [target], "MX": [f"x{name}", target]}.get(type_, [])
        comment = (type_ == "CNAME" and target.startswith(ALIAS)) or not all(map(HOST.fullmatch, hosts))
        assert parsed(one) == ({} if comment else {(f"x{name}".encode(), type_): [wanted[type_]]})


def commented(text: str) -> list[Entry]:
    return [
        *(record(type_, body, text, None) for type_, body in bodies(text, text).items()),
        *(record(type_, {"addresses": [f"::1%{text}"]}, text) for type_ in ("A", "AAAA")),
        *(
            record(type_, None, text, ttl, options={"alias": {"dnsName": text}})
            for type_ in ("A", "CNAME")
            for ttl in (None, 60)
        ),
        record("CNAME", {"target": f"{text}..x"}),
        record("TXT", {"values": ["x"]}, f"{text}..x"),
    ]


@given(text=TEXTS)
@example(text=LINE)
def test_comments_stay_comments(text: str) -> None:
    lines = octodns.write(commented(text), EXPORTED).lines

    assert parsed(*commented(text)) == {}
    assert yaml.safe_load("\n".join(lines)) == {}
    assert all(line.isprintable() for line in lines)


@pytest.mark.parametrize("sign", BREAKS, ids=ascii)
def test_no_line_break_ends_a_comment(sign: str) -> None:
    records = commented(f"x{sign}login")
    written = "\n".join([*zone_file.write(records, EXPORTED).lines, *octodns.write(records, EXPORTED).lines])

    assert [line for line in written.splitlines() if line[0] not in ";#"] == [*APEX, "{}"]


@given(name=LABELS, text=TEXTS)
def test_a_file_for_octodns_has_exactly_the_records_of_the_record_sets(name: str, text: str) -> None:
    assume("\\;" not in text)  # such a record set becomes a comment
    body = bodies(text, "x")["CAA"]
    written = "\n".join(octodns.write([record("CAA", body, f"x{name}")], EXPORTED).lines)

    assert yaml.safe_load(written) == {f"x{name}": [{"type": "CAA", "ttl": 60, "values": body["records"]}]}
    assert written.replace("\n", "").isprintable()


def test_no_name_passes_as_a_comment_for_import() -> None:
    forged = record("TXT", {"values": ["x"]}, f"{RECORD_MARK}{{}}..x")

    assert not any(line[2:].startswith(RECORD_MARK) for line in zone_file.write([forged], EXPORTED).lines)
