"""Refuses the aliases that admission refused before 0.4.0, unless the pipeline has `spec.compatibility`. Pure.

Otherwise an upgrade would create the Primary beside a published Secondary, and move all traffic.
"""

from collections.abc import Iterable

from libdnsapi._sources.objects.annotations import SourceFinding
from libdnsapi._sources.objects.readings import NEEDS_COMPATIBILITY, WITH_OPT_IN
from libdnsapi._sources.pipelines.model import Pipeline
from libdnsapi._sources.records.merged import Content
from libdnsapi._sources.records.published import set_key
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.externaldns._differences import Difference


def alias_refusal(name: str, pipeline: Pipeline, content: Content, live: Iterable[RecordSet]) -> SourceFinding | None:
    """Return a finding if an alias needs `spec.compatibility`.

    RecordSets that already have such an alias are exempt.
    """
    if pipeline.reading.is_compatible or (unusual := _unusual(content.fields.get("options"))) is None:
        return None
    if any(set_key(record_set) == content.key and _unusual(record_set.spec.options) for record_set in live):
        return None
    note = f"{content.key.at(name)} is not published: {unusual} needs {WITH_OPT_IN}. Published records stay"
    return SourceFinding(NEEDS_COMPATIBILITY, note, pipelines=pipeline.full_name, difference=Difference.UNUSUAL_ALIASES)


def _unusual(options: object) -> str | None:
    if not isinstance(options, dict) or not isinstance(alias := options.get("alias"), dict):
        return None
    if "failover" in options and not alias.get("evaluateTargetHealth"):
        return "a failover alias that does not evaluate its target's health"
    return "an alias to a name with an underscore" if "_" in str(alias.get("dnsName")) else None
