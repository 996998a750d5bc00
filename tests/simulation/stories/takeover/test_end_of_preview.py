"""When a pipeline's preview ends, each name goes to the namespace that the preview named."""

from collections.abc import Iterator

import pytest

from kubectl_dns.commands.migrate.progress.results import Result, rows
from kubectl_dns.objects.models import RecordSet
from libdnsapi.api.dns.recordset import RECORD_SETS
from tests.simulation.sources.simulation import SourcesSimulation

orders = pytest.mark.parametrize(("first", "second"), [("api", "web"), ("web", "api")])


@pytest.fixture
def s() -> Iterator[SourcesSimulation]:
    simulation = SourcesSimulation("route53", pipeline="managed")
    simulation.pipeline.apply(preview=True, takeOver={"txtOwnerId": "prod"})
    yield simulation
    simulation.time.close()


def results(s: SourcesSimulation) -> set[tuple[str, Result]]:
    """Return what `migrate status` says about each namespace."""
    stored = [s.world.api.read(RECORD_SETS, key) for key in s.world.api.keys(RECORD_SETS)]
    return {(row.owner.namespace, row.result) for row in rows(map(RecordSet.read, stored), {}, {}, {})}


def preview(s: SourcesSimulation, first: str, second: str, balancer: str = "one") -> None:
    s.teams.apply(f"Ingress/{first}/app")
    s.time.wait(60)
    s.teams.apply(f"Ingress/{second}/app", balancer=balancer)
    s.time.wait(60)
    assert results(s) == {(first, Result.CREATED), (second, Result.BLOCKED)}


@pytest.mark.sample(2)
@orders
@pytest.mark.parametrize("balancer", ["one", "two", "host", "dual"])
def test_the_switch_chooses_the_owner_of_the_preview(
    s: SourcesSimulation, first: str, second: str, balancer: str
) -> None:
    if balancer == "dual":  # only a protected Zone refuses its AAAA
        s.pipeline.apply(protection={})
    preview(s, first, second, balancer)
    s.pipeline.apply(preview=None)
    s.time.wait(90)
    assert results(s) == {(first, Result.LIVE), (second, Result.BLOCKED)}
    assert (s.answer("www"), s.answer("www", "AAAA")) == (["192.0.2.1"], [])


@orders
def test_the_owner_stays_if_core_misses_the_switch_and_the_other_namespace_follows_it(
    s: SourcesSimulation, first: str, second: str
) -> None:
    preview(s, first, second)
    s.world.processes["core"].kill(60)
    s.pipeline.apply(preview=None)
    s.time.wait(150)
    assert results(s) == {(first, Result.LIVE), (second, Result.BLOCKED)}
    s.teams.delete(f"Ingress/{first}/app")
    s.time.wait(120)
    assert results(s) == {(second, Result.LIVE)}


def test_nobody_waits_for_an_owner_that_is_deleted_at_the_switch(s: SourcesSimulation) -> None:
    preview(s, "api", "web")
    s.pipeline.apply(preview=None)
    s.teams.delete("Ingress/api/app")
    s.time.wait(120)
    assert results(s) == {("web", Result.LIVE)}
