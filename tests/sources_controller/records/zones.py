"""The Zone of a world: how to put and edit it, and how often the controller has looked."""

from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import NAMESPACES, ObjectKey
from tests.apiserver.manifests import changed
from tests.libdnsapi.sources.pipelines.accounts.renamed import every
from tests.sources_controller.world import World

TIME = "2026-01-01T00:00:00Z"
WORKS = {"type": "Programmed", "status": "True", "reason": "Programmed", "message": "", "lastTransitionTime": TIME}
TEAMS = {"selector": {"matchLabels": {"dns": "yes"}}}


def passes(world: World, controller: str) -> int:
    """Return how often a controller has looked at anything."""
    name = "controller_runtime_reconcile_total"
    families = world.manager.metrics.registry.collect()
    samples = [one for family in families for one in family.samples if one.name == name]
    return int(sum(one.value for one in samples if one.labels["controller"] == controller))


def put_zone(world: World, *, pattern: str = ".*", quotas: object = None, **status: object) -> None:
    rule = {"namespaces": TEAMS, "records": [{"name": {"pattern": pattern}, "types": ["A", "AAAA"]}]}
    spec = world.api.read(ZONES, ObjectKey("dns", "example-com"))["spec"]
    spec |= {"allowedRecordSets": [rule], "quotas": quotas}
    metadata = {"namespace": "dns", "name": "example-com"}
    world.put(NAMESPACES, {"metadata": {"name": "apps", "labels": {"dns": "yes"}}})
    world.put(ZONES, {"metadata": metadata, "spec": spec, "status": {"conditions": [WORKS]} | status})


def edit_zone(world: World, **changes: object) -> None:
    (zone,) = every(world, ZONES)
    world.put(ZONES, changed(zone, **changes))
