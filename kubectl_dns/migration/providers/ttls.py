"""Reads the TTL flags. Pure."""

import re

from kubectl_dns.migration.draft import Draft
from kubectl_dns.migration.notes import Fate

_UNITS = {"ms": 0.001, "s": 1, "m": 60, "h": 3600, "d": 86400, "": 1}
_PART = r"(\d{1,10}(?:\.\d{1,9})?)(ms|[smhd]|$)"


def seconds(draft: Draft, flag: str) -> int:
    """Return the whole seconds of a duration such as 1m30s; 0 if the flag is not set."""
    text = draft.one(flag)
    if not re.fullmatch(f"(?:{_PART})*", text):
        draft.revise(flag, Fate.REFUSED, "must be a duration such as 90s or 5m")
        return 0
    return int(sum(float(number) * _UNITS[unit] for number, unit in re.findall(_PART, text)))
