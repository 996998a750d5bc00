"""The accidents that take too long for real servers. The simulated zone has a new version after each write."""

import pytest

from e2e.claims import is_true
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import NAMESPACES, ObjectKey
from tests.simulation.simulation import Simulation
from tests.simulation.sources.simulation import SourcesSimulation

MINUTE, HOUR = 60, 3600


def kill_all(s: Simulation) -> None:
    for process in s.world.processes:
        s.machine.kill(process)


def programmed(s: Simulation) -> list[bool]:
    return [is_true(s.world.api.read(RECORD_SETS, key), "Programmed") for key in s.world.api.keys(RECORD_SETS)]


def deletions(s: Simulation) -> dict[str, int]:
    (status,) = (s.world.api.read(ZONES, key)["status"] for key in s.world.api.keys(ZONES))
    return {name: status[name]["count"] for name in ("waitingDeletions", "heldDeletions") if name in status}


def apply_twelve(s: Simulation) -> None:
    for number in range(12):
        s.tenants.create("team-a", f"host{number}", "A")


def test_a_namespace_with_all_records_is_applied_again_a_day_later() -> None:
    with Simulation("route53", protected=True, most_deletions=100) as s:
        apply_twelve(s)
        s.time.wait(2 * MINUTE)
        version = s.world.zone.version

        s.tenants.delete_namespace("team-a")
        s.time.wait(5.5)  # half of the RecordSets are deleted
        kill_all(s)
        s.time.wait(25 * HOUR)
        kill_all(s)
        s.time.wait(MINUTE)
        assert s.world.api.read(NAMESPACES, ObjectKey("", "team-a")) is None
        assert deletions(s) == {"waitingDeletions": 12, "heldDeletions": 12}
        apply_twelve(s)
        s.time.wait(10 * MINUTE)

        assert (programmed(s), deletions(s), s.world.zone.version) == ([True] * 12, {}, version)


@pytest.mark.parametrize("killed", [False, True], ids=["running", "killed"])
def test_a_recreated_ingress_gets_its_address_two_minutes_later(*, killed: bool) -> None:
    with SourcesSimulation("route53", pipeline="managed", protected=True) as s:
        s.teams.apply("Ingress/team-a/web")
        s.time.wait(2 * MINUTE)
        version = s.world.zone.version

        s.teams.delete("Ingress/team-a/web")
        s.time.wait(10)
        assert s.claims == []
        s.teams.apply("Ingress/team-a/web", balancer="none")
        if killed:
            kill_all(s)
        s.time.wait(2 * MINUTE)
        s.teams.apply("Ingress/team-a/web", balancer="one")
        s.time.wait(10 * MINUTE)

        assert (programmed(s), deletions(s), s.world.zone.version) == ([True], {}, version)
        assert s.answer("www") == ["192.0.2.1"]
