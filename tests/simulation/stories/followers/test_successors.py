"""Who gets a name at a follower when several RecordSets want it."""

from tests.simulation.followers.helpers import OVERRIDE, SECOND, equal_pair, state
from tests.simulation.followers.simulation import PairSimulation
from tests.simulation.helpers import WWW, answers, status
from tests.simulation.judge.exceptions import USES, Excuse
from tests.simulation.search import search


def test_a_copy_that_no_longer_names_its_original_yields_to_no_team() -> None:
    with PairSimulation("rfc2136", deletes_zones=True, most_deletions=1, follower="google", other_domain=True) as s:
        s.tenants.create("team-a", "api", "A", series=1, size=2, twin="")
        s.time.wait(60)
        s.follower.follow()
        s.time.wait(0.5)
        s.tenants.replace("team-a/api-a", "CNAME", series=2)
        s.follower.unfollow()
        s.time.wait(40)
        s.follower.follow()
        s.follower.override("team-b", "api", "A")


def test_core_rests_while_successors_of_two_namespaces_are_refused() -> None:
    assert search("followers", [491634570]).failure is None


def test_a_conflict_ends_when_the_leader_frees_the_name_during_a_freeze() -> None:
    assert search("followers-short", [971202405]).failure is None


def test_a_restart_during_a_freeze_changes_no_warning() -> None:
    with PairSimulation("route53", follower="rfc2136") as s:
        s.tenants.join("team-a/www-a-blue", series=1, weight=0)
        s.follower.follow()
        s.time.wait(90)
        s.owner.delete_zone(with_ledger=False)


def test_filling_ends_although_a_ds_waits_for_a_delegation_that_a_stranger_blocks() -> None:
    with PairSimulation("rfc2136", follower="cloudflare") as s:
        s.follower.follow()
        s.time.wait(0.5)
        s.follower.stranger.write("put", "api", "A")
        s.tenants.create("team-a", "api", "DS")
        s.tenants.create("team-b", "api", "NS")


def test_a_copy_that_is_deleted_while_its_replacement_is_frozen_gets_the_new_type() -> None:
    USES.clear()
    with PairSimulation("route53", follower="azure") as s:
        s.tenants.create("dns", "shop", "TXT")
        s.follower.follow()
        s.time.wait(90)
        s.tenants.replace("dns/shop-txt", "CNAME")
        s.time.wait(5)
        s.owner.pause()
        s.time.wait(200)
        s.follower.delete_copy("shop")
        s.time.wait(40)
        assert answers(s.follower, "shop", "CNAME") == ["host-2-1.example.net"]
    assert USES[Excuse.GAP_BEFORE_FREEZE.name]


def test_a_copy_that_returns_during_its_edit_is_not_programmed() -> None:
    with PairSimulation("rfc2136", most_deletions=1, follower="route53", other_domain=True) as s:
        s.follower.follow()
        s.owner.allow_adoption(allowed=True)
        s.tenants.create("dns", "www", "CNAME", series=1, size=2)
        s.tenants.edit("dns/www-cname", size=2, ttl=600)
        s.tenants.create("team-a", "api", "A", series=1, size=2)
        s.tenants.create("dns", "mail", "CNAME", series=1, size=2)
        s.tenants.edit("dns/mail-cname", size=2, ttl=600)
        s.time.wait(60)
        s.follower.provider.throttle("write", skip=3)
        s.tenants.edit("dns/mail-cname", size=2)
        s.time.wait(1)
        s.follower.machine.kill_at("engine", after=True, skip=1, down_for=1)
        s.follower.delete_copy("mail")


def test_a_follower_answers_if_an_override_is_taken_back_while_the_leaders_edit_conflicts() -> None:
    """It gets the same content as a follower that never had the override."""
    with equal_pair(follower="route53") as s:
        for name in ("www", "api"):
            s.tenants.join(f"team-a/{name}-a-blue", weight=1)
        s.time.wait(90)
        s.follower.override("team-a", "www", "CNAME")
        for name in ("www", "api"):
            s.stranger.write_member("put", name, "A", "theirs")
        s.time.wait(60)
        for name in ("www", "api"):
            s.tenants.route(f"team-a/{name}-a-blue", ttl=60)
        s.time.wait(30)
        s.follower.tenants.delete("team-a/www-cname-f")
        s.time.wait(400)
        assert status(s, "team-a/www-a-blue").startswith("ProviderConflict")
        assert [(each.key.member, each.ttl) for each in s.follower.world.records.values()] == [("blue", 60)] * 2


def test_a_follower_answers_if_an_override_is_taken_back_while_the_leaders_edit_is_paused() -> None:
    with equal_pair("www") as s:
        s.follower.override("team-a", "www", "A")
        s.time.wait(20)
        s.owner.pause()
        s.time.wait(20)
        s.tenants.edit(WWW, series=2)
        s.time.wait(20)
        s.follower.tenants.delete("team-a/www-a-f")
        s.time.wait(400)
        assert answers(s.follower) == SECOND


def test_an_override_takes_its_deletion_back_although_the_leaders_name_has_changed_hands() -> None:
    with equal_pair() as s:
        s.follower.override("team-b", "www", "A")
        s.time.wait(20)
        s.tenants.create("team-a", "www", "CNAME")
        s.time.wait(90)
        s.follower.tenants.delete("team-b/www-a-f")
        s.time.wait(5)
        s.follower.override("team-b", "www", "A")
        s.time.wait(400)
        assert answers(s.follower) == OVERRIDE


def test_a_copied_group_yields_only_to_a_group_with_all_its_members() -> None:
    with equal_pair(follower="route53") as s:
        s.tenants.join("team-a/www-a-blue", weight=1)
        s.tenants.join("team-a/www-a-green", weight=0)
        s.time.wait(90)
        s.follower.apply("team-a/www-a-green")
        s.time.wait(400)
        assert len(s.follower.copies()) == 2
        s.follower.apply("team-a/www-a-blue")
        s.time.wait(90)
        assert (s.follower.copies(), state(s)) == ([], ("Equal", 2, 0))
