"""A second cluster takes a Zone from one that keeps running. Prometheus watches the first."""

from tests.charts.incidents.conftest import Watch
from tests.charts.incidents.prometheus import alert
from tests.simulation.active_passive.simulation import RebuildSimulation
from tests.simulation.stories.active_passive.rebuilds import FIRST, SECOND, answers, apply_git, build_namesake


def test_a_displaced_cluster_alerts_until_it_is_active_again(watch: Watch) -> None:
    with watch(s := RebuildSimulation("route53", zones=1)) as prometheus:
        build_namesake(s)
        prometheus.wait(2.5)
        displaced = alert("DnsapiClusterDisplaced", "critical", zone=str(s.world.key))
        prometheus.expect_for(7, displaced)

        s.owner.activate()
        prometheus.wait(1)
        prometheus.expect_for(2)
        assert answers(s) == FIRST


def test_a_planned_switch_fires_no_alert(watch: Watch) -> None:
    with watch(s := RebuildSimulation("route53", zones=1)) as prometheus:
        apply_git(s)
        prometheus.wait(1)
        s.clusters.build("spare")
        apply_git(s)
        prometheus.wait(1)
        s.owner.activate()
        prometheus.expect_for(10)
        assert answers(s) == SECOND
