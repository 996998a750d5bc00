"""Reads durations such as `1h30m`.

There is one grammar, that of Go's `time.ParseDuration`: a sign, and numbers with units. Our own options also take days.
"""

import re

_NUMBER = r"\d+(?:\.\d*)?|\.\d+"
_PART = rf"({_NUMBER})(ns|us|\u00b5s|\u03bcs|ms|s|m|h|d)"
_DURATION = rf"[-+]?(0|({_PART})+)"

API_FIELD = "^([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?$"
"""The durations that the CRD allows in `deletionDelay`. Our annotations have the same limits."""

_MOST_DIGITS = 64
"""Python refuses to read a very long integer. Go's durations have at most 19 digits that count."""
_SECOND = 10**9
_NANOSECONDS = {
    "ns": 1,
    "us": 10**3,
    "\u00b5s": 10**3,
    "\u03bcs": 10**3,
    "ms": 10**6,
    "s": _SECOND,
    "m": 60 * _SECOND,
    "h": 3600 * _SECOND,
    "d": 86400 * _SECOND,
}


def read_seconds(text: str, *, allows_days: bool = False) -> float | None:
    """Return the seconds of a duration such as `1h30m` or `-1.5s`, or None if the text is no duration."""
    if not re.fullmatch(_DURATION, text) or ("d" in text and not allows_days):
        return None
    seconds = sum(float(number) * (_NANOSECONDS[unit] / _SECOND) for number, unit in re.findall(_PART, text))
    return _read_sign(text) * seconds


def read_option_seconds(text: str) -> float | None:
    """Like `read_seconds`, for the value of an option. It may have days, or be a number of seconds such as `0.5`."""
    if re.fullmatch(_NUMBER, text):
        return float(text)
    return read_seconds(text, allows_days=True)


def read_nanoseconds(text: str) -> int | None:
    """Like `read_seconds`, but exactly as Go does: only with ASCII digits, and without the rounding of a float."""
    if not re.fullmatch(_DURATION, text, re.ASCII) or "d" in text:
        return None
    nanoseconds = 0
    for number, unit in re.findall(_PART, text):
        if len(number) > _MOST_DIGITS:
            return None
        whole, _, fraction = number.partition(".")
        nanoseconds += int(whole + fraction) * _NANOSECONDS[unit] // 10 ** len(fraction)
    return _read_sign(text) * nanoseconds


def _read_sign(text: str) -> int:
    return -1 if text.startswith("-") else 1
