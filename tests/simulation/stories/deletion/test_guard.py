"""The guard counts each deletion once, whatever becomes of its answer."""

import pytest

from tests.simulation.helpers import publish
from tests.simulation.simulation import Simulation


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


@pytest.mark.parametrize("seconds", [0, 60], ids=["beside the confirmed deletions", "after them"])
def test_unanswered_deletions_still_count_if_the_records_come_back_and_go_with_a_confirmation(seconds: int) -> None:
    with Simulation("route53") as s:
        publish(s, "www", "api", "mail", "shop")
        s.provider.lose_answer()
        s.tenants.delete("team-a/www-a", "team-a/api-a")
        s.time.wait(60)
        publish(s, "www", "api")
        s.tenants.delete("team-a/www-a", "team-a/api-a", "team-a/mail-a")
        s.time.wait(20)
        s.provider.throttle("write")
        s.owner.confirm()
        s.time.wait(0.2 + seconds)
        s.tenants.delete("team-a/shop-a")
        s.time.wait(60)
        assert s.claims == ["team-a/shop-a"]
