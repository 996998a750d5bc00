"""After etcd is restored, each cache lists again at its own time."""

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import ResourceType
from libdnsapi.runtime.errors import UnavailableError
from tests.simulation.helpers import WWW, publish
from tests.simulation.simulation import Simulation
from tests.simulation.world.cluster import REFUSED


def test_a_deletion_in_the_snapshot_ends_although_core_lists_the_ledger_before_the_record_sets() -> None:
    with Simulation("rfc2136") as s:
        publish(s, "www", "api")
        s.machine.kill("engine", down_for=20)
        s.tenants.delete(WWW)
        s.time.wait(5)
        s.etcd.back_up()
        s.etcd.roll_back(raises_revision=True, leaders_stay=True, down_for=120)
        # Only these two kinds could show the restore, and the ledger no longer does once the engine has written it.
        refused = [RECORD_SETS, ZONE_UNITS]

        async def list_page(resource: ResourceType, **options: object) -> object:
            if resource in refused:
                raise UnavailableError(*REFUSED)
            return await s.world.api.list_page(resource, **options)

        s.world.processes["core"].connection.list_page = list_page
        while refused:
            s.time.wait(60)
            refused.pop()
        s.time.wait(60)
        s.etcd.mark()
        s.etcd.apply_manifests()
        s.time.wait(120)
        s.etcd.finish()
