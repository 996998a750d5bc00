"""What two clusters do in the moments before a new Zone has its role."""

import pytest

from tests.simulation.active_passive.simulation import RebuildSimulation
from tests.simulation.stories.active_passive.rebuilds import apply_git, replace_cluster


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


def test_a_cluster_that_was_lost_before_it_read_its_own_turn_does_not_take_a_new_zone() -> None:
    with RebuildSimulation("google", zones=2) as s:
        s.provider.lag(200)
        s.owner.apply()
        s.time.wait(40)
        s.clusters.lose()
        s.time.wait(240)
        s.clusters.build("lab")
        s.owner.apply()
        s.time.wait(2)
        s.clusters.use(1, zone="org")
        s.owner.apply()
        s.clusters.use()
        s.provider.hang(3)
        s.clusters.bring_back()
        s.time.wait(30)
        s.clusters.use(zone="org")
        assert s.roles.status["role"] == "Passive"


def test_a_paused_zone_that_waits_for_its_turn_does_not_hold_up_a_newer_one() -> None:
    with RebuildSimulation("rfc2136", zones=2) as s:
        s.owner.apply()
        s.owner.pause()
        s.time.wait(30)
        assert s.roles.status["role"] == "Passive"
        s.clusters.use(zone="org")
        s.owner.apply()
        s.time.wait(10)
        assert s.roles.status["role"] == "Active"


def test_a_new_zone_stays_passive_when_a_person_activates_the_replaced_one_beside_it() -> None:
    with RebuildSimulation("rfc2136", zones=2) as s:
        apply_git(s)
        s.time.wait(30)
        replace_cluster(s)
        apply_git(s, zones=("com", "org"))
        s.time.wait(30)
        s.clusters.use(1)
        s.clusters.bring_back()
        apply_git(s, zones=("org",))
        s.time.wait(30)
        s.owner.activate(takes_over=False)
        s.time.wait(30)
        assert s.roles.status["role"] == "Active"
        s.clusters.use(zone="org")
        assert s.roles.status["role"] == "Passive"
