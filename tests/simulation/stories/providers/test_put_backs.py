"""A change deletes the old record, the new one fails, and then something else goes wrong too."""

import pytest

from e2e.repetitions import repeated
from tests.simulation.acme.simulation import ChallengeSimulation
from tests.simulation.helpers import answers
from tests.simulation.simulation import Simulation
from tests.simulation.stories.acme.challenges import ONE, TWO, begin, tokens
from tests.simulation.stories.providers.changes import WWW, crash_in_a_refused_change_of_type, publish

OLD = ["192.0.1.1"]


def test_a_refused_edit_keeps_its_record_although_the_controller_crashes() -> None:
    with Simulation("bridge") as s:
        s.bridge.delete_first()
        publish(s)
        s.provider.refuse("www", 200)
        s.machine.kill_at("write", after=True)
        s.tenants.edit(WWW, series=2)
        s.time.wait(40)
        assert answers(s, "www", "A") == OLD


@pytest.mark.parametrize("provider", repeated(["azure", "ids-only", "no-promises"]))
def test_a_record_comes_back_after_a_crash_and_several_refused_put_backs(provider: str) -> None:
    with Simulation(provider) as s:
        crash_in_a_refused_change_of_type(s)
        s.time.wait(400)
        assert (answers(s, "www", "A"), WWW in s.waiting) == (OLD, True)


def test_a_record_comes_back_after_a_crash_although_its_edit_is_refused_for_long() -> None:
    with Simulation("bridge") as s:
        s.bridge.delete_first()
        publish(s)
        s.bridge.reject_edits(900)
        s.machine.kill_at("write", after=True)
        s.tenants.edit(WWW, series=2)
        s.time.wait(850)  # the judge allows the time of one comparison
        assert answers(s, "www", "A") == OLD


def test_a_successor_that_only_a_crash_has_stopped_needs_no_put_back() -> None:
    with Simulation("azure") as s:
        publish(s)
        s.machine.kill_at("write", after=True)
        s.tenants.replace(WWW, "CNAME")
        s.time.wait(40)
        assert (bool(answers(s, "www", "CNAME")), WWW in s.claims) == (True, False)


def test_a_record_comes_back_although_lists_still_showed_it() -> None:
    with Simulation("bridge") as s:
        publish(s)
        s.provider.lag(100)
        s.provider.refuse("www", 400)
        s.tenants.replace(WWW, "CNAME")
        s.time.wait(170)
        assert (answers(s, "www", "A"), WWW in s.waiting) == (OLD, True)


def test_nothing_is_put_back_over_a_strangers_record() -> None:
    with Simulation("bridge") as s:
        crash_in_a_refused_change_of_type(s)
        s.stranger.write("put", "www", "A")
        s.time.wait(100)
        assert (answers(s, "www", "A"), WWW in s.claims) == (["192.0.9.1"], False)


def test_a_put_back_waits_in_a_pause() -> None:
    with Simulation("bridge") as s:
        crash_in_a_refused_change_of_type(s)
        s.owner.pause()
        s.time.wait(100)
        assert not answers(s, "www", "A")
        s.owner.resume()
        s.time.wait(5)
        assert answers(s, "www", "A") == OLD


def test_nothing_is_put_back_at_a_name_that_nobody_wants() -> None:
    with Simulation("bridge") as s:
        crash_in_a_refused_change_of_type(s)
        s.tenants.delete("team-a/www-cname")
        s.time.wait(100)
        assert (answers(s, "www", "A"), WWW in s.claims) == ([], False)
        assert [each["cause"] for each in s.world.judge.history.entries] == ["Created"]


def test_the_bridge_does_not_wait_for_the_engine_after_an_ignored_successor() -> None:
    with Simulation("bridge") as s:
        publish(s)
        s.bridge.reject_successors(100, silently=True)
        s.tenants.replace(WWW, "CNAME")
        s.time.wait(10)
        assert answers(s, "www", "A") == OLD


def test_a_record_comes_back_although_its_failed_takeover_is_abandoned_during_a_crash() -> None:
    with Simulation("bridge") as s:
        s.bridge.delete_first()
        s.time.wait(60)
        s.stranger.write("put", "www", "A")
        s.owner.allow_adoption(allowed=True)
        s.owner.ask_for_comparison()
        s.time.wait(30)
        s.provider.refuse("www", 200)
        s.machine.kill_at("write", after=True, down_for=20)
        s.tenants.take_over(WWW, series=2)
        s.time.wait(10)
        s.tenants.abandon(WWW)
        s.time.wait(400)
        assert answers(s) == ["192.0.9.1"]


def test_a_late_put_back_of_the_bridge_leaves_no_token() -> None:
    with ChallengeSimulation("bridge") as s:
        s.cert_manager.begin(ONE, "acme")
        begin(s, TWO)
        s.bridge.break_write(after=1)
        s.cert_manager.begin("team-a/three", "acme")
        s.cert_manager.finish(ONE, TWO)
        while len(tokens(s)) == 2 and s.world.zone.now < 200:
            s.time.wait(0.02)
        s.provider.apply_late(10)
        s.cert_manager.begin("team-a/four", "acme")
        s.time.wait(60)
