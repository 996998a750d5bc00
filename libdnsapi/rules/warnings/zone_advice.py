"""Warnings about a Zone's spec that is valid but probably wrong."""

from collections.abc import Iterator

from libdnsapi.api.dns.zone import ZoneSpec
from libdnsapi.api.provider_table import lacks_signing_reports
from libdnsapi.rules.warnings.pattern_advice import warn_of_names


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
    for position, rule in enumerate(spec.allowed_record_sets or ()):
        for number, records in enumerate(rule.records):
            path = f"spec.allowedRecordSets[{position}].records[{number}].name"
            yield from warn_of_names(path, records.name, (spec.domain_name,))
