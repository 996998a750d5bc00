"""Warnings about a Zone's spec that is valid but probably wrong."""

import re
from collections.abc import Iterator

from libdnsapi.api._domains import is_below
from libdnsapi.api._providers import lacks_signing_reports
from libdnsapi.api.dns.zone import ZoneSpec
from libdnsapi.dns._placeholders import parse_pattern

_GLOB = re.compile(r"[a-z0-9-]\*", re.IGNORECASE)
"""Finds a star after a normal character. It repeats that character, but users usually mean any text."""


def zone_advice(spec: ZoneSpec) -> Iterator[str]:
    """Yield the warnings about a Zone's patterns, and about a `spec.dnssec` that cannot work."""
    yield from _warn_of_patterns(spec)
    # The Provider's own rules refuse a state.
    only_watches = spec.dnssec is not None and spec.dnssec.state is None
    if only_watches and lacks_signing_reports(spec.provider.name):
        yield (
            "spec.dnssec cannot work, because this provider reports no keys; "
            "remove it, and write the DS into rdata.values of the parent's RecordSet"
        )


def _warn_of_patterns(spec: ZoneSpec) -> Iterator[str]:
    """Yield warnings for patterns of full names, patterns that look like file name patterns, and risky placeholders."""
    for position, rule in enumerate(spec.allowed_record_sets or ()):
        for number, records in enumerate(rule.records):
            pattern = records.name.pattern
            path = f"spec.allowedRecordSets[{position}].records[{number}].name.pattern"
            yield from (f"{path} {text}" for text in parse_pattern(pattern).advice)
            if is_below(pattern.replace("\\", "").rstrip("$"), spec.domain_name):
                full = f"www.{spec.domain_name}"
                yield f"{path} ends with the Zone's domain; patterns match relative names: www, not {full}"
            elif _GLOB.search(pattern):
                yield f"{path} is a regular expression, in which * repeats the character before it; any text is .*"
