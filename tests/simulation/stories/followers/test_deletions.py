"""A copy goes only if the leader's record was deleted on request."""

import asyncio

import pytest

from core_controller.followers.apply import CopyApplier
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from tests.simulation.followers.helpers import FIRST, SECOND, equal_pair, state
from tests.simulation.followers.simulation import PairSimulation
from tests.simulation.helpers import WWW, answers, publish
from tests.simulation.world.terminal import Terminal
from tests.simulation.world.world import ZONE


@pytest.mark.spec("CORE-FO-006")
def test_a_deletion_waits_for_the_leaders_delay_and_skips_the_followers() -> None:
    with equal_pair("www", protected=True) as s:
        s.tenants.delete(WWW)
        s.time.wait(290)
        assert answers(s.follower) == FIRST
        s.time.wait(60)
        assert (answers(s.follower), state(s)) == ([], ("Equal", 0, 0))


@pytest.mark.spec("CORE-FO-007")
def test_a_prune_is_held_at_the_leader_and_then_at_the_follower() -> None:
    with equal_pair("www", "api", "mail") as s:
        s.tenants.delete(*s.claims)
        s.time.wait(400)
        assert len(s.follower.copies()) == 3
        s.owner.confirm()
        s.time.wait(400)
        assert answers(s.follower, "mail") == FIRST
        s.follower.owner.confirm()
        s.time.wait(60)
        assert not s.follower.world.records


@pytest.mark.spec("CORE-FO-008")
def test_a_retained_record_stays_at_the_follower() -> None:
    with equal_pair("www") as s:
        s.tenants.abandon(WWW)
        s.time.wait(400)
        assert (answers(s.follower), s.follower.copies()) == (FIRST, [])


def test_a_record_that_moves_to_another_namespace_is_still_copied() -> None:
    with equal_pair("www") as s:
        s.tenants.hand_over(WWW, "team-b")
        s.time.wait(60)
        s.tenants.edit("team-b/www-a", series=2)
        s.time.wait(60)
        assert answers(s.follower) == SECOND


@pytest.mark.spec("CORE-FO-009")
def test_a_paused_leader_freezes_the_copies() -> None:
    with equal_pair("www") as s:
        s.owner.pause()
        s.time.wait(20)
        s.tenants.edit(WWW, series=2)
        s.time.wait(60)
        assert (answers(s.follower), state(s)[0]) == (FIRST, "Behind")


def test_records_that_go_with_the_leaders_zone_stay_at_the_follower() -> None:
    with equal_pair("www", deletes_zones=True) as s:
        s.owner.delete_zone()
        s.time.wait(20)
        s.tenants.delete(WWW)
        s.time.wait(200)
        s.owner.create_zone()
        s.time.wait(400)
        assert (answers(s), answers(s.follower), state(s)) == ([], FIRST, ("Behind", 0, 1))


def test_an_empty_or_unreadable_zone_at_the_leaders_provider_deletes_nothing() -> None:
    with equal_pair("www") as s:
        before = s.follower.world.records
        s.stranger.empty_zone()
        s.account.hide_zone(800)
        s.time.wait(1600)
        assert s.follower.world.records == before


@pytest.mark.spec("CORE-FO-011")
def test_copies_outlive_follows_also_if_cores_cache_still_has_it() -> None:
    with equal_pair("www") as s:
        s.machine.delay_watch("core", "Zone", 100)
        s.follower.unfollow()
        s.tenants.delete(WWW)
        s.time.wait(500)
        assert (answers(s.follower), len(s.follower.claims)) == (FIRST, 1)


def test_a_deletion_that_core_has_not_seen_is_found_in_the_history() -> None:
    with equal_pair("www") as s:
        s.tenants.delete(WWW)
        s.time.wait(5)
        s.owner.pause()
        s.time.wait(100)
        s.machine.kill("core")
        assert (s.claims, answers(s.follower)) == ([], FIRST)
        s.owner.resume()
        s.time.wait(60)
        assert (answers(s.follower), state(s)) == ([], ("Equal", 0, 0))


def test_a_leader_from_an_old_backup_neither_deletes_nor_reverts_a_copy() -> None:
    with equal_pair("www") as s:
        s.leader_backups.back_up()
        s.tenants.edit(WWW, series=2)
        publish(s, "api")
        s.leader_backups.restore("command")
        s.time.wait(400)
        s.leader_backups.apply_manifests()
        s.follower.edit_copy("www")
        s.time.wait(60)
        s.leader_backups.finish()
        s.time.wait(400)
        assert (answers(s.follower), answers(s.follower, "api")) == (SECOND, FIRST)


