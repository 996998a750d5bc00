"""The benchmark of large source objects fails for each goal that a row misses."""

import pytest

from benchmarks.large_objects.__main__ import list_misses
from libdnsapi.api.meta import JsonObject

AT_THE_GOALS: JsonObject = {
    "pause_seconds": 1.0,
    "added_mib": 100,
    "edit_seconds": 5.0,
    "cpu_growth": 12.0,
    "lease_kept": True,
    "finished": True,
}


@pytest.mark.parametrize(
    "worse",
    [
        {},
        {"pause_seconds": 1.01},
        {"added_mib": 101},
        {"edit_seconds": 5.01},
        {"cpu_growth": 12.1},
        {"lease_kept": False},
        {"finished": False},
    ],
)
def test_a_row_misses_exactly_the_goals_that_it_is_past(worse: JsonObject) -> None:
    assert list_misses(AT_THE_GOALS | worse) == list(worse)
