"""Stories that once broke a promise. The judge checks each; the assertions add what a user sees."""

import pytest

from tests.simulation.actors.contents import key
from tests.simulation.simulation import Simulation
from tests.simulation.world.providers import PROVIDERS
from tests.simulation.world.records import at

WWW = "team-a/www-a"
everywhere = pytest.mark.parametrize("provider", PROVIDERS)
with_ids = pytest.mark.parametrize("provider", ["cloudflare", "ids-only"])


def answers(s: Simulation, name: str = "www", type_: str = "A") -> list[str]:
    return [record.value for record in at(s.world.zone.records, key(name, type_))]


def status(s: Simulation, claim: str = WWW) -> str:
    said = s.world.judge.objects.claims[tuple(claim.split("/"))].condition("Programmed")
    return f"{said['reason']}: {said['message']}"


def publish(s: Simulation, *names: str, size: int = 1) -> None:
    for name in names:
        s.tenants.create("team-a", name, "A", size=size)
    s.time.wait(90)


@everywhere
def test_a_hold_outlasts_time_a_restart_and_the_rescue_of_most_records(provider: str) -> None:
    with Simulation(provider) as s:
        publish(s, "www", "api", "mail")
        s.tenants.delete(*s.claims)
        s.time.wait(800)
        s.machine.kill("engine")
        s.tenants.retain("team-a/api-a")
        s.tenants.retain("team-a/mail-a")
        s.time.wait(800)
        assert (s.claims, answers(s)) == ([WWW], ["192.0.1.1"])
        s.owner.confirm()
        s.time.wait(90)
        assert (s.claims, answers(s), answers(s, "api")) == ([], [], ["192.0.1.1"])


@with_ids
def test_a_held_deletion_stays_held_when_a_stranger_adds_a_record(provider: str) -> None:
    with Simulation(provider) as s:
        publish(s, "www", "api", "mail")
        s.tenants.delete(*s.claims)
        s.time.wait(10)
        s.stranger.write("add", "www", "A")
        s.time.wait(800)
        assert answers(s) == ["192.0.1.1", "192.0.9.1"]


@everywhere
def test_no_record_of_a_deleted_namespace_goes_before_the_guard_acts(provider: str) -> None:
    with Simulation(provider) as s:
        publish(s, "www", "api", "mail")
        s.tenants.delete_namespace("team-a", pace=20)
        s.time.wait(120)
        assert [answers(s, name) for name in ("www", "api", "mail")] == [["192.0.1.1"]] * 3
        assert s.world.judge.objects.zone["status"]["heldDeletions"]["count"] == 3


@everywhere
def test_kept_records_stay_and_are_adopted_again_and_can_then_be_deleted(provider: str) -> None:
    with Simulation(provider) as s:
        s.owner.allow_retain(allowed=False)
        publish(s, "www", "api", "mail")
        published = dict(s.world.zone.records)
        s.tenants.delete(*s.claims)
        s.time.wait(30)
        s.owner.keep()
        s.time.wait(10)
        assert (s.claims, s.world.zone.records) == ([], published)
        assert "heldDeletions" not in s.world.judge.objects.zone["status"]
        s.tenants.adopt("team-a", "www", "A", twin="")
        s.time.wait(30)
        assert (status(s, WWW).startswith("Programmed"), s.world.zone.records) == (True, published)
        s.tenants.delete(WWW)
        s.time.wait(120)
        assert (s.claims, answers(s)) == ([], [])


def test_a_deletion_after_the_owner_kept_the_held_records_is_not_kept() -> None:
    with Simulation("route53") as s:
        publish(s, "www", "api", "mail", "shop")
        s.tenants.delete("team-a/api-a", "team-a/mail-a", "team-a/shop-a")
        s.time.wait(30)
        s.owner.keep()
        s.tenants.delete(WWW)
        s.time.wait(30)
        s.owner.confirm()
        s.time.wait(120)
        assert (s.claims, answers(s), len(s.world.zone.records)) == ([], [], 3)


