"""Fields that the engine has renamed keep their released names, as arguments and as attributes."""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from libdnsapi.engine.zoneunit.listing import RecordListing
from libdnsapi.engine.zoneunit.snapshot import Observation, ZoneSight

NAMES = frozenset({"www.example.com"})
TOKENS = {"token": datetime(2026, 1, 1, tzinfo=UTC)}


@pytest.mark.parametrize(
    ("kind", "old", "new", "value"),
    [
        (ZoneSight, "burned", "used_tokens", TOKENS),
        (Observation, "doubtful", "stale_names", NAMES),
        (RecordListing, "doubtful", "stale_names", NAMES),
    ],
)
def test_an_old_argument_reaches_the_new_field(kind: type, old: str, new: str, value: object) -> None:
    made = kind(**{old: value})

    assert getattr(made, old) == getattr(made, new) == value
    assert replace(kind(), **{old: value}) == made != kind()


def test_a_listing_takes_the_old_name_in_an_assignment_and_in_its_method() -> None:
    listing = RecordListing()
    listing.doubtful = NAMES

    assert listing.left_in_doubt(doubtful={*NAMES, "api.example.com"}) == {"api.example.com"}
