"""The timers of names with waiting deletions."""

from datetime import UTC, datetime, timedelta

from core_controller.zoneunit.indexes.timers import NameTimers


def at(second: int) -> datetime:
    return datetime(2030, 1, 1, tzinfo=UTC) + timedelta(seconds=second)


def test_only_the_names_whose_time_has_come_are_taken_and_only_once() -> None:
    timers = NameTimers()
    for second in range(5000):
        timers.put(f"n{second}", at(second))

    assert (timers.take(at(1)), timers.take(at(1)), timers.first()) == (["n0", "n1"], [], at(2))


def test_a_timer_can_be_replaced_and_removed() -> None:
    timers = NameTimers()
    for name, time in (("www", at(1)), ("api", at(2)), ("www", at(9)), ("api", None)):
        timers.put(name, time)

    assert (timers.take(at(8)), timers.take(at(9)), timers.first()) == ([], ["www"], None)
