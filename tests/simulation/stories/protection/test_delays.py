"""Stories about records that outlive their RecordSets in a protected Zone."""

import pytest

from core_controller.zoneunit.indexes import delay_watches
from core_controller.zoneunit.plan.ownership import new_claims
from tests.simulation.actors.contents import key
from tests.simulation.helpers import WWW, answers, publish, status
from tests.simulation.simulation import Simulation
from tests.simulation.stories.protection.zones import BLUE, GREEN, NEW, OLD, delete_www, protected
from tests.simulation.world.records import at


def delegations(s: Simulation) -> list[str]:
    return [
        each.value for each in s.world.zone.records.values() if each.key.type == "NS" and each.key != key("@", "NS")
    ]


def refusal(s: Simulation, claim: str) -> str:
    return str(s.world.judge.objects.claims[tuple(claim.split("/"))].condition("Accepted")["message"])


def test_a_record_goes_when_it_is_due_and_no_sooner_without_protection() -> None:
    with protected() as s:
        delete_www(s)
        s.owner.unprotect()
        s.machine.kill("core")
        s.time.wait(285)
        assert answers(s) == OLD
        s.time.wait(10)
        assert (answers(s), s.waiting) == ([], [])


@pytest.mark.parametrize("twin", ["", "-b"])
def test_a_record_set_that_returns_gets_its_record_and_repairs_it_again(twin: str) -> None:
    with protected("route53") as s:
        delete_www(s)
        s.tenants.create("team-a", "www", "A", twin=twin)
        s.time.wait(5)
        assert status(s, WWW + twin).startswith("Programmed")
        s.stranger.write("put", "www", "A")
        s.time.wait(800)
        assert answers(s) == OLD


@pytest.mark.parametrize("twin", ["", "-b"])
def test_a_record_set_that_returns_leaves_a_replacement_alone(twin: str) -> None:
    with protected() as s:
        delete_www(s)
        s.stranger.write("put", "www", "A")
        s.tenants.create("team-a", "www", "A", twin=twin)
        s.time.wait(10)
        assert status(s, WWW + twin).startswith("ProviderConflict")


def test_a_waiting_record_that_a_stranger_has_edited_is_not_deleted() -> None:
    with protected("cloudflare") as s:
        delete_www(s)
        s.stranger.edit_ttl("www", "A", 77)
        s.time.wait(400)
        assert (answers(s), s.waiting) == (OLD, [])


def test_the_published_content_is_deleted_although_the_last_edit_was_never_sent() -> None:
    with protected() as s:
        publish(s, "www")
        s.machine.kill("engine", down_for=30)
        s.tenants.edit(WWW, series=2)
        s.time.wait(5)
        s.tenants.delete(WWW)
        s.time.wait(200)
        assert answers(s) == OLD
        s.time.wait(110)
        assert answers(s) == []


def test_a_waiting_record_keeps_its_mark_when_its_object_name_is_used_again() -> None:
    with protected("cloudflare") as s:
        publish(s, "www")
        s.machine.kill("engine", down_for=30)
        s.machine.kill_at("core", after=True, skip=4)
        s.tenants.recreate(WWW, "api")
        s.time.wait(100)
        assert (answers(s), answers(s, "api")) == (OLD, OLD)
        s.time.wait(220)
        assert (answers(s), answers(s, "api")) == ([], OLD)


def test_the_delay_starts_again_when_a_blocked_successor_goes() -> None:
    with protected("route53") as s:
        delete_www(s)
        s.stranger.write("put", "www", "TXT")
        s.tenants.create("team-a", "www", "CNAME")
        s.time.wait(900)
        s.tenants.delete("team-a/www-cname")
        s.time.wait(280)
        assert (answers(s), s.waiting) == (OLD, [WWW])
        s.time.wait(100)
        assert answers(s) == []


def test_another_namespace_is_told_when_and_takes_over_then() -> None:
    with protected() as s:
        delete_www(s)
        s.tenants.create("team-b", "www", "A", series=2)
        s.time.wait(280)
        assert answers(s) == OLD
        assert "stays until 20" in refusal(s, "team-b/www-a")
        s.time.wait(20)
        assert answers(s) == NEW


def test_nothing_is_due_while_the_cache_lacks_a_record_set() -> None:
    with protected() as s:
        delete_www(s)
        s.time.wait(200)
        s.machine.delay_watch("core", "RecordSet", 150)
        s.tenants.create("team-a", "www", "A", twin="-b")
        s.time.wait(120)
        assert answers(s) == OLD


def test_a_record_set_that_returns_too_late_gets_a_new_record() -> None:
    with protected("route53") as s:
        delete_www(s)
        s.provider.apply_late(10)
        s.time.wait(294)
        s.tenants.create("team-a", "www", "A")
        s.time.wait(300)
        assert answers(s) == OLD