@everywhere
def test_held_records_are_kept_while_their_zone_and_its_ledger_are_deleted_too(provider: str) -> None:
    with Simulation(provider) as s:
        publish(s, "www", "api", "mail")
        published = dict(s.world.zone.records)
        s.owner.delete_zone(with_ledger=True)
        s.tenants.delete_namespace("team-a", pace=0.1)
        s.time.wait(30)
        assert s.world.judge.objects.zone["status"]["heldDeletions"]["count"] == 3
        s.owner.keep()
        s.time.wait(30)
        assert (s.claims, s.world.judge.objects.zone, s.world.zone.records) == ([], {}, published)


@everywhere
def test_what_a_stranger_creates_after_our_unanswered_deletion_stays(provider: str) -> None:
    with Simulation(provider) as s:
        publish(s, "www")
        s.machine.kill_at("write", after=True)
        s.tenants.delete(WWW)
        s.time.wait(5)
        s.stranger.write("put", "www", "A")
        s.time.wait(120)
        assert (s.claims, answers(s)) == ([], ["192.0.9.1"])


@everywhere
@pytest.mark.parametrize("obstacle", ["a stranger's record", "another RecordSet", "a refusal"])
def test_a_record_stays_while_its_successor_cannot_be_created(provider: str, obstacle: str) -> None:
    with Simulation(provider) as s:
        if obstacle == "another RecordSet":
            s.tenants.create("team-b", "www", "AAAA")
        publish(s, "www")
        if obstacle == "a stranger's record":
            s.stranger.write("put", "www", "AAAA")
        if obstacle == "a refusal":
            s.provider.refuse("www", 200)
        s.owner.ask_for_comparison()
        s.time.wait(5)
        s.tenants.replace(WWW, "CNAME")
        s.time.wait(20)
        if obstacle != "a refusal" or s.world.provider.dialect.traits.atomic:
            assert answers(s) == ["192.0.1.1"]
            assert status(s).startswith("ProviderChangeDeferred: The record stays until RecordSet team-a/www-cname")
        s.time.wait(200)
        s.stranger.write("delete", "www", "AAAA")
        s.tenants.delete("team-b/www-aaaa")
        s.owner.ask_for_comparison()
        s.time.wait(120)
        assert (s.claims, answers(s, type_="CNAME")) == (["team-a/www-cname"], ["host-2-1.example.net"])


@pytest.mark.parametrize("obstacle", ["a stranger's record", "another RecordSet"])
@pytest.mark.parametrize("cause", ["the Zone refuses it", "it is deleted", "the Zone is deleted", "the namespace goes"])
def test_nothing_waits_for_a_successor_that_does_not_count(obstacle: str, cause: str) -> None:
    with Simulation("rfc2136") as s:
        if obstacle == "another RecordSet":
            s.tenants.create("dns", "www", "AAAA")
        else:
            s.stranger.write("put", "www", "AAAA")
        publish(s, "www")
        s.tenants.replace(WWW, "CNAME")
        s.time.wait(20)
        assert answers(s)
        {
            "the Zone refuses it": lambda: s.owner.allow("mail"),
            "it is deleted": lambda: s.tenants.delete("team-a/www-cname"),
            "the Zone is deleted": s.owner.delete_zone,
            "the namespace goes": lambda: s.tenants.delete_namespace("team-a"),
        }[cause]()
        s.time.wait(20)
        assert (WWW in s.claims, answers(s)) == (False, [])


def test_a_successor_in_a_slice_that_the_engine_has_not_seen_leaves_no_gap() -> None:
    with Simulation("rfc2136") as s:
        publish(s, "www", "api")
        s.machine.delay_watch("engine", "ZoneUnitSlice", 100)
        s.tenants.replace(WWW, "CNAME")
        s.time.wait(5)
        assert answers(s, type_="CNAME")


