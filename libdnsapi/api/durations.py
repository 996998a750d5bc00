"""Reads durations such as `1h30m`.

Each place where people write a duration has its own form, mostly because it follows another program. A form is a
regular expression for the whole text. The units mean the same in all forms, and a number without a unit is seconds.
"""

import re

_NUMBER = r"\d+(\.\d+)?"
_GO_NUMBER = r"(\d+(\.\d*)?|\.\d+)"
_GO_UNIT = r"[nu\u00b5\u03bcm]?s|m|h"

API_FIELD = "^([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?$"
"""`deletionDelay` and our annotations. The CRD has this pattern too."""
SETTING = f"{_NUMBER}|({_NUMBER}h)?({_NUMBER}m)?({_NUMBER}s)?({_NUMBER}ms)?"
"""The options of the services."""
TIMEOUT = rf"\d+|[-+]?({_GO_NUMBER}({_GO_UNIT}))+"
"""`--timeout` and similar options of `kubectl dns`: Go's durations, as kubectl takes them, or whole seconds."""
AGE = rf"\+?({_GO_NUMBER}({_GO_UNIT}|d))+"
"""`--since` of `kubectl dns`: Go's durations that are not negative, also with days."""
TTL_ANNOTATION = r"[0-9]+|((\d+(\.\d*)?|\.\d+)([nu\u00b5m]?s|m|h))+"
"""ExternalDNS's annotation `ttl`."""
TTL_FLAG = r"(\d{1,10}(\.\d{1,9})?(ms|[smhd]|$))+"
"""ExternalDNS's flags, such as `--min-ttl`."""
CEL = r"[-+]?(0|(([0-9]{1,18}(\.[0-9]{0,18})?|\.[0-9]{1,18})([nu\u00b5\u03bcm]?s|m|h))+)"
"""`duration()` in CEL, which is Go's `time.ParseDuration`."""

_SECOND = 10**9
_NANOSECONDS = {
    "ns": 1,
    "us": 10**3,
    "\u00b5s": 10**3,
    "\u03bcs": 10**3,
    "ms": 10**6,
    "": _SECOND,
    "s": _SECOND,
    "m": 60 * _SECOND,
    "h": 3600 * _SECOND,
    "d": 86400 * _SECOND,
}


def read_seconds(text: str, form: str) -> float | None:
    """Return a duration in seconds, or None if the text is empty or does not have this form."""
    parts = _read_parts(text, form)
    return _read_sign(text) * sum(float(number) * (unit / _SECOND) for number, unit in parts) if parts else None


def read_nanoseconds(text: str, form: str) -> int | None:
    """Like `read_seconds`, but exact. A float loses nanoseconds in long durations."""
    parts = _read_parts(text, form)
    exact = (int(number.replace(".", "")) * unit // 10 ** len(number.partition(".")[2]) for number, unit in parts)
    return _read_sign(text) * sum(exact) if parts else None


def _read_parts(text: str, form: str) -> list[tuple[str, int]]:
    """Return each number with the nanoseconds of its unit."""
    if not re.fullmatch(form, text):
        return []
    return [(number, _NANOSECONDS[unit]) for number, unit in re.findall(r"([\d.]+)([^\d.]*)", text)]


def _read_sign(text: str) -> int:
    return -1 if text.startswith("-") else 1