def test_a_request_to_end_the_wait_does_not_cover_a_later_deletion() -> None:
    with protected() as s:
        delete_www(s)
        s.owner.end_wait()
        s.time.wait(5)
        assert answers(s) == []
        delete_www(s)


def test_a_member_that_returns_does_not_replace_the_rest_of_its_group() -> None:
    with protected("route53") as s:
        s.tenants.join(BLUE, weight=1)
        s.tenants.join(GREEN, weight=1)
        s.time.wait(90)
        s.tenants.delete(BLUE, GREEN)
        s.time.wait(10)
        s.tenants.join(f"{BLUE}-b", weight=1)
        s.time.wait(100)
        assert at(s.world.zone.records, key("www", "A", "green"))
        s.tenants.join(f"{WWW}-red", weight=1)
        s.time.wait(100)
        assert s.waiting == []


def test_a_waiting_delegation_is_withdrawn_before_its_zone_is_deleted() -> None:
    with Simulation("route53", protected=True, deletes_zones=True) as s:
        s.child.create()
        s.child.delegate()
        s.time.wait(200)
        s.child.undelegate()
        s.time.wait(10)
        assert delegations(s)
        s.child.delete()
        s.time.wait(120)
        assert not delegations(s)


def test_a_namespace_at_the_limit_gets_its_records_back_but_no_new_names(monkeypatch: pytest.MonkeyPatch) -> None:
    for module in (delay_watches, new_claims):
        monkeypatch.setattr(module, "MAX_WAITING", 1)
    with protected() as s:
        delete_www(s)
        s.tenants.create("team-a", "api", "A")
        s.tenants.create("team-b", "mail", "A")
        s.time.wait(10)
        assert (answers(s, "api"), answers(s, "mail")) == ([], OLD)
        s.tenants.create("team-a", "www", "A")
        s.time.wait(10)
        assert answers(s, "api") == OLD


def test_another_namespace_gets_no_record_before_the_guard_has_stored_its_hold() -> None:
    with Simulation("rfc2136", protected=True) as s:
        publish(s, "api", "mail")
        publish(s, "www")
        s.machine.kill("engine", down_for=400)
        s.tenants.delete(*s.claims)
        s.tenants.create("team-b", "www", "A", series=2)
        s.machine.kill_at("engine", after=True, down_for=30)
        s.time.wait(600)
        assert answers(s) == OLD
        s.tenants.create("team-a", "www", "A")
        s.tenants.create("team-a", "api", "A")
        s.time.wait(10)
        assert s.waiting == ["team-a/mail-a"]


def test_a_record_set_that_returns_with_other_content_does_not_overwrite_a_replacement() -> None:
    with protected("route53") as s:
        delete_www(s)
        s.stranger.write("put", "www", "A")
        s.tenants.create("team-a", "www", "A", series=2)
        s.time.wait(100)
        assert status(s).startswith("ProviderConflict")


def test_a_record_set_that_returns_does_not_show_a_late_result_for_the_kept_record() -> None:
    with protected("route53") as s:
        delete_www(s)
        s.machine.kill("engine", down_for=30)
        s.owner.keep()
        s.time.wait(10)
        s.machine.kill("core", down_for=60)
        s.tenants.create("team-a", "www", "A", series=2)
        s.time.wait(200)
        assert answers(s) == NEW
        assert status(s).startswith("Programmed")


def test_a_record_set_that_returns_needs_no_permission_for_its_finished_takeover() -> None:
    with protected() as s:
        s.owner.allow_adoption(allowed=True)
        s.tenants.take_over(WWW)
        s.time.wait(10)
        s.owner.allow_adoption(allowed=False)
        s.tenants.delete(WWW)
        s.time.wait(10)
        s.tenants.take_over(WWW)
        s.time.wait(10)
        assert status(s).startswith("Programmed")


def test_another_namespace_waits_for_all_addresses_of_a_name_but_not_for_other_types() -> None:
    with protected() as s:
        for type_ in ("A", "AAAA", "TXT"):
            s.tenants.create("team-a", "www", type_)
        for type_ in ("a", "aaaa", "txt"):
            s.time.wait(50)
            s.tenants.delete(f"team-a/www-{type_}")
        s.tenants.create("team-b", "www", "A", series=2)
        s.time.wait(240)
        assert answers(s) == OLD
        s.time.wait(20)
        assert (answers(s), s.waiting) == (NEW, ["team-a/www-txt"])


