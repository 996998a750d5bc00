"""Reads the TTL flags. Pure."""

import math

from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.notes import SettingOutcome
from libdnsapi.api.durations import read_option_seconds


def seconds(draft: Draft, flag: str) -> int:
    """Return the whole seconds of a duration such as 1m30s; 0 if the flag is not set."""
    found = read_option_seconds(draft.get_value(flag) or "0")
    if found is None or found < 0 or math.isinf(found):
        draft.revise(flag, SettingOutcome.REFUSED, "must be a duration such as 90s or 5m")
        return 0
    return int(found)
