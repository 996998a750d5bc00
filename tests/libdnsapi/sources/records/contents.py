"""Endpoints of one name, and the content or the members that they become."""

from datetime import UTC, datetime
from typing import Any

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.sources.objects.endpoints import EndpointOptions, SourceEndpoint, SourceKey
from libdnsapi.sources.pipelines.routing import ZonePlacement
from libdnsapi.sources.records.contents import merge
from tests.libdnsapi.sources.pipelines.zones import pipeline, zone
from tests.sources_controller.world import World, values_of

PLACEMENT = ZonePlacement(pipeline("main", zone("example.com")), zone("example.com"))


def endpoint(type_: str, *values: str, name: str = "one", age: int = 1, **options: object) -> SourceEndpoint:
    created = datetime(2026, 1, age, tzinfo=UTC)
    source = SourceKey("Service", "apps", name)
    return SourceEndpoint("www.example.com", RecordType(type_), values, source, created, EndpointOptions(**options))


def merged(
    *endpoints: SourceEndpoint, name: str = "www", placement: ZonePlacement = PLACEMENT
) -> tuple[dict[str, Any], list[str]]:
    found = merge(name, placement, endpoints)
    return {one.type.value: one.fields for one in found.contents}, [finding.reason for _, finding in found.findings]


def alias(target: str, zone_id: str, *, health: bool = True) -> dict[str, Any]:
    return {"options": {"alias": {"dnsName": f"{target}.", "hostedZoneID": zone_id, "evaluateTargetHealth": health}}}


def weighted(identifier: str, weight: str = "1", **more: str) -> dict[str, str]:
    return {"set_identifier": identifier, "aws_weight": weight, **more}


def members(world: World) -> dict[str, tuple[list[str], Any]]:
    """Return values and weight by type and identifier."""
    specs = (one["spec"] for one in world.record_sets())
    return {
        f"{one['type']} {one.get('setIdentifier', '')}".strip(): (values_of(one), one.get("options", {}).get("weight"))
        for one in specs
    }
