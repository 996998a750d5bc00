"""The dates of the API server and of all nodes step together, as in a cluster on one machine."""

from collections.abc import Iterator
from contextlib import closing
from datetime import timedelta
from unittest.mock import patch

import pytest

from e2e.repetitions import repeated
from kubectl_dns.objects.leases import Lease
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult
from kubectl_dns.shared.installation.leaders import leader
from libdnsapi.runtime.leader import LEASES
from tests.libdnsapi.runtime.dates import MovableClock
from tests.simulation.dnssec.provider import PLAIN
from tests.simulation.dnssec.simulation import HOUR, DnssecSimulation
from tests.simulation.helpers import WWW, answers, publish
from tests.simulation.simulation import Simulation
from tests.simulation.stories.protection.zones import OLD, delete_www, protected, published
from tests.simulation.stories.sources.hosts import ANSWERS, WEB
from tests.simulation.world import process as processes
from tests.simulation.world.providers import PROVIDERS

each_way = pytest.mark.parametrize("hours", [5, -5])


def move_all_dates(s: Simulation, hours: int) -> None:
    s.world.api.clock = MovableClock(s.world.api.clock, timedelta(hours=hours))
    for process, nodes in s.time.clock.nodes.items():
        for node in range(len(nodes)):
            s.time.move_date(process, hours, node=node)


@pytest.fixture
def s() -> Iterator[Simulation]:
    """The judge takes the API server's timestamps for the true time, so these stories do without its last checks."""
    simulation = protected()
    yield simulation
    simulation.time.close()


@each_way
def test_core_follows_a_step_only_after_the_last_delay(s: Simulation, hours: int) -> None:
    s.owner.protect("1h")
    delete_www(s)
    move_all_dates(s, hours)
    s.time.wait(HOUR - 20)
    assert (answers(s), s.time.counts["exits"]) == (OLD, 1)
    s.time.wait(120)
    assert (answers(s), s.time.counts["exits"]) == ([], 2)


def test_check_finds_the_leader_while_a_delay_keeps_core_on_its_old_time(s: Simulation) -> None:
    with_lease = processes._core_settings().model_copy(update={"leader_elect": True})
    with patch.object(processes, "_core_settings", lambda: with_lease):
        s.machine.kill("core")
        delete_www(s)
    move_all_dates(s, 9)
    s.time.wait(60)

    api = s.world.api
    leases = [Lease.read(api.read(LEASES, key)) for key in api.keys(LEASES)]
    assert leader("core", leases, api.clock.now(), "").result is ExplanationResult.OK
    assert (answers(s), s.time.counts["exits"]) == (OLD, 0)


@each_way
def test_a_step_that_is_taken_back_changes_nothing(s: Simulation, hours: int) -> None:
    delete_www(s)
    move_all_dates(s, hours)
    s.time.wait(285)
    assert answers(s) == OLD
    move_all_dates(s, -hours)
    s.time.wait(HOUR)
    assert (answers(s), s.time.counts["exits"]) == ([], 0)


@each_way
@pytest.mark.parametrize("provider", repeated(PROVIDERS, first={"route53"}))
def test_a_new_process_goes_on_with_an_intent_from_before_the_step(provider: str, hours: int) -> None:
    s = Simulation(provider)
    publish(s, "www")
    s.provider.lose_call("write")
    s.tenants.delete(WWW)
    s.tenants.create("team-a", "api", "A")
    s.time.wait(3)
    move_all_dates(s, hours)
    s.machine.kill("engine")
    s.machine.kill("core")
    s.tenants.create("team-a", "new", "A")
    s.time.wait(120)
    assert (answers(s), answers(s, "api"), answers(s, "new")) == ([], OLD, OLD)
    s.time.close()


@each_way
def test_the_sources_go_on_before_and_after_they_follow_the_step(hours: int) -> None:
    with published() as s:
        move_all_dates(s, hours)
        for balancer in ("two", "one"):
            s.teams.apply(WEB, balancer=balancer)
            s.time.wait(120)
            assert s.answer("www") == ANSWERS[balancer]
            s.time.wait(900)
        assert s.time.counts["exits"] == 3


def test_the_waits_of_dnssec_outlast_a_step_forward() -> None:
    with DnssecSimulation(PLAIN) as s:
        s.secure(ttl=HOUR)
        s.blue.ask("Unsigned")
        s.until("Leaving CachedDS")
        move_all_dates(s, 5)
        s.time.wait(HOUR - 100)
        assert s.state() == "Leaving CachedDS"
        s.until("Unsigned")


def test_the_wait_for_a_registrys_ds_outlasts_a_step_forward() -> None:
    s = DnssecSimulation(PLAIN, registry=True)
    with closing(s.time):
        s.secure(ttl=HOUR)
        s.blue.ask("Unsigned")
        s.time.wait(60)
        s.registrar.remove_ds()
        s.blue.confirm_removal()
        s.until("Leaving CachedDS")
        move_all_dates(s, 72)
        s.time.wait(HOUR - 100)
        assert s.state() == "Leaving CachedDS"
