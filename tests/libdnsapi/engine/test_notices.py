"""Which Events a bulk causes."""

import pytest

from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine._zone.apply.notices import outside_bulks
from libdnsapi.engine._zone.model.actions import Notice


def notices(namespace: str, count: int, *, progress: bool = True) -> list[Notice]:
    keys = (ObjectKey(namespace, f"r{number}") for number in range(count))
    return [Notice("RecordSet", key, "Reason", "", "Action", progress=progress) for key in keys]


@pytest.mark.parametrize(("count", "progress", "told"), [(20, True, 20), (21, True, 0), (21, False, 21)])
def test_only_the_progress_of_a_bulk_is_left_out(count: int, told: int, *, progress: bool) -> None:
    many, other = notices("bulk", count, progress=progress), notices("other", 1)
    assert outside_bulks([*many, *other]) == [*many[:told], *other]
