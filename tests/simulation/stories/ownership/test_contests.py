"""A record stays for another namespace's RecordSet that could enter, unless a promise of a higher rank forbids that."""

import asyncio
from contextlib import closing
from unittest.mock import patch

import pytest

from core_controller.zoneunit.plan.placement import ItemPlacement
from tests.simulation.actors.contents import key
from tests.simulation.helpers import WWW, answers, publish, status
from tests.simulation.simulation import Simulation
from tests.simulation.world.records import MISSING_CHECK

OLD, NEW = ["192.0.1.1"], ["192.0.2.1"]


def test_a_record_stays_for_another_namespace_while_the_class_names_another_account() -> None:
    with Simulation("rfc2136") as s:
        s.tenants.create("team-a", "www", "A")
        s.tenants.create("team-b", "www", "A", series=2)
        s.time.wait(5)
        s.admin.point_at_other_account(5)
        s.tenants.delete(WWW)
        s.time.wait(400)
        assert answers(s) == NEW


def test_a_name_keeps_an_answer_when_another_namespace_asks_for_both_an_aaaa_and_a_cname() -> None:
    with Simulation("rfc2136", protected=True) as s:
        s.tenants.create("team-a", "www", "A")
        s.tenants.create("team-b", "www", "AAAA")
        s.tenants.create("team-b", "www", "CNAME")
        s.time.wait(40)
        s.tenants.delete(WWW)
        s.time.wait(400)
        assert (answers(s), answers(s, type_="AAAA")) == ([], ["2001:db8::1:1"])


def test_a_record_goes_back_without_a_gap_if_its_new_owner_leaves_before_reads_show_the_hand_over() -> None:
    with Simulation("cloudflare", protected=True) as s:
        s.owner.protect("1m")
        publish(s, "api", "www")
        s.tenants.create("team-b", "www", "A", series=2)
        s.tenants.delete(WWW)
        s.provider.lag(200)
        s.time.wait(62)
        s.tenants.apply_again(WWW)
        s.time.wait(1)
        s.tenants.recreate("team-b/www-a", "shop")
        s.time.wait(400)
        assert answers(s) == OLD


def test_a_record_stays_for_a_record_set_whose_object_name_is_still_in_the_ledger() -> None:
    with Simulation("rfc2136", protected=True) as s:
        publish(s, "www", "api")
        s.tenants.delete(WWW)
        s.time.wait(100)
        s.provider.lose_call("write")
        s.tenants.create("team-b", "shop", "A")
        s.time.wait(5)
        s.tenants.recreate("team-b/shop-a", "www")
        s.time.wait(300)
        assert answers(s) == OLD


def test_an_own_txt_replaces_a_cname_at_once_and_another_namespaces_address_follows() -> None:
    with Simulation("route53", protected=True) as s:
        s.tenants.create("team-b", "www", "CNAME")
        s.time.wait(60)
        publish(s, "www")
        s.tenants.replace("team-b/www-cname", "TXT")
        s.time.wait(5)
        assert answers(s, type_="TXT") == ["text-2-1"]
        s.time.wait(400)
        assert answers(s) == OLD


def test_an_own_address_replaces_a_cname_and_another_namespaces_txt_follows() -> None:
    with Simulation("rfc2136", protected=True) as s:
        s.tenants.create("dns", "api", "CNAME")
        s.tenants.create("dns", "shop", "A")
        s.tenants.create("team-a", "api", "TXT")
        s.time.wait(90)
        s.tenants.recreate("dns/shop-a", "api")
        s.tenants.delete("dns/api-cname")
        s.time.wait(400)
        assert (answers(s, "api"), answers(s, "api", "TXT")) == (OLD, ["text-1-1"])


def test_an_immediate_aaaa_goes_although_its_waiting_a_keeps_another_namespace_out() -> None:
    with Simulation("route53", protected=True) as s:
        s.tenants.create("team-a", "www", "A")
        s.tenants.create("team-a", "www", "AAAA")
        s.time.wait(5)
        s.tenants.create("team-b", "www", "AAAA", series=3)
        s.tenants.delete(WWW)
        s.tenants.delete_at_once("team-a/www-aaaa")
        s.time.wait(60)
        assert (answers(s), answers(s, type_="AAAA")) == (OLD, [])


def test_the_second_namespace_gets_the_name_if_the_provider_refuses_the_first() -> None:
    with Simulation("rfc2136") as s:
        s.tenants.create("dns", "www", "CNAME")
        s.time.wait(5)
        s.tenants.create("team-b", "www", "DS")
        s.time.wait(5)
        publish(s, "www")
        s.tenants.delete("dns/www-cname")
        s.time.wait(10)
        assert answers(s) == OLD


