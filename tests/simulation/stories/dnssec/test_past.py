"""Each wait counts the past that the controllers saw. A past that they did not see counts as the worst case."""

import pytest

from libdnsapi.api.status.dnssec import UNSEEN_TTL
from tests.simulation.dnssec.provider import MANUAL, PLAIN
from tests.simulation.dnssec.simulation import DAY, HOUR, DnssecSimulation


def test_a_zone_and_a_delegation_that_were_always_watched_wait_only_for_their_own_ttls() -> None:
    with DnssecSimulation(PLAIN, zone_ttl=60, unseen_ttl=UNSEEN_TTL) as s:
        s.green.create("Signed")
        s.blue.create("Signed")
        s.parent.move("blue")
        s.time.wait(75)
        assert (ds := s.ds)
        s.parent.move("green")
        s.time.wait(900)
        assert s.ds not in (ds, set())


def test_settling_counts_a_ttl_that_was_lowered_before_the_zone_was_watched() -> None:
    with DnssecSimulation(PLAIN, unseen_ttl=UNSEEN_TTL, interval=4 * HOUR) as s:
        s.blue.create(None)
        for ttl in (2 * DAY, 60):
            s.blue.publish(ttl)
            s.time.wait(60)
        s.blue.ask("Signed")
        s.time.wait(50 * HOUR)
        assert "an earlier TTL was higher or is unknown" in s.objects.status("blue")["message"]
        s.time.wait(HOUR)
        assert s.state() == "Ready"


def test_settling_counts_a_ttl_that_was_published_between_two_comparisons() -> None:
    with DnssecSimulation(PLAIN) as s:
        s.blue.create("")
        s.until("Unsigned")
        for ttl in (HOUR, 60):
            s.blue.publish(ttl)
            s.time.wait(10)
        s.blue.ask("Signed")


def test_a_zone_that_is_signed_half_an_hour_after_its_move_stays_valid() -> None:
    with DnssecSimulation(PLAIN, interval=4 * HOUR) as s:
        s.green.create(None)
        s.blue.create(None)
        for child in ("green", "blue"):
            s.parent.delegate(child, 48 * HOUR)
            s.time.wait(HOUR / 2)
        s.blue.ask("Signed")
        s.parent.follow()
        s.time.wait(2 * DAY)
        assert s.said("ds") == "CachedDelegation"


def test_a_ds_waits_for_the_unknown_ttls_of_a_former_zone_that_was_deleted() -> None:
    with DnssecSimulation(PLAIN) as s:
        s.green.create(None)
        s.green.publish(HOUR)
        s.parent.delegate("green")
        s.time.wait(60)
        s.green.delete()
        s.time.wait(60)
        s.parent.compare()
        s.time.wait(10)
        assert s.secure()


@pytest.mark.parametrize("pause", [0, 60])
def test_a_ds_waits_for_a_ttl_that_the_former_zone_gets_after_the_move(pause: int) -> None:
    with DnssecSimulation(PLAIN) as s:
        s.green.create("")
        s.blue.create("Signed")
        s.parent.delegate("green")
        s.time.wait(60)
        s.parent.move("blue")
        s.time.wait(pause)
        s.green.publish(HOUR)


def test_a_ds_waits_for_a_delegation_that_moved_before_its_parent_was_a_zone() -> None:
    with DnssecSimulation(PLAIN, registry=True) as s:
        s.green.create(None)
        s.green.publish(HOUR)
        s.blue.create("Signed")
        for child in ("green", "blue"):
            s.time.wait(60)
            s.registrar.delegate(child, HOUR)
        s.parent.create(protected=False)
        s.parent.follow()
        s.rest()
        assert s.ds


def test_a_pasted_ds_waits_for_a_zone_without_the_field_that_was_just_signed() -> None:
    with DnssecSimulation(MANUAL) as s:
        s.blue.create(None)
        s.parent.delegate()
        s.time.wait(60)
        s.signer.start()
        s.parent.paste()
        s.rest()
        assert s.ds


def test_signing_outlives_a_ds_that_had_a_higher_ttl_after_the_backup() -> None:
    with DnssecSimulation(PLAIN) as s:
        s.secure()
        s.backups.back_up()
        s.parent.follow(ttl=HOUR)
        s.time.wait(60)
        s.blue.ask("Unsigned")
        s.backups.recover("command")
        s.until("Leaving CachedDS")
        s.time.wait(10)
        message = s.objects.status("blue")["message"]
    assert "past is unknown" in message


@pytest.mark.parametrize("way", ["command", "velero", "snapshot"])
def test_a_restore_keeps_the_ds_and_delays_no_repair_of_the_delegation(way: str) -> None:
    with DnssecSimulation(PLAIN) as s:
        ds = s.secure()
        s.backups.back_up()
        s.backups.recover(way)
        s.time.wait(60)
        s.registrar.remove("NS")
        s.parent.compare()
        s.time.wait(120)
        assert (s.ds, s.state(), s.said("ns")) == (ds, "Ready", "Programmed")
        assert s.world.judge.caches.current("NS").values


def test_a_child_that_was_deleted_during_a_move_to_it_goes_after_a_restore() -> None:
    with DnssecSimulation(PLAIN) as s:
        s.green.create("Signed")
        s.secure()
        s.parent.pause()
        s.time.wait(10)
        s.parent.move("green")
        s.time.wait(10)
        s.green.delete()
        s.backups.back_up()
        s.backups.recover("snapshot")
        s.rest()
        assert not s.objects.zone("green")


def test_a_withdrawal_that_only_the_backup_asks_for_removes_no_ds() -> None:
    with DnssecSimulation(PLAIN) as s:
        s.secure()
        s.parent.pause()
        s.blue.ask("Unsigned")
        s.time.wait(10)
        s.backups.back_up()
        s.blue.ask("Signed")
        s.rest()
        s.backups.recover("command")
        s.time.wait(120)
        assert s.ds
