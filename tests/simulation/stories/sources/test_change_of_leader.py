"""A standby of the sources takes over, although its watch of one kind has missed what the leader has published."""

import pytest

from tests.simulation.sources.simulation import SourcesSimulation
from tests.simulation.stories.sources.hosts import ANSWERS, WEB, after


def test_a_new_leader_undoes_no_failover() -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        s.teams.apply(WEB)
        s.time.wait(60)
        s.machine.add_standby("sources", "Ingress")
        s.teams.apply(WEB, balancer="two")
        assert after(s, 60)[0] == ANSWERS["two"]
        published = s.world.zone.records

        s.machine.hand_over("sources", late_by=90)
        s.time.wait(120)

        assert s.world.zone.records is published


@pytest.mark.parametrize("late_by", [4, 90])
def test_a_new_leader_brings_no_deleted_name_back(late_by: int) -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        s.teams.apply(WEB)
        s.time.wait(60)
        s.machine.add_standby("sources", "Ingress")
        s.teams.delete(WEB)
        s.time.wait(60)
        published = s.world.zone.records

        s.machine.hand_over("sources", late_by=late_by)
        s.time.wait(120)

        assert s.world.zone.records is published
        assert not s.answer("www")
