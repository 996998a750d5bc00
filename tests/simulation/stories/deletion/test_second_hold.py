"""A confirmation covers the held deletions. Those that went before the hold still count for the guard."""

import pytest

from tests.simulation.helpers import WWW, answers, publish, status
from tests.simulation.judge.objects import condition
from tests.simulation.simulation import Simulation

LIMIT = 3


def confirm_a_hold(s: Simulation, *, unconfirmed: int) -> None:
    """Delete all records but www. The first ones go before the guard has seen the others."""
    publish(s, "a", "b", "c", "d", "e", "www")
    s.tenants.delete(*s.claims[:unconfirmed])
    s.time.wait(10)
    s.tenants.delete(*s.claims[:-1])
    s.time.wait(10)
    s.owner.confirm()
    for _ in range(100):
        if len(s.world.zone.records) > 1:
            s.time.wait(0.05)
    assert len(s.world.zone.records) == 1


@pytest.mark.parametrize(("unconfirmed", "pause"), [(0, 0), (LIMIT - 1, 0), (LIMIT, 600)])
def test_a_deletion_within_the_limit_does_not_join_a_hold_that_has_ended(unconfirmed: int, pause: int) -> None:
    with Simulation("rfc2136", most_deletions=LIMIT) as s:
        confirm_a_hold(s, unconfirmed=unconfirmed)
        s.time.wait(pause)
        s.tenants.delete(WWW)
        s.time.wait(5)
        assert s.claims == []


def test_a_deletion_is_held_again_if_the_limit_was_used_up_before_the_hold_and_the_zone_says_why() -> None:
    with Simulation("rfc2136", most_deletions=LIMIT) as s:
        confirm_a_hold(s, unconfirmed=LIMIT)
        s.tenants.delete(WWW)
        s.time.wait(20)
        assert (answers(s), "Deletion held" in status(s)) == (["192.0.1.1"], True)
        said = condition(s.world.judge.objects.zone["status"], "Programmed")["message"]
        assert "3 others were deleted shortly before. They count toward the limit for ten minutes, even after" in said