def test_a_held_record_is_not_due_for_another_namespace_until_it_is_confirmed() -> None:
    with Simulation("rfc2136", protected=True) as s:
        publish(s, "www", "api", "mail")
        s.tenants.delete(*s.claims)
        s.time.wait(10)
        s.tenants.create("team-b", "www", "A", series=2)
        s.time.wait(500)
        assert answers(s) == OLD
        s.owner.confirm()
        s.time.wait(10)
        assert answers(s) == NEW


def block_a_successor_of_another_namespace(s: Simulation) -> None:
    publish(s, "www")
    s.stranger.write("put", "www", "TXT")
    s.tenants.create("team-b", "www", "CNAME")
    s.time.wait(10)


def test_a_blocked_successor_of_another_namespace_does_not_stop_an_immediate_deletion() -> None:
    with protected() as s:
        block_a_successor_of_another_namespace(s)
        s.tenants.delete_at_once(WWW)
        s.time.wait(60)
        assert answers(s) == []


def test_a_blocked_successor_of_another_namespace_keeps_a_record_only_for_its_delay() -> None:
    with protected() as s:
        block_a_successor_of_another_namespace(s)
        s.tenants.delete(WWW)
        s.time.wait(290)
        assert answers(s) == OLD
        s.time.wait(60)
        assert answers(s) == []


@pytest.mark.parametrize("deletes_zones", [False, True])
@pytest.mark.parametrize("lag", [0, 60])
def test_record_sets_come_back_under_other_names_while_the_ledger_is_deleted(lag: int, *, deletes_zones: bool) -> None:
    with Simulation("route53", protected=True, deletes_zones=deletes_zones) as s:
        publish(s, "www", "api", "mail")
        claims, records = s.claims, dict(s.world.zone.records)
        s.owner.delete_zone(with_ledger=True)
        s.tenants.delete(*claims)
        s.time.wait(100)
        s.machine.delay_watch("engine", "RecordSet", lag)
        for claim in claims:
            s.tenants.apply_again(claim, to=f"{claim}-b")
        s.time.wait(100)
        assert (s.waiting, s.world.zone.records) == ([], records)
        assert all(status(s, f"{claim}-b").startswith("Programmed") for claim in claims)


@pytest.mark.parametrize("type_", ["A", "AAAA"])
def test_another_namespace_is_told_no_time_during_a_hold(type_: str) -> None:
    with Simulation("rfc2136", protected=True) as s:
        publish(s, "www", "api", "mail")
        s.tenants.create("team-b", "www", type_)
        for deleted, until in (([WWW], "20"), (["team-a/api-a", "team-a/mail-a"], "the Zone's owner confirms")):
            s.tenants.delete(*deleted)
            s.time.wait(20)
            assert f"stays until {until}" in refusal(s, f"team-b/www-{type_.lower()}")


def test_one_confirmation_empties_a_zone_in_which_a_record_waited_already() -> None:
    with Simulation("route53", protected=True, deletes_zones=True) as s:
        publish(s, "www", "api", "mail")
        for deleted in ([WWW], ["team-a/api-a", "team-a/mail-a"]):
            s.tenants.delete(*deleted)
            s.time.wait(10)
        s.owner.end_wait()  # `kubectl dns confirm` sets both annotations
        s.owner.confirm()
        s.time.wait(90)
        assert not {"waitingDeletions", "heldDeletions"} & s.world.judge.objects.zone["status"].keys()
        s.owner.delete_zone()
        s.time.wait(120)
        assert not s.world.zone.id


@pytest.mark.parametrize("asks_first", [True, False])
def test_a_deleted_delegation_goes_to_the_team_that_waits_for_it(asks_first: bool) -> None:
    with Simulation("route53", protected=True) as s:
        s.tenants.create("team-b", "lab", "NS", series=3)
        s.time.wait(60)
        if asks_first:
            s.tenants.create("team-a", "lab", "NS", series=4)
        s.tenants.delete("team-b/lab-ns")
        s.time.wait(10)
        s.tenants.create("team-a", "lab", "NS", series=4)
        s.time.wait(420)
        assert answers(s, "lab", "NS") == ["ns-4-1.example.net"]


@pytest.mark.parametrize("obstacle", ["an unmanaged name", "the provider"])
def test_another_team_that_waits_for_a_person_extends_no_delay(obstacle: str) -> None:
    with Simulation("route53", protected=True) as s:
        s.owner.allow(".+")
        publish(s, "shop")
        if obstacle == "the provider":
            s.provider.refuse("shop", 600)
        else:
            s.stranger.point("www", "CNAME", "shop")
            s.owner.ask_for_comparison()
        s.tenants.create("team-b", "shop", "A", series=2)
        s.time.wait(60)
        s.tenants.delete("team-a/shop-a")
        s.time.wait(290)
        assert answers(s, "shop") == ["192.0.1.1"]
        s.time.wait(90)
        assert (answers(s, "shop"), s.waiting) == ([], [])
