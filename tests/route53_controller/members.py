"""Members of groups for tests."""

from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import RecordSet
from route53_controller.dialect import ROUTE53
from tests.route53_controller.aws.wire.record_sets import DOMAIN, item

ALIAS: JsonObject = {"alias": {"dnsName": "lb.example.net.", "hostedZoneID": "ZELB", "evaluateTargetHealth": True}}
ALIAS_TYPES = ("A", "AAAA", "TXT", "CNAME", "MX", "CAA", "SRV", "PTR", "DS", "HTTPS", "SVCB", "TLSA", "SSHFP", "NAPTR")
CHECK = "0f1e2d3c-0000-4000-8000-123456789abc"
POLICIES: list[JsonObject] = [
    {"weight": 0},
    {"weight": 255},
    {"failover": "Primary", "healthCheckID": CHECK},
    {"failover": "Secondary"},
    {"latencyRegion": "eu-central-1"},
    {"geolocation": {"continent": "NA"}},
    {"geolocation": {"country": "NA"}},
    {"geolocation": {"country": "*"}},
    {"geolocation": {"country": "US", "subdivision": "CA"}},
    {"multiValueAnswer": True},
]


def alias_to(target: str, zone_id: str = "Z1", *, evaluates: bool = False) -> JsonObject:
    """Return the options of an alias."""
    return {"alias": {"dnsName": target, "hostedZoneID": zone_id, "evaluateTargetHealth": evaluates}}


def member(identifier: str | None, *, name: str = "www", ttl: int = 60, **options: object) -> RecordSet:
    """Return the A record set that an item with these options asks for."""
    body = {} if "alias" in options else {"a": {"addresses": ["192.0.2.1"]}}
    wanted = item("A", name=name, ttl=ttl if body else None, setIdentifier=identifier, options=options, **body)
    return ROUTE53.desired(wanted, DOMAIN)