@pytest.mark.parametrize("wait", [5, 800], ids=["on request", "at the periodic comparison"])
def test_an_edit_that_leaves_the_version_as_it_was_is_found(wait: float) -> None:
    with Simulation("rfc2136") as s:
        publish(s, "www")
        s.time.wait(800)
        s.stranger.write("edit", "www", "A", new_version=False)
        if wait == 5:
            s.owner.ask_for_comparison()
        s.time.wait(wait)
        assert answers(s) == ["192.0.1.1"]


def test_the_bridge_takes_lagging_lists_for_an_ignored_write_but_leaves_no_record_behind() -> None:
    with Simulation("bridge") as s:
        s.time.wait(60)
        s.provider.lag(200)
        publish(s, "www")
        assert status(s).startswith("ProviderConflict: the webhook provider accepted this record set but shows nothing")
        s.machine.kill("engine")
        s.tenants.delete(WWW)
        s.time.wait(300)
        assert (s.claims, answers(s)) == ([], [])


@pytest.mark.parametrize("provider", [each for each in PROVIDERS if each != "bridge"])
def test_an_accepted_write_stays_ours_while_reads_lag(provider: str) -> None:
    with Simulation(provider) as s:
        s.time.wait(60)
        s.provider.lag(200)
        publish(s, "www")
        assert status(s).startswith("ProviderChangePending: The provider accepted the change but does not show it")
        s.machine.kill("engine")
        s.tenants.delete(WWW)
        s.time.wait(300)
        assert (s.claims, answers(s)) == ([], [])


@with_ids
@pytest.mark.parametrize("size", [1, 12])
def test_a_record_that_a_stranger_adds_survives_edit_handover_and_deletion(provider: str, size: int) -> None:
    with Simulation(provider) as s:
        publish(s, "www", size=size)
        s.stranger.write("add", "www", "A")
        s.time.wait(800)
        assert status(s).startswith("ProviderConflict")
        s.tenants.edit(WWW, series=2)
        s.tenants.replace(WWW, "A", pause=5)
        s.time.wait(60)
        s.tenants.delete(*s.claims)
        s.time.wait(60)
        assert (s.claims, answers(s)) == ([], ["192.0.9.1"])


@everywhere
def test_a_record_that_has_changed_since_the_last_comparison_is_not_adopted(provider: str) -> None:
    with Simulation(provider) as s:
        s.time.wait(60)
        s.stranger.write("put", "www", "A")
        s.time.wait(800)
        s.machine.delay_watch("core", "RecordSet", 1)
        s.tenants.adopt("team-a", "www", "A")
        s.stranger.write("edit", "www", "A", series=3)
        s.time.wait(800)
        assert (answers(s), status(s).partition(":")[0]) == (["192.0.3.1"], "ExternalResourceMismatch")


def test_retain_rescues_a_record_whose_deletion_waits_for_an_earlier_change() -> None:
    with Simulation("route53") as s:
        s.time.wait(5)
        s.provider.lose_answer()
        s.tenants.create("team-a", "www", "A")
        s.time.wait(5)
        s.tenants.delete(WWW)
        s.time.wait(5)
        s.tenants.retain(WWW)
        s.time.wait(90)
        assert (s.claims, answers(s)) == ([], ["192.0.1.1"])


def test_a_deletion_that_was_refused_with_another_change_of_its_name_is_tried_again() -> None:
    with Simulation("route53") as s:
        s.tenants.create("team-a", "www", "TXT")
        publish(s, "api", "mail")
        s.provider.refuse("www", 5)
        s.tenants.replace("team-a/www-txt", "A", pause=0.02)
        s.time.wait(200)
        assert not answers(s, type_="TXT")


def test_a_zone_that_cannot_be_deleted_is_silent() -> None:
    with Simulation("route53", deletes_zones=True) as s:
        s.time.wait(5)
        s.stranger.write("put", "api", "CNAME")
        s.owner.delete_zone()
        s.time.wait(60)
        before = s.world.judge.objects.zone
        s.time.wait(3600)
        assert s.world.judge.objects.zone is before


