"""Stories about a record that changes while its earlier changes are pending."""

import pytest

from tests.simulation.helpers import WWW, answers, publish, status
from tests.simulation.simulation import Simulation


def test_a_record_that_returns_to_its_first_content_is_programmed_only_with_the_last_change() -> None:
    with Simulation("route53") as s:
        s.time.wait(60)
        s.provider.propagate_in(20, 2, 90)
        s.tenants.create("team-a", "www", "A")
        for series in (2, 1):
            s.time.wait(4)
            s.tenants.edit(WWW, series=series)
        s.time.wait(60)
        assert (answers(s), status(s).partition(":")[0]) == (["192.0.1.1"], "ProviderChangePending")


def test_an_earlier_change_that_ends_later_does_not_pass_for_the_present_content() -> None:
    with Simulation("route53") as s:
        publish(s, "www")
        s.provider.propagate_in(90, 10)
        s.tenants.edit(WWW, series=2)
        s.time.wait(5)
        s.tenants.delete(WWW)
        s.time.wait(40)
        assert (s.claims, answers(s)) == ([], [])


def test_a_successor_with_equal_content_waits_for_the_change_of_its_predecessor() -> None:
    with Simulation("route53") as s:
        s.time.wait(60)
        s.provider.propagate_in(90)
        s.tenants.create("team-a", "www", "A")
        s.time.wait(5)
        s.tenants.replace(WWW, "A", series=1)
        s.time.wait(60)
        assert not status(s, f"{WWW}-b").startswith("Programmed")


def test_an_edit_by_a_stranger_while_the_creation_propagates_is_repaired() -> None:
    with Simulation("route53") as s:
        s.time.wait(60)
        s.tenants.create("team-a", "www", "A")
        s.time.wait(5)
        s.stranger.write("put", "www", "A")
        s.time.wait(120)
        found = answers(s)
    assert found == ["192.0.1.1"]


def test_a_record_stays_for_a_second_successor_when_the_one_that_the_provider_refused_is_retained() -> None:
    with Simulation("route53") as s:
        s.tenants.create("team-a", "shop", "CNAME")
        s.tenants.create("team-a", "shop", "TXT")
        s.time.wait(60)
        s.provider.refuse("shop", 200)
        s.tenants.create("team-a", "shop", "CNAME", series=2, twin="-b")
        s.tenants.delete("team-a/shop-cname")
        s.time.wait(15)
        s.tenants.abandon("team-a/shop-txt")
        s.time.wait(15)
        assert (s.waiting, s.claims) == (["team-a/shop-cname"], ["team-a/shop-cname-b"])


def test_a_strangers_value_that_replaces_the_last_of_ours_during_an_edit_is_drift() -> None:
    with Simulation("ids-only") as s:
        s.tenants.create("team-a", "shop", "A", size=3)
        s.time.wait(15)
        s.stranger.write_at_call("delete-one", "write", after=False)
        s.tenants.edit("team-a/shop-a", series=1, size=1, ttl=300)
        s.time.wait(0.1)
        s.stranger.write("add", "shop", "A", series=9)
        s.time.wait(1500)
        assert [record.value for record in s.world.zone.records.values()] == ["192.0.1.1"]


def test_a_late_call_for_a_retained_successor_leaves_its_record_although_the_old_one_once_had_that_content() -> None:
    with Simulation("route53") as s:
        s.tenants.create("team-a", "mail", "TXT", series=1)
        s.tenants.create("team-a", "mail", "TXT", series=2, twin="-b")
        s.tenants.edit("team-a/mail-txt", series=2)
        s.time.wait(15)
        s.machine.replace_leader("write", frozen_for=16)
        s.tenants.edit("team-a/mail-txt-b", series=1)
        s.tenants.delete("team-a/mail-txt")
        s.time.wait(0.1)
        s.tenants.abandon("team-a/mail-txt-b")
        s.time.wait(800)
        assert (s.claims, [record.value for record in s.world.zone.records.values()]) == ([], ["text-1-1"])


