"""What a follower gets from its leader, and who may replace a copy."""

import pytest

from tests.simulation.actors.contents import MORE_NAMES
from tests.simulation.followers.helpers import FIRST, OVERRIDE, SECOND, equal_pair, state
from tests.simulation.followers.simulation import PairSimulation
from tests.simulation.helpers import WWW, answers, publish


def test_a_tenant_that_conflicts_with_an_unmanaged_record_gets_no_copy() -> None:
    with equal_pair() as s:
        s.stranger.write("put", "www", "A")
        publish(s, "www")
        s.time.wait(800)
        assert (answers(s.follower), state(s)) == ([], ("Behind", 0, 1))


@pytest.mark.spec("CORE-FO-003")
def test_while_the_leaders_provider_is_down_edits_are_copied_and_new_names_wait() -> None:
    with equal_pair("www") as s:
        for skip in range(8):
            s.provider.lose_call("write", skip=skip)
        s.tenants.create("team-a", "api", "A")
        s.time.wait(5)
        s.tenants.edit(WWW, series=2)
        s.time.wait(2)
        assert (answers(s), answers(s.follower), answers(s.follower, "api")) == (FIRST, SECOND, [])


def test_while_the_followers_provider_is_down_the_leader_goes_on() -> None:
    with equal_pair("www", follower="google") as s:
        s.follower.account.hide_zone(100)
        s.tenants.edit(WWW, series=2)
        s.time.wait(60)
        assert (answers(s), answers(s.follower), state(s)[0]) == (SECOND, FIRST, "Behind")


@pytest.mark.spec("CORE-FO-019")
def test_the_origin_of_a_proxied_record_is_not_copied_and_the_old_copy_answers() -> None:
    with equal_pair("www", leader="cloudflare") as s:
        s.tenants.create("team-a", "api", "A")
        for claim in ("team-a/api-a", WWW):
            s.tenants.set_options(claim, proxied=True)
        s.tenants.edit(WWW, series=2)
        s.time.wait(60)
        assert (answers(s.follower), answers(s.follower, "api"), state(s)) == (FIRST, [], ("Behind", 0, 2))


def test_a_routing_group_differs_at_another_provider_until_it_is_overridden() -> None:
    with equal_pair() as s:
        s.tenants.join("team-a/www-a-blue", weight=1)
        s.time.wait(60)
        assert state(s) == ("Behind", 0, 1)
        s.follower.override("team-a", "www", "A", series=1)
        s.time.wait(10)
        assert state(s) == ("Equal", 1, 0)


@pytest.mark.spec("CORE-FO-004")
def test_a_copy_adopts_an_equal_record_only_while_filling_or_with_permission() -> None:
    with PairSimulation("route53", follower="rfc2136") as s:
        for name in ("www", "api"):
            s.follower.stranger.write("put", name, "A", series=1)
        publish(s, "www")
        s.follower.follow()
        s.time.wait(60)
        publish(s, "api")
        assert state(s) == ("Behind", 1, 1)
        s.follower.owner.allow_adoption(allowed=True)
        s.time.wait(60)
        assert state(s) == ("Equal", 2, 0)


def test_another_domain_gets_no_delegations() -> None:
    with equal_pair("www", other_domain=True) as s:
        s.tenants.create("team-a", "api", "NS")
        s.time.wait(60)
        assert (answers(s.follower, "api", "NS"), state(s)) == ([], ("Equal", 1, 0))


def test_a_change_of_type_has_no_gap_at_the_follower() -> None:
    with equal_pair("www") as s:
        s.tenants.replace(WWW, "CNAME")
        s.time.wait(60)
        assert answers(s.follower, "www", "CNAME") == ["host-2-1.example.net"]


def test_the_old_type_answers_if_its_successor_cannot_be_copied() -> None:
    with equal_pair("www") as s:
        s.tenants.join("team-a/www-cname-blue", weight=1)
        s.tenants.delete(WWW)
        s.time.wait(400)
        assert (answers(s), answers(s.follower), state(s)[0]) == ([], FIRST, "Behind")


@pytest.mark.spec("CORE-FO-024")
def test_edited_and_deleted_copies_are_restored() -> None:
    with equal_pair("www", "api") as s:
        s.follower.edit_copy("www")
        s.follower.delete_copy("api")
        s.time.wait(10)
        assert (answers(s.follower), state(s)) == (FIRST, ("Equal", 2, 0))


@pytest.mark.sample(1)
@pytest.mark.parametrize(("namespace", "type_"), [("team-a", "A"), ("team-a", "CNAME"), ("dns", "A")])
def test_an_override_wins_at_once_and_can_be_taken_back(namespace: str, type_: str) -> None:
    with equal_pair("www") as s:
        s.follower.override(namespace, "www", type_)
        s.time.wait(10)
        assert (answers(s.follower), state(s)) == (OVERRIDE if type_ == "A" else [], ("Behind", 0, 1))
        s.follower.tenants.delete(f"{namespace}/www-{type_.lower()}-f")
        s.time.wait(330)
        assert (answers(s.follower), state(s)) == (FIRST, ("Equal", 1, 0))


def test_another_namespace_cannot_override_a_copy() -> None:
    with equal_pair("www") as s:
        for type_ in ("A", "AAAA", "CNAME"):
            s.follower.override("team-b", "www", type_)
        s.time.wait(60)
        s.follower.delete_copy("www")
        s.time.wait(400)
        assert [each.value for each in s.follower.world.records.values()] == FIRST


@pytest.mark.spec("CORE-FO-023")
@pytest.mark.parametrize("protected", [False, True])
def test_a_whole_move_writes_nothing_at_the_follower_and_needs_no_confirmation_there(protected: bool) -> None:
    with equal_pair(*MORE_NAMES[:6], protected=protected) as s:
        before = s.follower.world.records
        s.follower.apply(*s.claims)
        s.time.wait(20)
        assert (s.follower.copies(), s.follower.waiting, state(s)) == ([], [], ("Equal", 6, 0))
        s.tenants.delete(*s.claims)
        s.time.wait(30)
        s.owner.confirm()
        s.time.wait(60)
        s.follower.unfollow()
        s.owner.delete_zone()
        s.time.wait(400)
        assert (s.world.records, s.follower.world.records) == ({}, before)


def test_another_namespace_cannot_override_a_copy_without_an_original() -> None:
    with equal_pair("www") as s:
        s.owner.delete_zone()
        s.time.wait(20)
        s.tenants.delete(WWW)
        s.time.wait(200)
        s.owner.create_zone()
        s.time.wait(60)
        s.follower.override("team-b", "www", "A")
        s.time.wait(60)
        assert answers(s.follower) == FIRST
