"""Stories in which a second cluster takes the place of the first."""

import pytest

from tests.simulation.helpers import answers, publish
from tests.simulation.simulation import Simulation

OTHERS = ("cloudflare", "google", "azure", "rfc2136")
at_five = pytest.mark.parametrize(
    "provider", ["route53", *(pytest.param(name, marks=pytest.mark.repetition) for name in OTHERS)]
)


def set_up_pair(s: Simulation) -> None:
    """Blue is active. In green, mail is equal, www differs, and api is missing."""
    s.roles.join()
    publish(s, "www", "mail")
    s.green.roles.join()
    for name, series in (("mail", 1), ("www", 2), ("api", 2)):
        s.green.tenants.create("team-a", name, "A", series=series)
    s.time.wait(90)


@at_five
def test_the_names_move_back_and_forth_and_outlast_the_old_cluster(provider: str) -> None:
    with Simulation(provider, clusters=2, deletes_zones=True) as s:
        set_up_pair(s)
        for cluster, address in ((s.green, "192.0.2.1"), (s, "192.0.1.1"), (s.green, "192.0.2.1")):
            cluster.roles.activate()
            s.time.wait(90)
            assert (cluster.roles.status["role"], answers(s)) == ("Active", [address])
        before = s.world.zone.records
        s.tenants.delete(*s.claims)
        s.owner.delete_zone()
        s.time.wait(90)
        assert (s.world.zone.records, s.world.judge.objects.zone) == (before, {})
