"""A cluster that has replaced ExternalDNS is rebuilt, and its load balancer gets another name."""

from contextlib import closing

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from tests.simulation.sources.manifests import HOME
from tests.simulation.sources.simulation import SourcesSimulation
from tests.simulation.stories.sources.hosts import WEB


def list_warnings(s: SourcesSimulation) -> list[str]:
    statuses = [s.world.api.read(RECORD_SETS, key)["status"] for key in s.world.api.keys(RECORD_SETS)]
    return [warning["reason"] for status in statuses for warning in status.get("warnings", ())]


def migrate(s: SourcesSimulation, source: str = WEB) -> None:
    s.stranger.write_aliases_as_external_dns("www", "home", "elb")
    s.pipeline.take_over("home", preview=True)
    s.teams.apply(source, balancer="elb")
    s.time.wait(60)
    s.pipeline.take_over("home")
    s.time.wait(120)
    s.pipeline.apply(takeOver=None)
    s.time.wait(120)


@pytest.mark.parametrize("source", [WEB, pytest.param(f"Ingress/{HOME}/web", marks=pytest.mark.repetition)])
def test_the_aaaa_alias_of_external_dns_follows_its_a_alias(source: str) -> None:
    s = SourcesSimulation("route53", pipeline="managed", protected=True, rebuildable=True)
    with closing(s.time):
        migrate(s, source)
        s.operator.rebuild()
        s.time.wait(120)

        assert "web-456" in s.answer("www")[0]
        assert s.answer("www", "AAAA") == s.answer("www")
        assert list_warnings(s) == []


def test_zones_that_get_the_field_after_the_switch_are_rebuildable() -> None:
    s = SourcesSimulation("route53", pipeline="managed", protected=True)
    with closing(s.time):
        migrate(s)
        s.pipeline.apply(activePassive={"group": "home", "activation": "Automatic"})
        s.time.wait(120)
        s.operator.rebuild()

        assert "web-456" in s.answer("www")[0]


@pytest.mark.parametrize("source", [f"Ingress/{HOME}/web", pytest.param(WEB, marks=pytest.mark.repetition)])
def test_an_aaaa_alias_without_a_receipt_stays_and_is_a_problem(source: str) -> None:
    s = SourcesSimulation("route53", pipeline="cluster", protected=True, rebuildable=True)
    with closing(s.time):
        s.stranger.write_alias("www", "AAAA", "elb")
        s.machine.kill("engine")
        s.teams.apply(source, balancer="elb")
        s.time.wait(120)
        assert list_warnings(s) == []
        s.operator.rebuild()

        assert "web-456" in s.answer("www")[0]
        assert "web-123" in s.answer("www", "AAAA")[0]
        assert list_warnings(s) == ["SharedName"]