def test_a_retained_record_set_that_comes_back_does_not_own_the_record_of_its_late_call() -> None:
    with Simulation("route53") as s:
        s.tenants.join("team-a/www-cname-red", series=2, ttl=300, failover="Secondary")
        s.time.wait(5)
        s.provider.apply_late(90)
        s.tenants.create("team-a", "www", "CNAME")
        s.tenants.delete("team-a/www-cname-red")
        s.time.wait(15)
        s.tenants.retain("team-a/www-cname-red")
        s.time.wait(40)
        s.tenants.abandon("team-a/www-cname")
        s.time.wait(40)
        s.tenants.join("team-a/www-cname-green", series=2, ttl=300, failover="Secondary")
        s.time.wait(5)
        s.tenants.create("team-a", "www", "CNAME")
        s.tenants.delete("team-a/www-cname-green")
        s.time.wait(60)
        assert status(s, "team-a/www-cname").startswith("ProviderConflict")
        assert answers(s, "www", "CNAME") == ["host-1-1.example.net"]


def test_a_retained_record_set_that_comes_back_does_not_own_the_record_that_arrived_after_it_went() -> None:
    with Simulation("bridge") as s:
        s.tenants.create("team-a", "www", "AAAA")
        s.time.wait(60)
        s.provider.apply_late(20)
        s.tenants.replace("team-a/www-aaaa", "A", series=1, pause=0)
        s.tenants.retain(WWW)
        s.time.wait(0.3)
        s.tenants.delete(WWW)
        s.time.wait(40)
        s.tenants.create("team-a", "www", "A")
        s.time.wait(5)
        assert status(s, WWW).startswith("ProviderConflict")
        assert answers(s, "www", "A") == ["192.0.1.1"]


def test_the_change_of_a_retained_record_proves_nothing_for_another_dns_name() -> None:
    with Simulation("route53") as s:
        publish(s, "shop", "mail", "a", "b", "c")
        publish(s, "www")
        for name in ("api", "www"):
            s.stranger.write("put", name, "A")
        s.provider.propagate_in(90)
        s.owner.ask_for_comparison()
        s.time.wait(0.32)
        s.tenants.recreate(WWW, "api", retain=True)
        s.tenants.edit(WWW, series=2)
        s.time.wait(200)
        assert (answers(s), answers(s, "api")) == (["192.0.1.1"], ["192.0.9.1"])


@pytest.mark.parametrize("applied", [False, True])
def test_the_id_of_a_change_outlasts_a_failed_write_of_the_ledger(*, applied: bool) -> None:
    with Simulation("route53") as s:
        publish(s, "www")
        s.provider.propagate_in(90)
        s.machine.fail_write("engine", applied=applied, skip=1)
        s.tenants.edit(WWW, series=2)
        s.time.wait(60)
        assert (answers(s), status(s).partition(":")[0]) == (["192.0.2.1"], "ProviderChangePending")


def test_a_reconcile_request_finds_an_edit_without_a_new_serial() -> None:
    with Simulation("rfc2136") as s:
        publish(s, "www")
        s.stranger.write("put", "www", "A", new_version=False)
        s.time.wait(90)
        s.owner.ask_for_comparison()
        s.time.wait(200)
        assert answers(s) == ["192.0.1.1"]


def test_a_repair_that_outlives_its_retained_record_set_is_not_the_successors_write() -> None:
    with Simulation("cloudflare") as s:
        s.tenants.create("team-a", "mail", "CNAME", series=1, size=2, twin="")
        s.tenants.replace("team-a/mail-cname", "CNAME", series=1, pause=0.02)
        s.time.wait(5)
        s.tenants.retain("team-a/mail-cname-b", policy="Retain")
        s.owner.pause()
        s.time.wait(40)
        s.machine.kill("core", down_for=700)
        s.stranger.write("put", "mail", "CNAME", series=9, new_version=False)
        s.tenants.replace("team-a/mail-cname-b", "CNAME", series=1, pause=0.02)
        s.tenants.create("team-a", "mail", "TXT", series=1, size=2, twin="")
        s.owner.resume()
        s.time.wait(710)
        assert answers(s, "mail", "CNAME") == ["host-1-1.example.net"]
        assert "team-a/mail-cname-b" not in s.claims


def test_a_deletion_goes_on_while_its_deleted_successor_waits_for_the_permission_to_retain() -> None:
    with Simulation("ids-only") as s:
        s.tenants.create("team-a", "shop", "CNAME")
        s.tenants.replace("team-a/shop-cname", "DS", series=2, pause=15)
        s.time.wait(1)
        s.owner.allow_retain(allowed=False)
        s.tenants.abandon("team-a/shop-ds")
        s.time.wait(60)
        assert (s.claims, answers(s, "shop", "CNAME")) == (["team-a/shop-ds"], [])
