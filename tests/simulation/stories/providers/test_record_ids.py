"""Races where each value is a record with an id. "ids-only" is an adapter that uses none of the optional features."""

import pytest

from tests.simulation.helpers import WWW, answers, publish
from tests.simulation.judge.exceptions import USES, Excuse
from tests.simulation.simulation import Simulation


def test_the_last_value_is_not_dropped_when_a_stranger_has_just_deleted_the_other() -> None:
    with Simulation("cloudflare") as s:
        publish(s, "www", size=2)
        s.stranger.write_at_call("delete-one", "write", after=False)
        s.tenants.replace(WWW, "A", series=1, pause=1)
        s.time.wait(15)
        assert answers(s) == ["192.0.1.1"]


@pytest.mark.parametrize(("provider", "stays"), [("cloudflare", True), ("ids-only", False)])
def test_only_an_atomic_batch_spares_a_strangers_value_in_place_of_the_kept_one(provider: str, *, stays: bool) -> None:
    with Simulation(provider) as s:
        publish(s, "www", size=2)
        for action in ("delete-one", "add"):
            s.stranger.write_at_call(action, "write", after=False)
        s.tenants.edit(WWW, series=1, size=1)
        s.time.wait(800)
        assert ("192.0.9.1" in answers(s)) == stays


def delete_after_a_stranger_has_copied_a_new_value(provider: str) -> list[str]:
    """Return what stays. The stranger replaces one of our two records before we have read them."""
    USES.clear()
    with Simulation(provider) as s:
        s.time.wait(60)
        s.provider.lag(60)
        s.tenants.create("team-a", "www", "A", size=2)
        s.time.wait(10)
        s.stranger.write("delete-one", "www", "A")
        s.stranger.write("add", "www", "A", series=1)
        s.stranger.write("add", "www", "A")
        s.machine.kill("engine")
        s.tenants.delete(WWW)
        s.time.wait(200)
        return answers(s)


def test_a_strangers_copy_of_a_new_value_is_not_ours() -> None:
    assert delete_after_a_stranger_has_copied_a_new_value("cloudflare") == ["192.0.1.1", "192.0.9.1"]


def test_without_ids_in_the_answer_a_strangers_copy_of_a_new_value_counts_as_ours() -> None:
    assert delete_after_a_stranger_has_copied_a_new_value("ids-only") == ["192.0.9.1"]
    assert USES[Excuse.TWIN_OF_NEW_VALUE.name]


def test_a_new_record_set_that_is_as_wanted_stays_although_one_value_is_a_strangers_copy() -> None:
    with Simulation("cloudflare") as s:
        s.time.wait(60)
        s.provider.lag(30)
        s.tenants.create("team-a", "www", "A", size=2)
        s.time.wait(10)
        s.stranger.write("delete-one", "www", "A")
        s.stranger.write("add", "www", "A", series=1)
        s.time.wait(90)
        assert sorted(answers(s)) == ["192.0.1.1", "192.0.1.2"]