def test_an_empty_list_completes_no_deletion() -> None:
    with Simulation("no-promises") as s:
        s.tenants.create("team-a", "www", "AAAA")
        publish(s, "www")
        s.provider.list_nothing(3)
        s.tenants.delete(WWW)
        s.time.wait(90)
        assert (WWW in s.claims, answers(s)) == (False, [])


@pytest.mark.parametrize("provider", ["route53", "cloudflare"])
def test_a_retained_record_survives_the_deletion_of_zone_and_ledger_together(provider: str) -> None:
    with Simulation(provider, deletes_zones=True) as s:
        publish(s, "www")
        s.tenants.retain(WWW)
        s.owner.delete_zone(with_ledger=True)
        s.machine.kill("core", down_for=40)
        s.tenants.delete(WWW)
        s.time.wait(200)
        assert (s.claims, answers(s)) == ([], ["192.0.1.1"])


def test_a_zone_that_is_created_late_is_ours_although_the_second_try_is_refused() -> None:
    with Simulation("cloudflare") as s:
        s.provider.apply_late(2)
        publish(s, "www")
        s.time.wait(90)
        assert answers(s) == ["192.0.1.1"]


def test_a_retained_record_is_not_restored_from_an_old_cache() -> None:
    with Simulation("rfc2136") as s:
        publish(s, "api", "mail")
        publish(s, "www")
        s.machine.delay_watch("engine", "ZoneUnitSlice", 100)
        s.tenants.retain(WWW)
        s.tenants.delete(WWW)
        s.time.wait(1)
        s.stranger.write("put", "www", "A")
        s.time.wait(200)
        assert answers(s) == ["192.0.9.1"]


def test_core_does_not_act_on_a_deletion_before_its_watch_shows_the_successor() -> None:
    with Simulation("rfc2136") as s:
        publish(s, "www")
        s.stranger.write("edit", "www", "A")
        s.machine.delay_watch("core", "RecordSet", 100)
        s.tenants.replace(WWW, "CNAME")
        s.owner.ask_for_comparison()
        s.time.wait(50)
        assert answers(s)


def test_a_handover_that_is_refused_while_a_stranger_adds_a_record_leaves_no_orphan() -> None:
    with Simulation("ids-only") as s:
        publish(s, "www", size=2)
        s.provider.refuse("www", 5)
        s.stranger.write_at_call("add", "write", after=False)
        s.tenants.replace(WWW, "A")
        s.time.wait(60)
        s.tenants.delete(*s.claims)
        s.time.wait(60)
        assert answers(s) == ["192.0.9.1"]


def test_a_deletion_that_retain_has_ended_is_not_sent_from_an_old_cache() -> None:
    with Simulation("route53") as s:
        publish(s, "api", "mail")
        publish(s, "www")
        s.owner.pause()
        s.time.wait(15)
        s.tenants.delete(WWW)
        s.time.wait(15)
        s.machine.delay_watch("engine", "ZoneUnitSlice", 200)
        s.tenants.retain(WWW)
        s.time.wait(90)  # core gives up waiting for the engine's answer, and releases the record
        s.owner.resume()
        s.time.wait(300)
        assert (WWW in s.claims, answers(s)) == (False, ["192.0.1.1"])


def test_a_record_set_is_not_released_while_core_does_not_know_that_it_is_in_the_ledger() -> None:
    with Simulation("rfc2136") as s:
        publish(s, "api")
        s.machine.delay_watch("core", "ZoneUnit", 100)
        s.machine.fail_write("core", applied=True, skip=1)
        s.tenants.create("team-a", "www", "A")
        s.time.wait(0.03)
        s.tenants.delete(WWW)
        s.time.wait(200)
        assert (WWW in s.claims, answers(s)) == (False, [])


