"""Stories about several teams at one name. The judge checks each; the assertions add who ends up with the name."""

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import ObjectKey
from tests.simulation.simulation import Simulation
from tests.simulation.test_stories import WWW, answers, publish, status
from tests.simulation.world.world import ZONE


def protect(s: Simulation) -> None:
    s.world.patch(ZONES, ZONE, {"spec": {"protection": {}}})
    s.time.wait(10)


def move(s: Simulation, claim: str, namespace: str) -> None:
    """Do what `kubectl dns move` does."""
    s.world.annotate(RECORD_SETS, ObjectKey.parse(claim), "move-to", namespace)
    s.tenants.move(claim, namespace)


@pytest.mark.parametrize("protected", [False, True])
def test_a_moved_name_passes_a_forgotten_record_set(*, protected: bool) -> None:
    with Simulation("route53") as s:
        if protected:
            protect(s)
        publish(s, "www")
        before = answers(s)
        s.tenants.create("team-c", "www", "A", series=2)
        s.time.wait(10)
        move(s, WWW, "team-b")
        s.time.wait(10)
        assert status(s, "team-b/www-a").startswith("Programmed")
        assert (WWW in s.claims, answers(s)) == (False, before)
