"""Stories in which core takes back a request to delete."""

from unittest.mock import Mock

import pytest

from core_controller.zoneunit import reconciler
from e2e.repetitions import repeated
from tests.simulation.helpers import WWW, answers, by_hand_and_by_sources, status
from tests.simulation.simulation import Simulation
from tests.simulation.stories.providers.changes import crash_in_a_refused_change_of_type
from tests.simulation.world.process import ITEMS_PER_OBJECT, MOST_DELETIONS

PUBLISHED = ["192.0.1.1"]


def publish(s: Simulation) -> None:
    s.tenants.create("team-a", "www", "A")
    s.time.wait(90)


def test_retain_stops_a_deletion_that_is_pending_but_not_sent() -> None:
    with Simulation("route53") as s:
        publish(s)
        s.provider.propagate_in(90)
        s.tenants.edit(WWW, series=2)
        s.time.wait(10)
        s.tenants.edit(WWW, series=1)
        s.time.wait(0.7)
        s.tenants.delete(WWW)
        s.time.wait(0.3)
        assert status(s).startswith("ProviderChangePending")
        s.tenants.retain(WWW)
        s.time.wait(200)
        assert answers(s) == PUBLISHED
        assert WWW not in s.claims


def stop_a_paused_deletion(s: Simulation, policy: str) -> None:
    publish(s)
    s.owner.pause()
    s.time.wait(5)
    s.tenants.delete(WWW)
    s.time.wait(5)
    s.tenants.retain(WWW, policy=policy)
    s.time.wait(20)
    s.owner.resume()
    s.time.wait(60)
    assert answers(s) == PUBLISHED


def test_an_unclear_policy_stops_a_paused_deletion() -> None:
    with Simulation("rfc2136") as s:
        stop_a_paused_deletion(s, "retain")
        s.tenants.retain(WWW)
        s.time.wait(5)
        assert (answers(s), s.claims) == (PUBLISHED, [])


def test_a_stopped_deletion_goes_on_when_the_unpermitted_policy_is_removed() -> None:
    with Simulation("rfc2136") as s:
        s.owner.allow_retain(allowed=False)
        stop_a_paused_deletion(s, "Retain")
        s.tenants.retain(WWW, policy=None)
        s.time.wait(5)
        assert (answers(s), s.claims) == ([], [])


@pytest.mark.parametrize("provider", repeated(["route53", "cloudflare", "bridge"]))
@pytest.mark.parametrize("arrives", [False, True])
def test_a_record_set_with_retain_stays_until_an_unanswered_deletion_is_settled(
    provider: str, *, arrives: bool
) -> None:
    with Simulation(provider) as s:
        publish(s)
        if arrives:
            s.provider.apply_late(20)
        else:
            s.provider.lose_call("write")
        s.tenants.delete(WWW)
        s.time.wait(8)
        s.tenants.retain(WWW)
        s.time.wait(10)
        assert WWW in s.claims
        s.time.wait(45)
        assert answers(s) == ([] if arrives else PUBLISHED)
        if arrives and provider == "route53":
            assert WWW in s.claims, "the deletion may still propagate"
            s.time.wait(40)
        assert WWW not in s.claims


def test_a_misspelt_policy_that_comes_too_late_holds_nothing_up() -> None:
    with Simulation("route53") as s:
        publish(s)
        s.provider.propagate_in(90)
        s.tenants.delete(WWW)
        s.time.wait(5)
        s.tenants.retain(WWW, policy="retain")
        s.time.wait(150)
        assert WWW not in s.claims


def test_retain_releases_a_deleted_record_set_although_its_controller_is_gone() -> None:
    with Simulation("rfc2136") as s:
        publish(s)
        s.machine.kill("engine", down_for=700)
        s.tenants.delete(WWW)
        s.time.wait(5)
        s.tenants.retain(WWW)
        s.time.wait(30)
        assert WWW in s.claims
        s.time.wait(35)
        assert WWW not in s.claims
        s.time.wait(700)
        assert answers(s) == PUBLISHED


