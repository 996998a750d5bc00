"""Which Events a bulk causes."""

from datetime import UTC, datetime

import pytest

from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.budget.pacing_limits import PROGRESS_WINDOW
from libdnsapi.engine.zone.apply.notices import ProgressLimit, outside_bulks
from libdnsapi.engine.zone.model.actions import Notice


def notices(namespace: str, count: int, *, progress: bool = True) -> list[Notice]:
    keys = (ObjectKey(namespace, f"r{number}") for number in range(count))
    return [Notice("RecordSet", key, "Reason", "", "Action", progress=progress) for key in keys]


@pytest.mark.parametrize(("count", "progress", "told"), [(20, True, 20), (21, True, 0), (21, False, 21)])
def test_only_the_progress_of_a_bulk_is_left_out(count: int, told: int, *, progress: bool) -> None:
    many, other = notices("bulk", count, progress=progress), notices("other", 1)
    assert outside_bulks([*many, *other]) == [*many[:told], *other]


def test_a_bulk_in_many_zones_tells_only_its_first_progress() -> None:
    limit, now = ProgressLimit(), datetime(2026, 1, 1, tzinfo=UTC)
    assert len([one for _ in range(200) for one in limit.within(notices("bulk", 3), now)]) == 20
    others = [*notices("other", 1), *notices("bulk", 1, progress=False)]
    assert list(limit.within(others, now)) == others
    assert len(list(limit.within(notices("bulk", 3), now + PROGRESS_WINDOW))) == 3
