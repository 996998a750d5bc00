"""Races where each value is a record with an id. "ids-only" is an adapter that uses none of the optional features."""

import pytest

from tests.simulation.simulation import Simulation
from tests.simulation.test_stories import WWW, answers, publish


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
