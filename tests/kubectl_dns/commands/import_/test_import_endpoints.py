"""`import` reads a DNSEndpoint's texts as the sources controller publishes them."""

import json
from pathlib import Path

import pytest
import yaml

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.sources.objects.endpoint_entries import body_of
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.import_.files import made, specs


def imported(type_: RecordType, target: str) -> object:
    entry = {"dnsName": "www.example.com", "recordType": type_, "targets": [target]}
    document = {"apiVersion": "externaldns.k8s.io/v1alpha1", "kind": "DNSEndpoint", "spec": {"endpoints": [entry]}}
    return specs(made(json.dumps(document), domain="example.com"))["www", type_][type_.body]


@pytest.mark.parametrize(
    ("target", "text"),
    [
        (r'"v=DKIM1\073 k=rsa"', "v=DKIM1; k=rsa"),
        (r'"v=DKIM1\059 k=rsa"', "v=DKIM1; k=rsa"),
        (r'"a\\073" "b"', r"a\073b"),
        (r"C:\073", r"C:\073"),
        ('"one" and "two"', '"one" and "two"'),
    ],
)
def test_a_text_has_the_same_meaning_for_import_and_the_sources(target: str, text: str) -> None:
    assert imported(RecordType.TXT, target) == body_of(RecordType.TXT, (target,)) == {"values": [text]}


def test_a_caa_value_has_the_same_meaning_for_import_and_the_sources() -> None:
    target = r'0 issue "ca.example.net\073 id=1"'
    body = {"records": [{"flags": 0, "tag": "issue", "value": "ca.example.net; id=1"}]}

    assert imported(RecordType.CAA, target) == body_of(RecordType.CAA, (target,)) == body


def test_white_space_around_a_target_is_not_part_of_its_text() -> None:
    assert imported(RecordType.TXT, " v=spf1 -all\n") == {"values": ["v=spf1 -all"]}


def test_the_same_escape_in_a_zone_file_is_decimal() -> None:
    result = made('$ORIGIN example.com.\nwww 60 IN TXT "a\\073"\nwww 60 IN CAA 0 issue "a\\073"\n')

    assert specs(result)["www", "TXT"]["txt"] == {"values": ["aI"]}
    assert specs(result)["www", "CAA"]["caa"] == {"records": [{"flags": 0, "tag": "issue", "value": "aI"}]}


NEW, OLD = "external-dns.kubernetes.io/", "external-dns.alpha.kubernetes.io/"


@pytest.mark.parametrize(
    ("annotations", "ttl", "note"),
    [
        ({f"{NEW}ttl": "60", f"{OLD}ttl": "3600"}, 60, ""),
        ({f"{NEW}ttl": "1.5h"}, 5400, ""),
        ({f"{NEW}ttl": "1d"}, 86400, "they use their default TTL"),
        ({f"{NEW}controller": "other"}, 300, "leaves it to another controller"),
    ],
)
def test_annotations_are_read_as_the_sources_read_them_or_the_difference_is_named(
    annotations: dict[str, str], ttl: int, note: str, tmp_path: Path
) -> None:
    entry = {"dnsName": "www.example.com", "recordType": "A", "targets": ["192.0.2.1"]}
    document = {"apiVersion": "externaldns.k8s.io/v1alpha1", "kind": "DNSEndpoint", "spec": {"endpoints": [entry]}}
    (tmp_path / "web.yaml").write_text(
        yaml.safe_dump(document | {"metadata": {"name": "web", "annotations": annotations}})
    )

    ended = called("import", tmp_path / "web.yaml", "--zone=dns/public", "--domain=example.com")

    assert yaml.safe_load(ended.out)["spec"]["ttl"] == ttl
    assert ("differs from what the sources publish" in ended.err, note in ended.err) == (bool(note), True)


PROXIED = {"ttl": "Auto", "proxied": True}


@pytest.mark.parametrize(
    ("target", "properties", "options"),
    [
        ("lb.example.net", {"cloudflare/proxied": "true"}, PROXIED),
        ("lb.example.net", {"cloudflare/proxied": "1"}, PROXIED),
        ("lb.example.net", {"dns.example.org/cloudflare-proxied": "true"}, PROXIED),
        (
            "lb.example.net",
            {"cloudflare/proxied": "false", "external-dns.kubernetes.io/cloudflare-proxied": "true"},
            None,
        ),
        (
            "lb.example.net",
            {"cloudflare/record-comment": "x", "cloudflare/tags": "a:b"},
            {"comment": "x", "tags": ["a:b"]},
        ),
        ("0a1b.cfargotunnel.com.", {}, PROXIED),
    ],
)
def test_cloudflares_properties_are_read_in_each_spelling(
    target: str, properties: dict[str, str], options: object, tmp_path: Path
) -> None:
    listed = [{"name": name, "value": value} for name, value in properties.items()]
    entry = {"dnsName": "www.example.com", "recordType": "CNAME", "targets": [target], "providerSpecific": listed}
    file = tmp_path / "endpoint.json"
    file.write_text(json.dumps({"kind": "DNSEndpoint", "spec": {"endpoints": [entry]}}))

    done = called("import", file, "--zone=a/b", "--domain=example.com", "--provider=cloudflare").expect(0)

    (record_set,) = yaml.safe_load_all(done.out)
    assert record_set["spec"].get("options") == options
