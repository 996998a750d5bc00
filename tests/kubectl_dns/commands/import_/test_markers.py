"""`import` leaves out the records whose markers of ExternalDNS are in the same file, whatever its format."""

import json

import pytest

from kubectl_dns.commands.import_.markers import MARKED
from tests.kubectl_dns.commands.import_.files import ZONE_RESOURCE, made, resource, specs, terraform_state

MARKER = "heritage=external-dns,external-dns/owner=prod"
ROWS = [("app", "A", "192.0.2.1"), ("a-app", "TXT", MARKER), ("nas", "A", "192.0.2.2")]
LOAD_BALANCER = {"DNSName": "web-1.us-east-1.elb.amazonaws.com.", "HostedZoneId": "Z35SXDOTRQ7X7K"}


def quote(type_: str, value: str) -> str:
    return f'"{value}"' if type_ == "TXT" else value


def at_route53(name: str, type_: str, value: str, **more: object) -> dict[str, object]:
    values = [{"Value": quote(type_, value)}]
    return {"Name": f"{name}.example.com.", "Type": type_, "TTL": 60, "ResourceRecords": values, **more}


def route53_file(*record_sets: dict[str, object]) -> str:
    return json.dumps({"ResourceRecordSets": record_sets})


FILES = {
    "bind": "".join(f"{name}.example.com. 60 IN {type_} {quote(type_, value)}\n" for name, type_, value in ROWS),
    "octodns": "---\n" + "".join(f"{name}: {{type: {type_}, value: '{value}'}}\n" for name, type_, value in ROWS),
    "table": "name,type,ttl,value\n" + "".join(f'{name},{type_},60,"{value}"\n' for name, type_, value in ROWS),
    "route53": route53_file(*(at_route53(*row) for row in ROWS)),
    "terraform": terraform_state(
        ZONE_RESOURCE,
        *(
            resource(f"aws_route53_record.{name}", fqdn=f"{name}.example.com", type=type_, records=[value])
            for name, type_, value in ROWS
        ),
    ),
    "dnsendpoint": json.dumps(
        {
            "apiVersion": "externaldns.k8s.io/v1alpha1",
            "kind": "DNSEndpoint",
            "metadata": {"name": "all"},
            "spec": {
                "endpoints": [
                    {"dnsName": f"{name}.example.com", "recordType": type_, "targets": [value]}
                    for name, type_, value in ROWS
                ]
            },
        }
    ),
    "google": json.dumps(
        [
            {"kind": "dns#resourceRecordSet", "name": f"{name}.example.com.", "type": type_, "ttl": 60}
            | {"rrdatas": [quote(type_, value)]}
            for name, type_, value in ROWS
        ]
    ),
}


@pytest.mark.parametrize("form", FILES)
def test_a_marked_record_is_left_out_unless_nothing_is_adopted(form: str) -> None:
    name = "file.csv" if form == "table" else "file"
    result = made(FILES[form], name, "example.com")

    assert list(specs(result)) == [("nas", "A")]
    assert [left.name for left in result.left if left.left == MARKED] == ["app.example.com"]
    assert sorted(specs(made(FILES[form], name, "example.com", adopt=False))) == [("app", "A"), ("nas", "A")]


def test_an_alias_has_the_marker_of_a_cname() -> None:
    alias = {"Name": "app.example.com.", "AliasTarget": LOAD_BALANCER | {"EvaluateTargetHealth": True}}
    aliases = [alias | {"Type": type_} for type_ in ("A", "AAAA")]
    file = route53_file(*aliases, at_route53("app", "MX", "10 mx.example.net."), at_route53("cname-app", "TXT", MARKER))

    assert list(specs(made(file, domain="example.com"))) == [("app", "MX")]


def test_a_marker_is_only_about_the_member_with_its_set_identifier() -> None:
    members = [at_route53("app", "A", "192.0.2.1", SetIdentifier=name, Weight=1) for name in ("blue", "green")]
    file = route53_file(*members, at_route53("a-app", "TXT", MARKER, SetIdentifier="blue", Weight=1))

    assert list(specs(made(file, domain="example.com"))) == [("app", "A", "green")]


def test_an_escaped_wildcard_has_its_marker() -> None:
    file = route53_file(at_route53(r"\052", "A", "192.0.2.1"), at_route53(r"a-\052", "TXT", MARKER))

    assert MARKED in [left.left for left in made(file, domain="example.com").left]