def test_an_immediate_deletion_does_not_wait_for_the_delay_of_another_record() -> None:
    with Simulation("rfc2136", protected=True) as s:
        s.tenants.create("team-a", "www", "TXT")
        publish(s, "www")
        s.tenants.delete("team-a/www-txt")
        s.tenants.delete_at_once(WWW)
        s.tenants.create("team-b", "www", "CNAME")
        s.time.wait(30)
        assert answers(s) == []


def test_a_new_type_beside_a_waiting_record_is_refused_in_a_deleted_ledger() -> None:
    with Simulation("route53", protected=True) as s:
        publish(s, "www", "api")
        s.owner.delete_zone(with_ledger=True)
        s.time.wait(15)
        s.tenants.replace(WWW, "AAAA")
        s.time.wait(60)
        assert s.world.judge.objects.claims["team-a", "www-aaaa"].condition("Accepted")["reason"] == "ZoneNotAccepted"


def test_a_record_stays_if_it_is_kept_just_as_its_record_set_is_released_for_a_refused_successor() -> None:
    with Simulation("rfc2136") as s:
        s.tenants.create("team-b", "www", "TXT")
        s.tenants.create("team-a", "www", "A")
        s.time.wait(40)
        s.tenants.delete(WWW)
        s.tenants.create("team-a", "www", "CNAME")
        s.time.wait(0.03)
        s.owner.keep()
        s.time.wait(30)
        s.tenants.delete("team-a/www-cname")
        s.time.wait(400)
        assert answers(s) == OLD


@pytest.mark.parametrize("seconds", [0.01, 0.02, 0.03])
def test_a_protected_record_stays_if_it_is_kept_just_as_its_record_set_is_released(seconds: float) -> None:
    with Simulation("route53", protected=True) as s:
        publish(s, "www")
        s.tenants.delete(WWW)
        s.time.wait(seconds)
        s.owner.keep()
        s.time.wait(400)
        assert answers(s) == OLD


@pytest.mark.parametrize(("protected", "stays_for"), [(False, 10), (True, 900)])
def test_a_record_set_that_never_enters_keeps_no_record_for_good(stays_for: int, *, protected: bool) -> None:
    """The judge knows no record set that is too large for the ledger, so it is not asked."""
    s = Simulation("route53", protected=protected)
    with closing(s.time):
        publish(s, "www")
        s.tenants.create("team-b", "www", "A", series=2)
        with patch.object(ItemPlacement, "can_hold", return_value=False):
            s.tenants.delete(WWW)
            for seconds, expected in ((stays_for - 5, OLD), (15, [])):
                s.world.clock.loop.run_until_complete(asyncio.sleep(seconds))
                assert answers(s) == expected


@pytest.mark.parametrize("neighbours", [(), ("api",), ("api", "mail")])
def test_another_namespaces_member_never_answers_beside_the_old_group(neighbours: tuple[str, ...]) -> None:
    with Simulation("route53") as s:
        s.tenants.join("team-a/www-a-green", weight=1)
        s.tenants.join("team-b/www-a-blue", series=2, weight=1)
        publish(s, *neighbours)
        s.tenants.delete("team-a/www-a-green")
        s.time.wait(60)
        assert status(s, "team-b/www-a-blue").startswith("Programmed")


def test_a_record_that_a_stranger_has_edited_is_left_to_them_and_not_handed_over() -> None:
    with Simulation("cloudflare") as s:
        publish(s, "www", size=2)
        s.tenants.create("team-b", "www", "A", series=2)
        s.stranger.write("edit", "www", "A")
        s.tenants.delete(WWW)
        s.time.wait(60)
        assert (sorted(answers(s)), s.claims) == (["192.0.1.2", "192.0.9.1"], ["team-b/www-a"])


def test_a_record_set_that_has_just_returned_says_that_its_next_deletion_is_held() -> None:
    with Simulation("route53", protected=True, most_deletions=1) as s:
        publish(s, "www", "api")
        s.tenants.delete(WWW)
        s.time.wait(15)
        s.owner.unprotect()
        s.machine.kill("engine", down_for=30)
        s.tenants.apply_again(WWW)
        s.time.wait(15)
        s.tenants.delete(WWW, "team-a/api-a")
        s.time.wait(60)
        assert "Deletion held" in status(s)


def test_a_record_set_that_has_lost_its_own_name_holds_up_no_other_deletion() -> None:
    with Simulation("route53") as s:
        publish(s, "www")
        s.tenants.create("team-a", "www", "TXT")
        s.tenants.join("team-a/www-a-blue", weight=1, healthCheckID=MISSING_CHECK)
        s.tenants.delete(WWW)
        s.time.wait(90)
        s.tenants.apply_again(WWW)
        s.tenants.delete("team-a/www-txt")
        s.time.wait(90)
        assert (answers(s), answers(s, type_="TXT")) == (OLD, [])


