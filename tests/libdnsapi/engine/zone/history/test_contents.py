"""A record set at each provider becomes the spec that asks for it."""

import pytest

from cloudflare_controller.dialect import DIALECT as CLOUDFLARE
from cloudflare_controller.records import PLAIN, Attributes, Mixed
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import JsonObject
from libdnsapi.dns import rdata
from libdnsapi.engine.adapter import Dialect, RecordKey, RecordSet
from libdnsapi.engine.zone.model.spec_fields import content_of
from libdnsapi.testing.items import DOMAIN, item
from rfc2136_controller.dialect import Rfc2136Dialect
from route53_controller.dialect import ROUTE53

RFC2136 = Rfc2136Dialect()
A: JsonObject = {"a": {"addresses": ["192.0.2.1", "192.0.2.2"]}}
ALIAS = {"dnsName": "lb.example.net.", "hostedZoneID": "Z1", "evaluateTargetHealth": True}
BODIES: list[tuple[str, JsonObject]] = [
    ("A", A),
    ("AAAA", {"aaaa": {"addresses": ["2001:db8::1"]}}),
    ("TXT", {"txt": {"values": ['say "hi" \\ 123', "x" * 600]}}),
    ("CNAME", {"cname": {"target": "1.0/26.2.0.192.in-addr.arpa"}}),
    ("MX", {"mx": {"records": [{"preference": 0, "exchange": "."}]}}),
    ("MX", {"mx": {"records": [{"preference": 10, "exchange": "mail.example.net"}]}}),
    ("CAA", {"caa": {"records": [{"flags": 0, "tag": "issue", "value": "ca.example; a=b"}]}}),
    ("NS", {"ns": {"nameServers": ["ns.example.net"]}}),
    ("PTR", {"rdata": {"values": ["1.0/26.2.0.192.in-addr.arpa."]}}),
    *((type_, {"rdata": {"values": [rdata.TYPES[type_].example]}}) for type_ in ("SRV", "DS", "HTTPS", "NAPTR")),
]


def round_trip(dialect: Dialect, type_: str, fields: JsonObject, **more: object) -> JsonObject:
    asked = RecordSetItem.model_validate(item("www", type_, content=fields, **more))
    return content_of(dialect.desired(asked, DOMAIN), DOMAIN, dialect)


@pytest.mark.parametrize("dialect", [ROUTE53, CLOUDFLARE, RFC2136], ids=["route53", "cloudflare", "rfc2136"])
@pytest.mark.parametrize(("type_", "body"), BODIES)
def test_each_body_comes_back(dialect: Dialect, type_: str, body: JsonObject) -> None:
    assert round_trip(dialect, type_, {"ttl": 300, **body}) == {"ttl": 300, **body}


@pytest.mark.parametrize(
    ("dialect", "member", "fields"),
    [
        (CLOUDFLARE, None, {**A, "options": {"ttl": "Auto", "proxied": True, "comment": "hi", "tags": ["a:b"]}}),
        (ROUTE53, None, {"options": {"alias": ALIAS}}),
        (ROUTE53, "blue", {"options": {"alias": ALIAS, "weight": 0}}),
        (ROUTE53, "blue", {"ttl": 60, **A, "options": {"failover": "Primary", "healthCheckID": "abc"}}),
        (ROUTE53, "blue", {"ttl": 60, **A, "options": {"latencyRegion": "eu-west-1"}}),
        (ROUTE53, "blue", {"ttl": 60, **A, "options": {"geolocation": {"country": "US", "subdivision": "CA"}}}),
        (ROUTE53, "blue", {"ttl": 60, **A, "options": {"multiValueAnswer": True}}),
    ],
)
def test_options_come_back(dialect: Dialect, member: str | None, fields: JsonObject) -> None:
    assert round_trip(dialect, "A", fields, setIdentifier=member) == fields


@pytest.mark.parametrize(
    ("dialect", "type_", "ttl", "values", "extra", "fields"),
    [
        (RFC2136, "A", 0, ("192.0.2.1",), None, {"ttl", "a"}),
        (RFC2136, "TXT", 300, ('"\\255"',), None, {"ttl", "txt"}),
        (RFC2136, "A", 300, ("192.0.2.1",), "an option that the dialect does not give back", {"ttl", "a"}),
        *((one, "TXT", 300, ('"a=1" "b=2"',), None, {"ttl", "txt"}) for one in (RFC2136, ROUTE53)),
        (ROUTE53, "MX", 300, ("unreadable",), None, {"ttl"}),
        (CLOUDFLARE, "A", None, ("192.0.2.1", "192.0.2.2"), Mixed(((60, PLAIN), (1, Attributes(True)))), {"ttl", "a"}),
    ],
)
def test_what_no_record_set_can_say_is_also_a_text(
    dialect: Dialect, type_: str, ttl: int | None, values: tuple[str, ...], extra: object, fields: set[str]
) -> None:
    found = content_of(RecordSet(RecordKey(f"www.{DOMAIN}", type_), ttl, values, extra), DOMAIN, dialect)

    assert found.keys() == {*fields, "text"}
    assert values[0] in found["text"]