def test_a_change_of_an_earlier_record_set_with_the_same_name_spares_no_adoption_its_read() -> None:
    with Simulation("no-promises") as s:
        s.tenants.create("team-a", "mail", "AAAA", size=12)
        s.tenants.create("dns", "shop", "CNAME", size=3)
        s.tenants.create("team-a", "mail", "A", size=2)
        s.machine.kill_at("write", after=False, skip=1, down_for=700)
        s.time.wait(15)
        s.stranger.write("put", "shop", "CNAME")
        s.machine.kill_at("write", after=False, skip=0, down_for=40)
        s.tenants.delete("dns/shop-cname")
        s.machine.kill("engine", down_for=1)
        s.time.wait(40)
        s.tenants.adopt("dns", "shop", "CNAME")
        s.time.wait(60)
        assert status(s, "dns/shop-cname").startswith("Programmed")


def test_an_adoption_reads_its_name_although_its_lost_change_is_still_stored() -> None:
    with Simulation("rfc2136") as s:
        s.time.wait(30)
        s.stranger.write("put", "shop", "A", series=2)
        s.time.wait(60)
        s.provider.lose_call("write")
        s.tenants.take_over("dns/shop-a")
        s.time.wait(5)
        s.owner.pause()  # the change stays stored, and is not sent again
        s.time.wait(35)
        s.stranger.write("put", "shop", "A", series=3)
        s.tenants.edit("dns/shop-a", series=2)
        s.time.wait(5)
        assert not status(s, "dns/shop-a").startswith("Programmed")


@pytest.mark.parametrize("provider", ["route53", "cloudflare"])
def test_a_zone_is_not_deleted_with_a_record_that_came_after_the_last_comparison(provider: str) -> None:
    with Simulation(provider, deletes_zones=True) as s:
        s.time.wait(90)
        s.stranger.write("put", "shop", "A")
        s.owner.delete_zone(with_ledger=False)
        s.time.wait(90)
        assert len(answers(s, "shop")) == 1


def test_a_read_that_began_for_another_record_set_does_not_serve_an_adoption() -> None:
    with Simulation("rfc2136") as s:
        s.tenants.create("dns", "shop", "A", series=3, size=12)
        s.tenants.create("dns", "shop", "AAAA", twin="-b")
        s.stranger.write("put", "shop", "A", new_version=False)
        s.time.wait(7200)
        s.tenants.move("dns/shop-aaaa-b", "team-a")
        s.tenants.edit("dns/shop-a", series=3, size=1, ttl=300)
        s.time.wait(5)
        assert status(s, "team-a/shop-aaaa").startswith("Programmed")


def test_retain_that_is_taken_back_too_late_deletes_nothing() -> None:
    with Simulation("cloudflare") as s:
        publish(s, "www")
        s.tenants.delete(WWW)
        s.tenants.retain(WWW)
        s.time.wait(0.03)
        s.tenants.retain(WWW, policy=None)
        s.time.wait(200)
        assert (s.claims, answers(s)) == ([], ["192.0.1.1"])


def test_a_held_deletion_says_so_again_when_retain_is_taken_back_in_time() -> None:
    with Simulation("cloudflare") as s:
        publish(s, "www", "api", "mail")
        s.tenants.delete(*s.claims)
        s.time.wait(5)
        s.tenants.retain(WWW)
        s.time.wait(0.03)
        s.tenants.retain(WWW, policy=None)
        s.time.wait(5)
        assert status(s).startswith("ProviderChangeDeferred: Deletion held")


def test_a_record_that_stays_and_blocks_a_cname_keeps_the_others_that_the_cname_would_replace() -> None:
    with Simulation("rfc2136", deletes_zones=True) as s:
        s.tenants.create("dns", "mail", "AAAA", series=1, size=12, twin="")
        s.tenants.create("team-a", "www", "TXT", series=3, size=2, twin="-b")
        s.time.wait(60)
        s.tenants.create("team-a", "www", "AAAA", series=2, size=2, twin="")
        s.tenants.delete("team-a/www-txt-b")
        s.time.wait(90)
        s.tenants.create("team-a", "www", "A", series=3, size=3, twin="")
        s.tenants.create("team-a", "www", "CNAME", series=2, size=2, twin="")
        s.tenants.delete("team-a/www-aaaa")
        s.tenants.replace("team-a/www-a", "TXT", series=2, pause=15)
        s.tenants.create("team-a", "www", "AAAA", series=3, size=1, twin="-b")
        s.time.wait(5)
        s.tenants.delete("team-a/www-aaaa-b")
        s.provider.refuse("www", 200)
        s.tenants.create("team-a", "www", "AAAA", series=2, size=1, twin="")
        s.tenants.replace("team-a/www-aaaa", "AAAA", series=2, pause=15)
        s.stranger.write("put", "www", "A", series=9, new_version=True)
        s.time.wait(7200)
        s.tenants.replace("team-a/www-txt", "CNAME", series=1, pause=1)


