"""Stories about changes that are held or paused."""

from tests.simulation.helpers import WWW, answers, publish, repeated_everywhere, status, with_ids
from tests.simulation.simulation import Simulation


@repeated_everywhere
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


@repeated_everywhere
def test_no_record_of_a_deleted_namespace_goes_before_the_guard_acts(provider: str) -> None:
    with Simulation(provider) as s:
        publish(s, "www", "api", "mail")
        s.tenants.delete_namespace("team-a", pace=20)
        s.time.wait(120)
        assert [answers(s, name) for name in ("www", "api", "mail")] == [["192.0.1.1"]] * 3
        assert s.world.judge.objects.zone["status"]["heldDeletions"]["count"] == 3


@repeated_everywhere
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


@repeated_everywhere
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
