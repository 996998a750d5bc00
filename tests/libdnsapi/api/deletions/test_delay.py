"""How long a protected Zone delays a deletion, and what ends the wait."""

from datetime import UTC, datetime, timedelta

import pytest

from libdnsapi.api.deletions.delay import LONGEST_DELAY, delay_for, end_wait, ended_until, is_acme_challenge
from libdnsapi.api.dns.fields.protection import Protection
from libdnsapi.api.source_metadata.names import GRACE_SPENT_ANNOTATION

NOON = datetime(2030, 1, 1, 12, 0, 0, 5, tzinfo=UTC)


@pytest.mark.parametrize(("text", "seconds"), [(None, 300), ("0s", 0), ("1h30m5s", 5405), ("168h", 604800)])
def test_the_delay_is_read(text: str | None, seconds: int) -> None:
    assert Protection(deletion_delay=text).delay == timedelta(seconds=seconds)


@pytest.mark.parametrize("value", ["", "5", 5, "-1s", "2d", "169h", "5m\n", "9" * 99 + "h", {}, False])
def test_a_wrong_stored_delay_counts_as_the_longest(value: object) -> None:
    assert Protection.model_validate({"deletionDelay": value}).delay == LONGEST_DELAY


@pytest.mark.parametrize(
    ("delay", "spent", "left"), [(300, "100s", 200), (300, "1h", 60), (30, "1h", 30), (0, "5s", 0), (300, "-5s", 300)]
)
def test_grace_time_shortens_the_delay_down_to_a_minute(delay: int, spent: str, left: int) -> None:
    assert delay_for(timedelta(seconds=delay), {GRACE_SPENT_ANNOTATION: spent}) == timedelta(seconds=left)


@pytest.mark.parametrize(
    ("name", "type_", "expected"),
    [
        ("_acme-challenge", "TXT", True),
        ("_acme-challenge.www.example.com", "TXT", True),
        ("_acme-challenge", "CNAME", False),
        ("_acme-challenges", "TXT", False),
        ("www._acme-challenge", "TXT", False),
    ],
)
def test_only_a_txt_set_at_the_challenge_label_is_a_challenge(name: str, type_: str, expected: bool) -> None:
    assert is_acme_challenge(name, type_) is expected


def test_a_request_for_one_name_keeps_the_earlier_requests() -> None:
    later = NOON + timedelta(hours=1)
    value = end_wait(end_wait("", NOON), later, ["@"])

    assert (ended_until(value, "@"), ended_until(value, "www")) == (later, NOON)


@pytest.mark.parametrize("value", ["", "true", "www", "2030-01-01", "9999-12-31T23:59:59-01:00", "a=2030-01-01T00:00Z"])
def test_a_value_without_a_time_for_the_name_ends_no_wait(value: str) -> None:
    assert ended_until(value, "www") is None
