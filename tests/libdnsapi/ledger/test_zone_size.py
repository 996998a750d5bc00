"""When deletions leave too little of a protected Zone."""

from datetime import UTC, datetime, timedelta
from random import Random

import pytest

from libdnsapi.ledger.zone_size import DAY, MOST_YOUNG, STEP, SizeHistory, is_too_small

START = datetime(2026, 1, 1, tzinfo=UTC)


@pytest.mark.parametrize(
    ("largest", "left", "expected"),
    [(0, 0, False), (4, 0, False), (5, 0, True), (7, 3, False), (9, 4, True), (10, 5, False), (11, 5, True)],
)
def test_too_small_is_less_than_half_and_at_least_five_fewer(largest: int, left: int, expected: bool) -> None:
    assert is_too_small(left, largest) is expected


@pytest.mark.parametrize("seed", range(10))
def test_the_largest_size_is_that_of_the_last_day_or_at_most_an_hour_more(seed: int) -> None:
    random, history, now, size = Random(seed), SizeHistory(), START, 0  # noqa: S311 — seeded examples
    sizes: list[tuple[datetime, int]] = []
    for _ in range(150):
        now += timedelta(minutes=random.choice((0, 1, 20, 59, 61, 400)))
        sizes.append((now, size))
        deleted = random.randint(0, size // 2) * random.randint(0, 1)
        history = SizeHistory.model_validate(history.with_deletions(size, deleted, now).to_json())
        size += random.randint(0, 9) - deleted
        least, most = (max(size, *(each for at, each in sizes if now - at < span)) for span in (DAY, DAY + STEP))
        assert least <= history.largest(size, now) <= most
        assert len(history.sizes) <= 25


@pytest.mark.parametrize("seed", range(10))
def test_a_record_set_counts_after_a_day_or_at_most_an_hour_sooner(seed: int) -> None:
    random, history, now = Random(seed), SizeHistory(), START  # noqa: S311 — seeded examples
    created: dict[str, datetime] = {}
    for number in range(100):
        now += timedelta(minutes=random.choice((0, 1, 20, 59, 61, 400)))
        created[str(number)] = now
        history = history.with_young({**history.young_at(now, {}), str(number): now})
        least, most = ({one for one, at in created.items() if now - at < span} for span in (DAY - STEP, DAY))
        assert least <= history.young_at(now, {}).keys() <= most


def test_the_list_of_young_record_sets_is_bounded() -> None:
    history = SizeHistory().with_young(dict.fromkeys(map(str, range(MOST_YOUNG + 1)), START))
    assert len(history.young_at(START, {})) == MOST_YOUNG
