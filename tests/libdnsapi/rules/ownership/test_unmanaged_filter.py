"""The filter misses no record, and shows few that do not exist."""

import pytest

from libdnsapi.api.dns.zoneunit import MAX_FILTER_LENGTH
from libdnsapi.rules.ownership.unmanaged_filter import (
    build_filter,
    may_have_names_below,
    may_have_records,
    may_meet_record,
)

FOUND = [("www", "A", ""), ("shop", "CNAME", ""), ("@", "TXT", ""), ("api", "A", "blue")]


@pytest.mark.parametrize(
    ("wanted", "meets"),
    [
        (("www", "A"), True),
        (("www", "AAAA"), True),
        (("www", "CNAME"), True),
        (("www", "TXT"), False),
        (("shop", "MX"), True),
        (("@", "TXT"), True),
        (("@", "A"), False),
        (("api", "A"), True),
        (("api", "A", "blue"), True),
        (("api", "A", "green"), False),
        (("new", "A"), False),
    ],
)
def test_a_record_set_meets_what_it_could_take_over(wanted: tuple[str, ...], meets: bool) -> None:
    assert may_meet_record(build_filter("uid", FOUND), "uid", *wanted) is meets


@pytest.mark.parametrize(
    ("name", "has_records", "has_names_below"),
    [("www", True, False), ("_verify.a.b", True, False), ("a.b", False, True), ("b", False, True), ("a", False, False)],
)
def test_the_filter_shows_which_names_exist(name: str, *, has_records: bool, has_names_below: bool) -> None:
    stored = build_filter("uid", [*FOUND, ("_verify.a.b", "TXT", "")])
    assert may_have_records(stored, "uid", name) is has_records
    assert may_have_names_below(stored, "uid", name) is has_names_below


@pytest.mark.parametrize("stored", ["", "x", build_filter("another ledger", FOUND)])
def test_an_unusable_filter_shows_nothing(stored: str) -> None:
    assert not may_meet_record(stored, "uid", "www", "A")


def test_the_filter_of_a_large_zone_fits_the_status() -> None:
    stored = build_filter("uid", ((f"old-{number}", "A", "") for number in range(10_000)))

    assert len(stored) == MAX_FILTER_LENGTH
    assert all(may_meet_record(stored, "uid", f"old-{number}", "A") for number in range(0, 10_000, 10))
    assert not any(may_meet_record(stored, "uid", f"new-{number}", "A") for number in range(1_000))
