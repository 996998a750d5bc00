"""Stories about deletions that race with other steps. The judge checks each; the assertions add what a user sees."""

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ObjectKey
from tests.simulation.helpers import WWW, answers, by_hand_and_by_sources, status
from tests.simulation.simulation import Simulation


@pytest.mark.parametrize("lasts", [0, 0.02, 0.1])
def test_a_record_set_that_is_deleted_in_spite_of_its_new_finalizer_leaves_nothing(lasts: float) -> None:
    with Simulation("route53") as s:
        s.time.wait(60)
        s.tenants.create("team-a", "www", "A")
        s.tenants.delete_while_admitted(WWW, lasts=lasts)
        assert answers(s) == []
        s.tenants.create("team-b", "www", "A", series=2)
        s.time.wait(120)
        assert answers(s) == ["192.0.2.1"]


def test_a_late_finalizer_leaves_no_orphan() -> None:
    with Simulation("rfc2136") as s:
        s.time.wait(60)
        s.tenants.create("team-a", "www", "A")
        s.tenants.delete_while_admitted(WWW, lasts=0.1)
        s.time.wait(10)
        assert answers(s) == []


def test_an_adoption_reads_the_name_although_the_cache_still_shows_its_former_owner() -> None:
    with Simulation("rfc2136", deletes_zones=True) as s:
        s.tenants.create("dns", "shop", "SRV", series=2, size=12, twin="-b")
        s.tenants.create("team-b", "api", "NS", series=1, size=12, twin="")
        s.tenants.create("team-a", "shop", "SRV", series=3, size=2, twin="-b")
        s.tenants.create("team-a", "shop", "NS", series=1, size=12, twin="")
        s.tenants.replace("dns/shop-srv-b", "NS", series=1, pause=1)
        s.tenants.delete("dns/shop-ns")
        s.time.wait(5)
        s.tenants.adopt("dns", "shop", "NS", twin="-b")
        s.tenants.abandon("team-a/shop-srv-b")
        s.tenants.retain("team-a/shop-ns")
        s.owner.allow("mail")
        s.time.wait(1)
        s.machine.delay_watch("engine", "ZoneUnitSlice", 800)
        s.tenants.delete("team-a/shop-ns")
        s.time.wait(10)
        assert status(s, "dns/shop-ns-b").startswith("Programmed:")


@by_hand_and_by_sources
def test_a_record_stays_when_the_zone_bars_the_successor_that_blocks_a_second_one() -> None:
    with Simulation("no-promises", deletes_zones=True) as s:
        s.owner.allow_adoption(allowed=True)
        s.external_dns.publish("blue", "api", "AAAA", series=1)
        s.tenants.create("team-a", "api", "TXT", series=2, size=3, twin="-b")
        s.time.wait(60)
        s.tenants.take_over("team-a/api-cname-b", owner="blue", overwrite=True, preview=False, series=1, size=2)
        s.time.wait(1)
        s.tenants.replace("team-a/api-txt-b", "CNAME", series=1, pause=1)
        s.time.wait(1)
        s.owner.allow_adoption(allowed=False)
        s.time.wait(10)
        assert answers(s, "api", "TXT") != []


def withdraw_retain_after_the_item_went(s: Simulation) -> None:
    s.tenants.create("team-a", "www", "A")
    s.time.wait(15)
    s.machine.kill_at("core", after=True, skip=1, down_for=40)
    s.tenants.abandon(WWW)
    s.time.wait(5)
    s.owner.allow_retain(allowed=False)


def test_a_record_set_goes_although_retain_is_withdrawn_after_its_record_was_let_go() -> None:
    with Simulation("rfc2136") as s:
        withdraw_retain_after_the_item_went(s)
        s.time.wait(200)
        assert answers(s) == ["192.0.1.1"]


def test_a_deleted_record_set_whose_item_seems_lost_is_not_programmed() -> None:
    with Simulation("rfc2136") as s:
        withdraw_retain_after_the_item_went(s)
        s.world.annotate(RECORD_SETS, ObjectKey("team-a", "www-a"), "released", None)
        s.time.wait(200)
        s.stranger.write("edit", "www", "A")
        s.time.wait(800)
        assert status(s).startswith("ProviderChangePending")
        s.owner.allow_retain(allowed=True)


def let_reads_show_drift_that_is_repaired(s: Simulation) -> None:
    s.tenants.create("dns", "api", "AAAA", series=3, size=3)
    s.tenants.create("dns", "shop", "CNAME", series=3)
    s.time.wait(60)
    s.provider.lag(20)
    s.tenants.edit("dns/api-aaaa", series=3, size=12, ttl=300)
    s.time.wait(5)
    s.stranger.write("add", "api", "AAAA", series=9, new_version=True)
    s.time.wait(15)
    s.provider.lag(200)
    s.tenants.edit("dns/shop-cname", series=2, size=1, ttl=300)
    s.time.wait(10)


def delete_without_an_answer(s: Simulation) -> None:
    s.tenants.delete("dns/api-aaaa")
    s.time.wait(80)
    s.machine.replace_leader("write", skip=0, frozen_for=25)
    s.time.wait(600)


def test_an_unanswered_deletion_of_what_lagging_reads_showed_leaves_no_record_behind() -> None:
    with Simulation("rfc2136") as s:
        let_reads_show_drift_that_is_repaired(s)
        delete_without_an_answer(s)
        assert answers(s, "api", "AAAA") == []


def test_a_refused_edit_before_an_unanswered_deletion_leaves_no_record_behind() -> None:
    with Simulation("rfc2136") as s:
        let_reads_show_drift_that_is_repaired(s)
        s.tenants.edit("dns/api-aaaa", series=4, size=1, ttl=300)
        s.time.wait(1)
        delete_without_an_answer(s)
        assert answers(s, "api", "AAAA") == []


def test_a_deletion_is_the_newest_change_although_a_retained_twin_goes_meanwhile() -> None:
    with Simulation("route53") as s:
        s.provider.propagate_in(90)
        s.tenants.create("team-a", "api", "CNAME", series=2, size=1, twin="")
        s.time.wait(5)
        s.provider.propagate_in(1)
        s.tenants.replace("team-a/api-cname", "CNAME", series=2, pause=0.02)
        s.tenants.move("team-a/api-cname-b", "team-a")
        s.time.wait(70)
        assert "team-a/api-cname" not in s.claims


def test_a_second_successor_that_is_accepted_during_the_deletion_gets_the_name() -> None:
    with Simulation("no-promises", deletes_zones=True) as s:
        s.tenants.create("team-a", "api", "NS", series=3, size=12, twin="")
        s.tenants.create("team-a", "api", "SRV", series=2, size=12, twin="")
        s.time.wait(60)
        s.tenants.replace("team-a/api-srv", "CNAME", series=1, pause=15)
        s.stranger.write_at_call("put", "write", after=True, type_="SRV", series=1)
        s.stranger.write("delete", "api", "SRV", series=1, new_version=False)
        s.tenants.edit("team-a/api-ns", series=1, size=1, ttl=300)
        s.tenants.replace("team-a/api-ns", "NS", series=1, pause=1)
        s.time.wait(40)
        s.tenants.abandon("team-a/api-cname")
        s.time.wait(10)
        assert answers(s, "api", "NS") == ["ns-1-1.example.net"]
