"""Outages of the webhook and of an ingress controller, played with the real controllers: which alerts fire."""

from tests.charts.incidents.conftest import Watch
from tests.charts.incidents.prometheus import alert
from tests.simulation.helpers import WWW, answers, publish
from tests.simulation.simulation import Simulation
from tests.simulation.sources.simulation import SourcesSimulation
from tests.simulation.stories.sources.hosts import ANSWERS, WEB

UNREACHABLE = alert("DnsapiWebhookUnreachable", "critical")
HELD = alert("DnsapiSourcesHeld", "warning")
NO_ADDRESS = alert("DnsapiLoadBalancerAddressMissing", "warning")


def with_pipeline(*, protected: bool) -> SourcesSimulation:
    s = SourcesSimulation("route53", pipeline="managed", protected=protected)
    s.teams.apply(WEB)
    s.time.wait(90)
    return s


def test_a_rescue_that_is_refused_fires_the_webhooks_alert_until_the_outage_ends(watch: Watch) -> None:
    with watch(s := Simulation("route53", protected=True)) as prometheus:
        publish(s, "www")
        s.machine.lose_webhook(20 * 60)
        s.tenants.delete(WWW)
        prometheus.wait(1)
        s.tenants.apply_again(WWW)
        prometheus.wait(4)
        prometheus.expect_for(14, UNREACHABLE)

        prometheus.wait(2)
        prometheus.expect()
        assert answers(s)


def test_a_write_of_the_sources_that_is_refused_fires_it_in_a_zone_without_protection(watch: Watch) -> None:
    with watch(s := with_pipeline(protected=False)) as prometheus:
        s.machine.lose_webhook(20 * 60)
        s.teams.apply(WEB, balancer="two")
        prometheus.wait(5)
        prometheus.expect_for(14, UNREACHABLE)

        prometheus.wait(3)
        prometheus.expect()
        assert s.answer("www") == ANSWERS["two"]


def test_the_alerts_keep_firing_while_a_record_is_kept_without_its_address(watch: Watch) -> None:
    with watch(s := with_pipeline(protected=True)) as prometheus:
        s.teams.apply(WEB, balancer="none")
        prometheus.wait(6)
        prometheus.expect_for(30, HELD, NO_ADDRESS)
        s.machine.kill("sources")
        prometheus.expect_for(15, HELD, NO_ADDRESS)
        assert s.answer("www") == ANSWERS["one"]

        s.teams.apply(WEB, balancer="one")
        prometheus.wait(1)
        prometheus.expect()