@pytest.mark.parametrize("provider", ["route53", "rfc2136"])
@pytest.mark.parametrize("deletion", ["delete", "delete_at_once"])
def test_a_name_keeps_an_address_if_another_namespace_has_only_the_other_family(provider: str, deletion: str) -> None:
    with Simulation(provider, protected=True) as s:
        publish(s, "www")
        s.tenants.create("team-b", "www", "AAAA")
        getattr(s.tenants, deletion)(WWW)
        s.time.wait(400)
        written_at = s.world.judge.ownership.written_at
        assert answers(s) == []
        assert written_at[key("www", "AAAA")][0] <= written_at[key("www", "A")][-1]


def test_a_deleted_successor_whose_call_was_lost_does_not_delay_another_namespace() -> None:
    with Simulation("route53", protected=True) as s:
        s.tenants.create("team-a", "www", "A")
        s.time.wait(30)
        s.provider.lose_call("write")
        s.tenants.delete("team-a/www-a")
        s.tenants.create("team-b", "www", "A", series=2)
        s.time.wait(30)
        s.tenants.create("team-a", "www", "CNAME")
        s.time.wait(15)
        s.tenants.delete("team-a/www-cname")
        s.time.wait(330)
        assert [record.value for record in s.world.zone.records.values()] == ["192.0.2.1"]


@pytest.mark.parametrize("pause", [0.02, 0.06])
def test_a_move_completes_although_the_owner_keeps_its_record_meanwhile(pause: float) -> None:
    with Simulation("google", protected=True) as s:
        s.tenants.create("team-a", "www", "A")
        s.time.wait(60)
        s.tenants.hand_over("team-a/www-a", "team-b")
        s.time.wait(pause)
        s.owner.keep()
        s.time.wait(60)
        assert s.world.judge.objects.claims["team-b", "www-a"].was_programmed


@pytest.mark.sample(1)
@pytest.mark.parametrize("protected", [False, True])
@pytest.mark.parametrize("refuser", ["core", "provider"])
def test_a_record_stays_for_a_refused_successor_that_goes_with_its_crd(refuser: str, protected: bool) -> None:
    with Simulation("google", protected=protected) as s:
        s.tenants.create("team-a", "www", "A")
        s.time.wait(60)
        s.tenants.create("team-b", "www", "TXT") if refuser == "core" else s.provider.refuse("www", 2000)
        s.time.wait(60)
        s.tenants.replace("team-a/www-a", "CNAME")
        s.time.wait(60)
        s.admin.reinstall_crd("RecordSet", 900)
        assert "192.0.1.1" in [record.value for record in s.world.zone.records.values()]
        s.tenants.delete("team-a/www-cname")
        s.time.wait(400)
        assert "192.0.1.1" not in [record.value for record in s.world.zone.records.values()]


@pytest.mark.parametrize("deletion", ["delete", "delete_at_once"])
def test_a_deletion_whose_call_was_lost_is_not_repeated_if_another_namespace_has_come(deletion: str) -> None:
    with Simulation("cloudflare", protected=True) as s:
        publish(s, "www")
        s.provider.lose_call("write")
        getattr(s.tenants, deletion)(WWW)
        s.time.wait(2)
        s.owner.end_wait()
        s.time.wait(5)
        s.tenants.create("team-b", "www", "A", series=2)
        s.time.wait(120)
        assert answers(s) == NEW
        assert all(content for _, content in s.world.judge.ownership.history[key("www", "A")])


def test_a_record_that_had_to_go_is_not_put_back_for_the_refused_successor() -> None:
    with Simulation("ids-only", protected=True) as s:
        publish(s, "www")
        s.provider.refuse("www", 100)
        s.tenants.create("team-b", "www", "A", series=2)
        s.tenants.delete_at_once(WWW)
        s.time.wait(250)
        assert answers(s) != OLD


def test_a_cname_stays_for_an_address_whose_object_name_is_still_in_use() -> None:
    with Simulation("google", protected=True) as s:
        s.tenants.create("team-a", "www", "CNAME")
        publish(s, "api")
        s.provider.lose_call("write")
        s.tenants.edit("team-a/api-a", series=2)
        s.time.wait(1)
        s.tenants.recreate("team-a/api-a", "www")
        s.tenants.replace("team-a/www-cname", "AAAA")
        s.time.wait(700)  # the lost edit is not repeated, so it may arrive for ten minutes
        assert answers(s) == NEW


@pytest.mark.parametrize("protected", [False, True])
@pytest.mark.parametrize("arrives", [False, True])
def test_a_name_without_a_delay_goes_on_soon_after_an_unanswered_creation(protected: bool, arrives: bool) -> None:
    with Simulation("route53", protected=protected) as s:
        s.time.wait(30)
        if arrives:
            s.provider.apply_late(20)
        else:
            s.provider.lose_call("write")
        s.tenants.create("team-a", "www", "A")
        s.time.wait(3)
        s.tenants.create("team-b", "www", "A", series=2)
        s.tenants.delete_at_once("team-a/www-a")
        s.time.wait(120 if arrives else 60)  # a change that arrives must propagate first
        assert answers(s) == ["192.0.2.1"]