def test_a_ds_that_waits_for_its_delegation_does_not_take_the_name_from_a_cname_at_cloudflare() -> None:
    with Simulation("cloudflare", deletes_zones=True) as s:
        s.tenants.create("team-a", "shop", "DS", series=1, size=1, twin="-b")
        s.tenants.create("team-a", "shop", "CNAME", series=3, size=3, twin="")
        s.time.wait(90)
        s.tenants.replace("team-a/shop-cname", "CNAME", series=1, pause=15)


def test_a_ds_that_waits_says_so_at_once_also_in_a_bulk() -> None:
    with Simulation("rfc2136") as s:
        for type_ in ("NS", "DS"):
            s.tenants.create("dns", "shop", type_)
        s.time.wait(60)
        for number in range(30):
            s.tenants.create("dns", f"host-{number}", "A")
        s.tenants.create("dns", "lab", "DS")
        s.tenants.delete("dns/shop-ns")
        s.time.wait(15)
        assert "Waiting for an NS record" in status(s, "dns/lab-ds")
        assert "Waiting for an NS record" in status(s, "dns/shop-ds")


def test_a_value_that_a_successor_keeps_and_a_stranger_deletes_comes_back() -> None:
    with Simulation("cloudflare") as s:
        s.time.wait(800)
        s.machine.kill_at("write", after=False, skip=0, down_for=1)
        s.machine.replace_leader("write", skip=2, frozen_for=16)
        s.tenants.create("team-a", "www", "NS", series=1, size=12, twin="")
        s.time.wait(40)
        s.tenants.replace("team-a/www-ns", "NS", series=1, pause=0.02)
        s.time.wait(5)
        s.stranger.write("delete-one", "www", "NS", series=9, new_version=True)
        s.time.wait(90)
        assert status(s, "team-a/www-ns-b").startswith("Programmed")


def test_a_permission_to_retain_that_ends_too_late_deletes_nothing_and_can_be_given_again() -> None:
    with Simulation("rfc2136", deletes_zones=True) as s:
        s.tenants.create("team-a", "www", "CNAME", series=1, size=12, twin="-b")
        s.time.wait(0.1)
        s.machine.kill_at("core", after=True, skip=1, down_for=700)
        s.tenants.abandon("team-a/www-cname-b")
        s.time.wait(40)
        s.owner.allow_retain(allowed=False)
        s.time.wait(800)
        assert s.claims == ["team-a/www-cname-b"]
        s.owner.allow_retain(allowed=True)
        s.time.wait(5)
        assert s.claims == []


def test_an_old_deletion_does_not_count_for_a_new_record_set_of_the_same_name() -> None:
    with Simulation("route53", deletes_zones=True) as s:
        s.tenants.create("team-a", "shop", "A", series=1, size=12, twin="")
        s.time.wait(60)
        s.provider.propagate_in(90)
        s.tenants.replace("team-a/shop-a", "A", series=2, pause=0)
        s.time.wait(5)
        s.tenants.replace("team-a/shop-a-b", "AAAA", series=1, pause=0.02)
        s.time.wait(90)
        s.tenants.retain("team-a/shop-a-b")
        s.time.wait(40)
        s.tenants.adopt("team-a", "shop", "A", twin="")


