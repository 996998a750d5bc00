"""What two clusters do in the moments before a new Zone has its role."""

import pytest

from tests.simulation.active_passive.simulation import RebuildSimulation


@pytest.mark.parametrize("provider", ["google", pytest.param("route53", marks=pytest.mark.repetition)])
def test_two_clusters_that_create_a_zone_at_once_end_with_one_active_if_the_second_is_refused(provider: str) -> None:
    with RebuildSimulation(provider, zones=1, creates_zones=True) as s:
        s.owner.apply()
        s.clusters.build("lab")
        s.owner.apply()
        s.time.wait(300)
        roles = []
        for number in (1, 2):
            s.clusters.use(number)
            roles.append(s.roles.status["role"])
        assert sorted(roles) == ["Active", "Passive"]
