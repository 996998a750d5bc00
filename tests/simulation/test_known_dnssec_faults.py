"""Faults of DNSSEC that are not mended yet. Each has a row in docs/reference/edge-cases.md."""

import pytest

from tests.simulation.dnssec.provider import MANUAL, PLAIN
from tests.simulation.dnssec.simulation import HOUR, DnssecSimulation
from tests.simulation.judge.judge import BrokenPromiseError


@pytest.mark.xfail(strict=True, raises=BrokenPromiseError, reason="one edit is not split into two writes")
def test_a_rollover_waits_if_the_same_write_lowers_the_ttl_of_the_ds() -> None:
    with DnssecSimulation(MANUAL) as s:
        s.secure(ttl=HOUR)
        s.parent.pause()
        s.parent.follow(ttl=60)
        s.signer.roll()
        s.time.wait(HOUR)


@pytest.mark.xfail(strict=True, raises=BrokenPromiseError, reason="only a watched zone's TTLs are remembered")
def test_settling_counts_a_ttl_that_was_lowered_before_the_zone_was_watched() -> None:
    with DnssecSimulation(PLAIN) as s:
        s.blue.create(None)
        for ttl in (HOUR, 60):
            s.blue.publish(ttl)
            s.time.wait(60)
        s.blue.ask("Signed")


@pytest.mark.xfail(strict=True, raises=BrokenPromiseError, reason="only a watched delegation's moves are remembered")
def test_a_ds_waits_for_a_delegation_that_moved_before_the_zone_was_watched() -> None:
    with DnssecSimulation(PLAIN) as s:
        s.green.create(None)
        s.blue.create(None)
        for child in ("green", "blue"):
            s.parent.delegate(child, HOUR)
            s.time.wait(60)
        s.blue.ask("Signed")
        s.parent.follow()


@pytest.mark.xfail(strict=True, raises=BrokenPromiseError, reason="without spec.dnssec, a DS that fits does not wait")
def test_a_pasted_ds_waits_for_a_zone_without_the_field_that_was_just_signed() -> None:
    with DnssecSimulation(MANUAL) as s:
        s.blue.create(None)
        s.parent.delegate()
        s.time.wait(60)
        s.signer.start()
        s.parent.paste()


@pytest.mark.xfail(strict=True, raises=BrokenPromiseError, reason="a restore releases the items that were withdrawn")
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
