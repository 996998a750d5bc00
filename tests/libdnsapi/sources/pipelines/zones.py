"""Public and private Zones, and the tables that route names to them."""

from dataclasses import replace

from libdnsapi.api.dns.references import ProviderRef
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import ObjectKey
from libdnsapi.sources.pipelines.model import Pipeline, PipelineTable, TargetZone
from tests.sources_controller.world import Document, World

HOST = "db.in.example.com"
SERVERS = ["ns.example.net"]
DELEGATION = {"domainName": "in.example.com", "delegatedAt": "in.example.com", "nameServers": SERVERS}
STATUS: dict[str, Document] = {
    "public": {"provider": {"data": {"hostedZoneID": "Z1"}}, "nameServers": SERVERS, "childZones": [DELEGATION]},
    "private": {"provider": {"data": {"hostedZoneID": "Z2"}}, "visibility": "Private"},
    "old": {"provider": {"data": {"hostedZoneID": "Z2", "vpcs": [{"id": "vpc-1", "region": "eu-west-1"}]}}},
    "unknown": {},
}
"""`old` is a private Zone as an older core reports it."""
PROVIDER = ProviderRef(name="route53.dns.appthrust.io", version="v1alpha1")


def put_zone(world: World, name: str, says: str = "") -> None:
    """Put a Zone with a name such as `private-child`; it reports the visibility in its name unless `says` is given."""
    visibility, level, *_ = name.split("-")
    world.zone({"parent": "example.com", "child": "in.example.com"}[level], name)
    world.put(ZONES, {"metadata": {"name": name, "namespace": "dns"}, "status": STATUS[says or visibility]})


def used(world: World) -> set[str]:
    return {one["spec"]["zoneRef"]["name"] for one in world.record_sets() if "deletionTimestamp" not in one["metadata"]}


def zone(domain: str, name: str = "", namespace: str = "dns") -> TargetZone:
    return TargetZone(ObjectKey(namespace, name or domain), domain, PROVIDER)


def pipeline(name: str, *zones: TargetZone, namespace: str = "", **fields: object) -> Pipeline:
    return replace(Pipeline(ObjectKey(namespace, name), name, zones), **fields)


def table(*pipelines: Pipeline) -> PipelineTable:
    return PipelineTable({one.key: one for one in pipelines})
