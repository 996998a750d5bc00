"""Stories in which `Retain` races with a deletion."""

import pytest

from tests.simulation.helpers import WWW, answers, publish, status
from tests.simulation.simulation import Simulation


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
