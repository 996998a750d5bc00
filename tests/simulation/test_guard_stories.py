"""The guard counts each deletion once, whatever becomes of its answer."""

import pytest

from tests.simulation.simulation import Simulation
from tests.simulation.test_stories import publish


def delete_two_and_one(s: Simulation) -> None:
    s.tenants.delete(*s.claims[:2])
    s.time.wait(120)
    assert len(s.claims) == 1
    s.tenants.delete(*s.claims)
    s.time.wait(120)
    assert s.world.judge.objects.zone["status"]["heldDeletions"]["alreadyDeleted"] == 2


def test_deletions_whose_answer_was_lost_count_for_the_guard() -> None:
    with Simulation("route53") as s:
        publish(s, "www", "api", "mail")
        s.provider.lose_answer()
        delete_two_and_one(s)


def test_deletions_right_before_a_crash_count_for_the_guard() -> None:
    with Simulation("rfc2136") as s:
        publish(s, "www", "api", "mail")
        s.machine.kill_at("write", after=True)
        delete_two_and_one(s)


@pytest.mark.parametrize("fault", ["lose_call", "throttle"])
def test_deletions_that_are_sent_again_count_once(fault: str) -> None:
    with Simulation("cloudflare") as s:
        publish(s, "www", "api", "mail")
        getattr(s.provider, fault)("write")
        delete_two_and_one(s)
