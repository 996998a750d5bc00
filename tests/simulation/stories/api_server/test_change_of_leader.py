"""A standby takes over from a leader whose last writes one of its watches has not delivered yet."""

import pytest

from tests.simulation.helpers import answers, publish
from tests.simulation.simulation import Simulation

WORTH_WAITING, TOO_LATE = 4, 60


def hand_over_after_a_busy_minute(process: str, kind: str, late_by: float) -> None:
    with Simulation("route53") as s:
        publish(s, "first", "second", "edited", "ended")
        s.machine.add_standby(process, kind)
        s.tenants.edit("team-a/edited-a", series=2)
        s.tenants.delete("team-a/ended-a")
        s.time.wait(60)
        s.machine.fail_write(process, applied=True)
        publish(s, "newer")
        today = s.world.zone.records

        s.machine.hand_over(process, late_by=late_by)
        s.time.wait(120)

        assert s.world.zone.records is today
        publish(s, "later")
        assert answers(s, "later")


def test_a_new_leader_waits_for_a_late_watch() -> None:
    hand_over_after_a_busy_minute("core", "RecordSet", WORTH_WAITING)


def test_a_new_leader_lists_a_kind_whose_watch_hangs() -> None:
    hand_over_after_a_busy_minute("core", "RecordSet", TOO_LATE)


@pytest.mark.sample(2)
@pytest.mark.parametrize("late_by", [WORTH_WAITING, TOO_LATE])
@pytest.mark.parametrize("kind", ["ZoneUnit", "ZoneUnitSlice"])
@pytest.mark.parametrize("process", ["core", "engine"])
def test_a_new_leader_undoes_no_write_of_the_ledger(process: str, kind: str, late_by: float) -> None:
    hand_over_after_a_busy_minute(process, kind, late_by)