def test_a_held_deletion_that_is_revoked_and_requested_again_is_still_held() -> None:
    with Simulation("rfc2136") as s:
        for number in range(MOST_DELETIONS):
            s.tenants.create("team-a", f"n{number}", "A")
        publish(s)
        s.owner.pause()
        s.time.wait(5)
        s.tenants.delete(*s.claims)
        s.time.wait(5)
        s.owner.resume()
        s.time.wait(20)
        for claim in s.claims:
            s.tenants.retain(claim, policy="retain")
        s.time.wait(20)
        s.tenants.retain(WWW, policy=None)
        s.time.wait(20)
        assert answers(s) == PUBLISHED


def test_a_record_stays_for_a_second_successor_when_the_first_is_retained_without_a_record() -> None:
    with Simulation("rfc2136") as s:
        publish(s)
        s.provider.refuse("www", 100)
        s.tenants.take_over("team-a/www-a-b", series=2)
        s.tenants.replace(WWW, "CNAME", pause=1)
        s.time.wait(20)
        s.tenants.abandon("team-a/www-cname")
        s.time.wait(100)
        assert answers(s) == PUBLISHED
        s.owner.allow_adoption(allowed=True)
        s.time.wait(20)
        assert (answers(s), WWW in s.claims) == (["192.0.2.1"], False)


@by_hand_and_by_sources
def test_no_deletion_waits_for_a_successor_that_is_deleted_with_an_unclear_policy() -> None:
    with Simulation("rfc2136") as s:
        s.tenants.create("team-a", "www", "CNAME")
        s.time.wait(60)
        s.tenants.replace("team-a/www-cname", "DS", pause=1)
        s.time.wait(20)
        s.tenants.retain("team-a/www-ds", policy="retain")
        s.tenants.delete("team-a/www-ds")


@by_hand_and_by_sources
def test_a_successor_in_another_ledger_object_is_barred_only_after_the_revocation_is_stored() -> None:
    with Simulation("rfc2136") as s:
        publish(s)
        s.owner.allow_adoption(allowed=True)
        for number in range(ITEMS_PER_OBJECT):
            s.tenants.create("team-a", f"n{number}", "A")
        s.stranger.write("put", "www", "TXT")
        s.owner.ask_for_comparison()
        s.time.wait(20)
        s.tenants.take_over("team-a/www-cname")
        s.time.wait(2)
        s.tenants.create("team-a", "www", "CNAME", twin="-b")
        s.tenants.delete(WWW)
        s.time.wait(20)
        s.machine.fail_write("core", applied=False)
        s.machine.kill_at("core", after=True, down_for=10)
        s.owner.allow_adoption(allowed=False)
        s.time.wait(60)
        assert answers(s) == PUBLISHED


@pytest.mark.parametrize("policy", ["Retain", "retain"])
def test_a_record_is_put_back_for_a_revoked_deletion_although_its_successor_is_gone(policy: str) -> None:
    with Simulation("azure") as s:
        crash_in_a_refused_change_of_type(s)
        s.tenants.retain(WWW, policy=policy)
        s.tenants.delete("team-a/www-cname")
        s.time.wait(400)
        assert answers(s) == PUBLISHED


def test_core_rests_while_more_revocations_wait_than_fit_into_a_pass(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(reconciler, "NAMES_A_PASS", 2)
    monkeypatch.setattr(reconciler, "plan", plan := Mock(wraps=reconciler.plan))
    with Simulation("rfc2136") as s:
        for name in ("a", "b", "www"):
            s.tenants.create("team-a", name, "A")
        s.time.wait(60)
        s.machine.kill("engine", down_for=100)
        s.tenants.delete(*s.claims)
        s.time.wait(5)
        plan.reset_mock()
        for claim in s.claims:
            s.tenants.retain(claim)
        s.time.wait(80)
        assert (s.claims, answers(s), plan.call_count < 50) == ([], PUBLISHED, True)


def test_a_namesake_of_a_retained_record_set_leaves_what_a_stranger_wrote_during_its_deletion() -> None:
    with Simulation("route53") as s:
        s.time.wait(90)
        s.tenants.create("team-a", "www", "A")
        s.time.wait(5)
        s.provider.apply_late(20)
        s.tenants.delete(WWW)
        s.time.wait(15)
        s.stranger.write("put", "www", "A")
        s.tenants.retain(WWW)
        s.time.wait(90)
        publish(s)
        assert (answers(s), status(s).startswith("ProviderConflict")) == (["192.0.9.1"], True)
