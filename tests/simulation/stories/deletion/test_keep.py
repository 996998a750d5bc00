"""The Zone's owner keeps a record whose RecordSet cannot go, because a policy engine denies each update of it."""

from contextlib import closing

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import JsonObject, ObjectKey, ResourceType
from libdnsapi.testing.faults import refused
from tests.simulation.helpers import answers, publish
from tests.simulation.simulation import Simulation
from tests.simulation.world.admission import DENIED
from tests.simulation.world.terminal import Terminal


def deny_updates(s: Simulation, claims: list[str]) -> None:
    patch = s.world.api.merge_patch

    async def merge_patch(resource: ResourceType, key: ObjectKey, body: JsonObject, **options: object) -> JsonObject:
        if resource == RECORD_SETS and str(key) in claims and not options.get("subresource"):
            raise refused(403, "Forbidden", DENIED)
        return await patch(resource, key, body, **options)

    s.world.api.merge_patch = merge_patch
    s.world.network.out_of_order(3600)


def test_a_kept_record_whose_record_set_cannot_go_is_handed_over_and_rests() -> None:
    s = Simulation("route53")
    with closing(s.time):
        publish(s, "www", "api", "mail", "shop")
        deny_updates(s, s.claims)
        s.tenants.delete(*s.claims)
        s.time.wait(30)
        Terminal(s.world).run("keep", "dns/example-com", "--yes", "--timeout=5s")
        s.tenants.create("team-a", "www", "A", series=2, twin="-b")
        s.time.wait(2)
        version = s.world.api._version
        s.time.wait(4)
        assert s.world.api._version - version < 20
        assert answers(s) == ["192.0.2.1"]