def test_a_deleted_copy_comes_back_while_the_leaders_provider_refuses_an_edit() -> None:
    with equal_pair("www") as s:
        s.provider.refuse("www", 5)
        s.tenants.edit(WWW, series=2)
        s.time.wait(30)
        s.follower.delete_copy("www")


def test_an_override_that_is_taken_back_during_a_freeze_deletes_no_copy() -> None:
    with equal_pair("www") as s:
        s.owner.pause()
        s.time.wait(20)
        s.follower.override("team-a", "www", "A")
        s.time.wait(20)
        s.follower.tenants.delete("team-a/www-a-f")
        s.time.wait(20)
        s.owner.resume()


def test_a_record_set_behind_the_held_deletion_of_a_copy_has_a_conflict() -> None:
    with equal_pair("www", "api", "mail") as s:
        s.tenants.delete(*s.claims)
        s.time.wait(30)
        s.owner.confirm()
        s.time.wait(100)
        s.follower.override("team-b", "mail", "A")


def test_a_copy_that_is_deleted_while_the_leader_is_paused_comes_back_unchanged() -> None:
    with equal_pair("www") as s:
        s.owner.pause()
        s.time.wait(20)
        s.tenants.edit(WWW, series=2)
        s.follower.delete_copy("www")
        s.time.wait(400)
        assert answers(s.follower) == FIRST


def test_a_record_that_was_deleted_after_the_backup_does_not_come_back_at_the_follower() -> None:
    with equal_pair("www") as s:
        s.etcd.back_up()
        s.tenants.delete(WWW)
        s.etcd.roll_back(raises_revision=True)
        s.etcd.mark()
        s.time.wait(120)
        s.etcd.apply_manifests()
        s.time.wait(120)
        terminal = Terminal(s.world)
        assert "comes first" in terminal.run("restore", "--yes").err
        assert "kubectl delete recordset copy-www-a-" in terminal.run("restore", "--yes").err
        s.follower.delete_copy("www")
        assert terminal.run("restore", "--yes").status == 0


def test_a_deletion_is_copied_although_both_processes_die_when_its_item_leaves_the_ledger(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(CopyApplier, "refresh", lambda *_: asyncio.sleep(0.5))  # a slow read, in virtual time
    with equal_pair("www", leader="rfc2136", follower="google") as s:
        s.tenants.delete(WWW)
        while s.world.api.read(ZONE_UNITS, ZONE)["spec"].get("recordSets"):
            s.time.wait(0.05)
        for process in ("core", "engine"):
            s.machine.kill(process)
        s.time.wait(300)
        assert (answers(s.follower), state(s)) == ([], ("Equal", 0, 0))


def test_a_replaced_copy_skips_the_delay_if_its_successor_goes_before_it_is_published() -> None:
    with equal_pair("www") as s:
        s.follower.provider.refuse("www", 100)
        s.tenants.replace(WWW, "CNAME")
        s.time.wait(60)
        assert answers(s.follower) == FIRST
        s.tenants.delete("team-a/www-cname")
        s.time.wait(120)
        assert (answers(s.follower), state(s)) == ([], ("Equal", 0, 0))


def test_a_copy_waits_for_a_successor_that_its_provider_could_have_beside_it() -> None:
    with PairSimulation("google", protected=True, most_deletions=100, follower="cloudflare") as s:
        s.follower.follow()
        s.time.wait(0.5)
        s.follower.stranger.write("put", "mail", "A", series=1)
        s.tenants.create("team-a", "mail", "TXT", series=1, size=2, twin="")
        s.time.wait(60)
        s.tenants.replace("team-a/mail-txt", "CNAME", series=1)


def test_a_record_that_is_handed_over_and_retained_at_once_stays_at_the_follower() -> None:
    with PairSimulation("cloudflare", most_deletions=1, follower="cloudflare", other_domain=True) as s:
        s.follower.follow()
        s.time.wait(0.5)
        s.machine.kill_at("core", after=False, skip=2)
        s.time.wait(1)
        s.owner.allow_adoption(allowed=True)
        s.tenants.create("team-a", "mail", "A", series=1, size=1, twin="")
        s.tenants.set_options("team-a/mail-a", proxied=True)
        s.tenants.create("team-a", "shop", "CNAME", series=1, size=1, twin="")
        s.time.wait(400)
        s.tenants.replace("team-a/mail-a", "A", series=2)
        s.tenants.delete("team-a/mail-a-b")
        s.tenants.replace("team-a/shop-cname", "A", series=2)
        s.time.wait(45)
        s.owner.pause()
        s.tenants.apply_again("team-a/mail-a-b")
        s.tenants.replace("team-a/shop-a", "A", series=1)
        s.time.wait(40)
        s.owner.resume()
        s.tenants.abandon("team-a/shop-a-b")
        s.time.wait(800)
