"""Which durations each place accepts. People have them in manifests and scripts, so no form may go."""

from collections.abc import Callable
from contextlib import suppress
from datetime import UTC, datetime, timedelta

import pytest

from kubectl_dns.inputs import options
from kubectl_dns.shared.history.writes import start_of
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.deletions.delay import duration_of
from libdnsapi.api.durations import read_option_seconds
from libdnsapi.contract.cel.functions.times import parse_duration
from libdnsapi.contract.cel.values import CelError
from libdnsapi.runtime.settings import read_duration
from libdnsapi.sources.objects.annotations import ttl_seconds

NOW = datetime(2026, 1, 1, tzinfo=UTC)


def read_flag(text: str) -> float | None:
    """Read a TTL among ExternalDNS's flags. `migrate` refuses a negative one."""
    seconds = read_option_seconds(text)
    return None if seconds is None or seconds < 0 else seconds


PLACES: dict[str, Callable[[str], object]] = {
    "field": duration_of,
    "setting": read_duration,
    "timeout": lambda text: options.seconds("--timeout", text),
    "since": lambda text: NOW - start_of(text, NOW),
    "annotation": ttl_seconds,
    "flag": read_flag,
    "cel": lambda text: parse_duration(text).nanos / 10**9,
}
EVERYWHERE = " ".join(PLACES)
EXCEPT_FIELDS = EVERYWHERE.removeprefix("field ")


def accepted(text: str) -> dict[str, object]:
    """Return the seconds at each place that accepts a text."""
    found = {}
    for place, read in PLACES.items():
        with suppress(ValueError, CommandError, CelError):
            if (value := read(text)) is not None:
                found[place] = value.total_seconds() if isinstance(value, timedelta) else value
    return found


@pytest.mark.parametrize(
    ("text", "seconds", "places"),
    [
        ("90s", 90, EVERYWHERE),
        ("05m", 300, EVERYWHERE),
        ("1h30m15s", 5415, EVERYWHERE),
        ("0s", 0, "field setting timeout since flag cel"),
        ("1000000s", 10**6, EXCEPT_FIELDS),
        ("30s1m", 90, EXCEPT_FIELDS),
        ("1m1m", 120, EXCEPT_FIELDS),
        ("90", 90, "setting timeout annotation flag"),
        ("0", 0, "setting timeout since flag cel"),
        ("0.5", 0.5, "setting timeout flag"),
        ("90.5", 90.5, "setting timeout flag"),
        ("1.5m", 90, EXCEPT_FIELDS),
        (".5m", 30, EXCEPT_FIELDS),
        ("1.m", 60, EXCEPT_FIELDS),
        ("500ms", 0.5, "setting timeout since flag cel"),
        ("1m2000ms", 62, EXCEPT_FIELDS),
        ("2000000us", 2, EXCEPT_FIELDS),
        ("2000000\u00b5s", 2, EXCEPT_FIELDS),
        ("2000000\u03bcs", 2, EXCEPT_FIELDS),
        ("2000000000ns", 2, EXCEPT_FIELDS),
        ("2d", 172800, "setting timeout since flag"),
        ("1d12h", 129600, "setting timeout since flag"),
        ("+1m", 60, EXCEPT_FIELDS),
        ("00:01:30", 90, "setting"),
        ("PT1M30S", 90, "setting"),
        (" 90s ", 90, "annotation"),
        ("\u0663s", 3, "setting timeout since annotation flag"),
    ],
)
def test_a_duration_means_the_same_wherever_it_is_accepted(text: str, seconds: float, places: str) -> None:
    assert accepted(text) == dict.fromkeys(places.split(), seconds)


@pytest.mark.parametrize(
    "text", ["", "s", ".s", "-", "1w", "1H", "1m30", "1m 30s", "1..5s", "1e3s", "1m-1s", "\u00b2", "inf"]
)
def test_other_texts_are_durations_nowhere(text: str) -> None:
    assert accepted(text) == {}


def test_a_negative_timeout_is_a_week_as_in_kubectl_wait() -> None:
    assert accepted("-1m30s") == {"cel": -90, "timeout": 7 * 86400}


def test_cel_keeps_the_nanoseconds_of_a_long_duration() -> None:
    assert parse_duration("2562047h47m16.854775807s").nanos == 2**63 - 1
    assert parse_duration("9223372036854775807ns").nanos == 2**63 - 1