def test_the_change_of_a_retained_record_set_leaves_the_ledger_without_waiting_for_a_comparison() -> None:
    with Simulation("cloudflare") as s:
        s.time.wait(800)
        s.owner.ask_for_comparison()
        s.time.wait(0.3)
        s.stranger.write_at_call("delete-one", "write", after=True, type_="", series=1)
        s.owner.ask_for_comparison()
        s.time.wait(0.3)
        s.owner.ask_for_comparison()
        s.time.wait(120)
        s.tenants.create("team-a", "mail", "A", series=2, size=2, twin="-b")
        s.time.wait(1)
        s.tenants.create("dns", "www", "TXT", series=2, size=1, twin="")
        s.tenants.replace("team-a/mail-a-b", "A", series=1, pause=1)
        s.time.wait(0.03)
        s.tenants.retain("team-a/mail-a-b")


def test_retain_ends_a_deletion_that_waits_for_a_second_read() -> None:
    with Simulation("no-promises") as s:
        publish(s, "www")
        s.stranger.write("delete", "www", "A")
        s.tenants.delete(WWW)
        s.time.wait(5)
        s.stranger.write("put", "www", "A")
        s.tenants.retain(WWW)
        s.time.wait(90)
        assert (s.claims, answers(s)) == ([], ["192.0.9.1"])


def test_a_new_ds_waits_while_the_deletion_of_its_ns_is_held() -> None:
    with Simulation("rfc2136") as s:
        s.tenants.create("dns", "shop", "NS")
        publish(s, "www", "api")
        s.tenants.delete(*s.claims)
        s.time.wait(15)
        s.tenants.create("dns", "shop", "DS")
        s.time.wait(90)
        assert "Waiting for an NS record" in status(s, "dns/shop-ds")
        assert (len(answers(s, "shop", "NS")), answers(s, "shop", "DS")) == (1, [])


def test_a_new_ds_waits_while_the_deletion_of_its_ns_is_paused() -> None:
    with Simulation("rfc2136") as s:
        s.tenants.create("dns", "shop", "NS")
        s.time.wait(60)
        s.owner.pause()
        s.tenants.replace("dns/shop-ns", "DS")
        s.time.wait(90)
        assert "Waiting for an NS record" in status(s, "dns/shop-ds")


def test_a_record_stays_for_a_successor_that_only_the_live_ledger_shows() -> None:
    with Simulation("rfc2136") as s:
        publish(s, "www", "api")
        s.machine.delay_watch("engine", "ZoneUnitSlice", 100)
        s.tenants.replace(WWW, "CNAME")
        s.time.wait(200)
        assert (answers(s), answers(s, "www", "CNAME")) == ([], ["host-2-1.example.net"])


def test_core_keeps_a_deleted_ledger_for_a_record_set_that_the_engine_has_not_seen() -> None:
    with Simulation("rfc2136") as s:
        s.time.wait(30)
        s.machine.delay_watch("engine", "RecordSet", 120)
        publish(s, "www")
        s.owner.delete_zone(with_ledger=True)
        s.time.wait(120)
        s.tenants.delete(WWW)
        s.time.wait(120)
        assert (s.claims, answers(s)) == ([], [])


def test_a_cascading_deletion_of_the_zone_waits_for_an_engine_that_is_down() -> None:
    with Simulation("cloudflare", deletes_zones=True) as s:
        s.time.wait(60)
        s.machine.kill("engine", down_for=40)
        s.owner.delete_zone(with_ledger=True)
        s.time.wait(200)
        assert not s.world.zone.id


def test_a_change_waits_while_the_zone_is_paused() -> None:
    with Simulation("cloudflare") as s:
        s.time.wait(60)
        s.owner.pause()
        s.time.wait(15)
        publish(s, "www")
        assert answers(s) == []
        s.owner.resume()
        s.time.wait(15)
        assert answers(s) == ["192.0.1.1"]


def test_a_late_handover_that_only_drops_a_value_leaves_the_other_one_ours() -> None:
    with Simulation("cloudflare") as s:
        publish(s, "www", size=2)
        s.machine.replace_leader("write", frozen_for=25)
        s.tenants.replace(WWW, "A", series=1)
        s.time.wait(5)
        s.stranger.write("edit", "www", "A")
        s.time.wait(90)
        assert answers(s) == ["192.0.1.1"]


