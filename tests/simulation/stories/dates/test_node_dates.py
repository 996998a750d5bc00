"""The date of one node steps by five hours. Nothing stalls, and no wait ends early."""

import pytest

from e2e.repetitions import repeated
from tests.simulation.acme.judge import token
from tests.simulation.acme.simulation import ChallengeSimulation
from tests.simulation.dnssec.provider import PLAIN
from tests.simulation.dnssec.simulation import HOUR, DnssecSimulation
from tests.simulation.helpers import WWW, answers, publish
from tests.simulation.simulation import Simulation
from tests.simulation.stories.acme.challenges import ONE, begin, tokens
from tests.simulation.stories.protection.zones import OLD, delete_www, protected, published
from tests.simulation.stories.sources.hosts import ANSWERS, WEB, after
from tests.simulation.world.providers import PROVIDERS

each_way = pytest.mark.parametrize("hours", [5, -5])
SEQUELS = ["nothing", "restart", "new leader", "step back"]


def move(s: Simulation, process: str, hours: int, sequel: str) -> None:
    """Step a date, and let the sequel follow. That takes ten seconds."""
    s.time.move_date(process, hours)
    if sequel == "restart":
        s.machine.kill(process)
    elif sequel == "new leader":
        s.world.processes[process].add_replica()(1)
        s.world.network.crashes[process].append(s.time.clock.monotonic())
    s.time.wait(10)
    if sequel == "step back":
        s.time.move_date(process, -hours)


@each_way
@pytest.mark.parametrize("sequel", repeated(SEQUELS, first={"nothing", "new leader"}))
def test_a_deletion_delay_takes_its_time_when_the_date_of_core_moves(hours: int, sequel: str) -> None:
    with protected() as s:
        delete_www(s)
        move(s, "core", hours, sequel)
        s.tenants.create("team-a", "api", "A")
        s.time.wait(120)
        assert answers(s, "api")
        s.time.wait(155)
        assert answers(s) == OLD
        s.time.wait(15)
        assert not answers(s)


@each_way
def test_a_delay_that_began_under_a_wrong_date_takes_its_time_after_the_correction(hours: int) -> None:
    with protected() as s:
        move(s, "core", hours, "restart")
        delete_www(s)
        move(s, "core", -hours, "restart")
        s.time.wait(275)
        assert answers(s) == OLD
        s.time.wait(15)
        assert not answers(s)


@each_way
@pytest.mark.parametrize("sequel", repeated(SEQUELS, first={"nothing", "restart"}))
@pytest.mark.parametrize("provider", repeated(PROVIDERS, first={"rfc2136"}))
def test_writes_go_on_when_the_date_moves_after_a_throttled_call(provider: str, hours: int, sequel: str) -> None:
    with Simulation(provider) as s:
        publish(s, "www")
        s.provider.throttle("write")
        s.tenants.delete(WWW)
        s.time.wait(0.5)
        move(s, "engine", hours, sequel)
        s.tenants.create("team-a", "api", "A")
        s.time.wait(110)
        assert (answers(s), answers(s, "api")) == ([], OLD)


@each_way
@pytest.mark.parametrize("sequel", repeated(SEQUELS, first={"restart"}))
def test_the_sources_go_on_when_their_date_moves(hours: int, sequel: str) -> None:
    with published() as s:
        move(s, "sources", hours, sequel)
        s.teams.apply(WEB, balancer="two")
        assert after(s, 110)[0] == ANSWERS["two"]
        s.teams.delete(WEB)
        move(s, "sources", -hours, sequel)
        after(s, 285)
        s.time.wait(60)
        assert not s.answer("www")


@each_way
@pytest.mark.parametrize("process", repeated(["sources", "core", "engine"], first={"sources"}))
def test_tokens_come_and_go_when_a_date_moves(process: str, hours: int) -> None:
    with ChallengeSimulation("rfc2136") as s:
        s.time.move_date(process, hours)
        begin(s, ONE)
        assert tokens(s) == [token(ONE)]
        move(s, process, hours, "restart")
        s.cert_manager.finish(ONE)
        s.time.wait(110)
        assert not tokens(s)


@each_way
@pytest.mark.parametrize("node", repeated([1, 0], first={1}))
def test_the_waits_of_dnssec_take_their_time_when_the_date_of_child_or_parent_moves(node: int, hours: int) -> None:
    with DnssecSimulation(PLAIN, zone_ttl=HOUR) as s:
        s.blue.create("")
        s.parent.delegate()
        s.parent.follow(ttl=HOUR)
        s.rest()
        s.blue.ask("Signed")
        s.until("Settling CachedAnswers")
        s.time.move_date("engine", hours, node=node)
        s.time.wait(HOUR - 100)
        assert not s.ds
        s.time.wait(HOUR)
        assert s.ds

        s.blue.ask("Unsigned")
        s.until("Leaving CachedDS")
        s.time.move_date("engine", hours, node=node)
        (s.machine, s.child_machine)[node].kill("engine")
        s.time.wait(HOUR - 100)
        assert s.state() == "Leaving CachedDS"
        s.until("Unsigned")
