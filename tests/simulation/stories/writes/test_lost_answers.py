"""Stories about calls without an answer. The judge checks each; the assertions add what a user sees."""

import pytest

from tests.simulation.helpers import WWW, answers, publish, status
from tests.simulation.simulation import Simulation


def edit_without_an_answer(provider: str) -> None:
    with Simulation(provider) as s:
        publish(s, "www")
        s.provider.propagate_in(55)
        s.provider.lose_answer()
        s.tenants.edit(WWW, series=2)
        s.time.wait(45)
        s.machine.kill("engine")
        s.time.wait(5)
        assert status(s).startswith("ProviderChangePending")
        s.time.wait(50)
        assert status(s).startswith("Programmed")


def test_an_edit_without_an_answer_is_programmed_only_after_it_has_propagated() -> None:
    edit_without_an_answer("route53")


def test_an_edit_without_an_answer_waits_at_google_too() -> None:
    edit_without_an_answer("google")


def test_the_next_edit_does_not_wait_for_that_at_route53() -> None:
    with Simulation("route53") as s:
        publish(s, "www")
        s.provider.propagate_in(55, 2)
        s.provider.lose_answer()
        s.tenants.edit(WWW, series=2)
        s.time.wait(10)
        s.tenants.edit(WWW, series=3)
        s.time.wait(30)
        assert answers(s) == ["192.0.3.1"]


@pytest.mark.parametrize("provider", ["route53", "google"])
def test_an_equal_record_stays_that_appears_while_a_deletion_without_an_answer_propagates(provider: str) -> None:
    with Simulation(provider) as s:
        publish(s, "www")
        s.provider.propagate_in(55)
        s.provider.lose_answer()
        s.tenants.delete(WWW)
        s.time.wait(45)
        assert s.claims
        s.stranger.write("put", "www", "A", series=1)
        s.machine.kill("engine")
        s.time.wait(800)
        assert (s.claims, answers(s)) == ([], ["192.0.1.1"])


def test_a_record_stays_that_somebody_creates_by_hand_after_giving_up_on_its_record_set() -> None:
    """No read can tell it from the lost call arriving late."""
    with Simulation("route53") as s:
        s.time.wait(90)
        s.provider.lose_call("write")
        s.tenants.create("team-a", "www", "A")
        s.time.wait(10)
        s.tenants.delete(WWW)
        s.time.wait(50)
        s.stranger.write("put", "www", "A", series=1)
        s.time.wait(800)
        assert (s.claims, answers(s)) == ([], ["192.0.1.1"])