def test_a_successor_waits_if_a_retain_without_permission_interrupts_the_handover() -> None:
    with Simulation("rfc2136") as s:
        s.owner.allow_retain(allowed=False)
        publish(s, "www", "api")
        s.tenants.create("team-a", "www", "A", series=2, twin="-b")
        s.time.wait(15)
        s.tenants.delete(WWW)
        s.time.wait(0.035)
        s.tenants.retain(WWW)
        s.time.wait(60)
        assert "until one of the two is deleted" in status(s, "team-a/www-a-b")
        assert answers(s) == ["192.0.1.1"]


def test_a_value_that_a_lagging_read_hid_from_an_adoption_is_drift() -> None:
    with Simulation("route53") as s:
        s.tenants.create("dns", "api", "AAAA", series=2, size=3, twin="-b")
        s.time.wait(15)
        s.provider.lag(200)
        s.tenants.move("dns/api-aaaa-b", "team-a")
        s.tenants.create("team-b", "api", "A", series=1, size=3, twin="-b")
        s.time.wait(1)
        s.stranger.write("add", "api", "AAAA", series=1, new_version=True)


def test_no_deletion_waits_for_a_deleted_successor_that_may_not_be_retained() -> None:
    with Simulation("no-promises") as s:
        s.tenants.create("team-a", "shop", "A", series=1, size=3, twin="")
        s.tenants.create("team-b", "shop", "AAAA", series=1, size=12, twin="-b")
        s.tenants.replace("team-a/shop-a", "A", series=1, pause=0.02)
        s.tenants.replace("team-b/shop-aaaa-b", "AAAA", series=2, pause=0.02)
        s.tenants.replace("team-b/shop-aaaa", "CNAME", series=1, pause=15)
        s.tenants.retain("team-a/shop-a-b", policy="Retain")
        s.tenants.replace("team-a/shop-a-b", "AAAA", series=2, pause=0)
        s.time.wait(40)
        s.owner.allow_retain(allowed=False)
        s.tenants.move("team-b/shop-cname", "dns")


def test_the_list_of_marked_records_follows_a_removal_of_markers_at_once() -> None:
    with Simulation("route53", deletes_zones=True) as s:
        s.time.wait(5)
        s.owner.allow_adoption(allowed=True)
        s.external_dns.publish("blue", "shop", "TXT", series=1)
        s.stranger.write("put", "shop", "AAAA", series=9)
        s.provider.lose_answer()
        s.tenants.take_over("team-b/shop-aaaa", owner="green", overwrite=True, preview=False, series=2, size=1)
        s.tenants.take_over("team-a/mail-aaaa", owner="green", overwrite=True, preview=True, series=9, size=2)
        s.time.wait(40)
        s.owner.remove_markers("blue")
        s.provider.refuse("shop", 200)
        s.stranger.write("delete-one", "shop", "AAAA", series=9, new_version=True)
        s.tenants.end_preview("team-a/mail-aaaa")
        s.time.wait(0.3)
        s.external_dns.publish("blue", "shop", "A", series=1, typed=False)


def test_a_record_set_with_a_pending_edit_counts_when_its_namespace_is_deleted() -> None:
    with Simulation("ids-only", deletes_zones=True) as s:
        s.tenants.create("team-a", "shop", "A", series=3, size=1, twin="")
        s.tenants.create("team-a", "www", "TXT", series=3, size=1, twin="")
        s.tenants.create("team-a", "mail", "AAAA", series=1, size=3, twin="-b")
        s.time.wait(800)
        s.stranger.write_at_call("delete-one", "write", after=True, type_="", series=9)
        s.tenants.delete_namespace("team-a", pace=2)
        s.tenants.edit("team-a/mail-aaaa-b", series=3, size=2, ttl=600)
        s.time.wait(40)
