"""Keeps a record for the grace time if its object still asks for it, but a change elsewhere prevents that. Pure."""

from collections.abc import Iterable, Sequence

from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.sources.objects.annotations import SourceFinding
from libdnsapi.sources.objects.endpoints import (
    ALREADY_REPORTED,
    NOT_SELECTED,
    SourceEndpoint,
    SourceKey,
    WithheldCause,
    interchangeable,
)
from libdnsapi.sources.pipelines.model import PipelineTable
from libdnsapi.sources.pipelines.routing import route
from libdnsapi.sources.records.published import group_by_source, pipeline_key, set_key, targets_of
from libdnsapi.sources.records.recordsets import Desired
from libdnsapi.sources.records.wanted_index import WantedIndex

Held = tuple[SourceKey, WithheldCause]
"""A source object, and the reason why its requested records are withheld."""


def held_by(record_set: RecordSet, wanted: WantedIndex, table: PipelineTable) -> set[Held]:
    """Return the objects for which a RecordSet stays until their grace time is over.

    If an object still gets the name, this covers the values that it lost. Otherwise it covers the whole RecordSet.
    """
    key = pipeline_key(record_set)
    pipeline = table.get(key) if key is not None else None
    if pipeline is None or pipeline.policy != "sync":
        return set()

    withheld = wanted.list_withheld(record_set)
    if not withheld:
        return set()

    is_type_left_out = record_set.spec.type not in pipeline.selection.types
    targets = targets_of(record_set)
    held = set()
    for endpoint, only_in in withheld:
        cause = endpoint.withheld
        if cause is None or cause.over:
            continue
        # A cause that applies to other pipelines must not delay the deletions of this one.
        if not endpoint.is_for(pipeline.reading) or only_in not in (None, key):
            continue
        loses_all = is_type_left_out or (endpoint.source, key) not in wanted.desired.published_in
        if loses_all or not targets.isdisjoint(endpoint.values):
            held.add((endpoint.source, cause))
    return held


def why_gone(record_set: RecordSet, wanted: WantedIndex) -> str:
    """Return why a RecordSet is deleted."""
    for endpoint, _ in wanted.list_withheld(record_set):
        cause = endpoint.withheld
        if cause is not None:
            return cause.ended or cause.note

    own = set_key(record_set)
    replacing = set()
    candidates = wanted.list_conflicting(own) if own.identifier else wanted.desired.record_sets
    for new in candidates:
        is_like_it = not own.identifier and new.type in interchangeable(own.type)
        if is_like_it or own.excludes(new.set_key):
            replacing.add(str(new.set_key))
    others = sorted(replacing)
    return f"{' and '.join(others)} takes its place" if others else "no object asks for it any more"


def report_unpublished(
    name: str, wanted: Desired, existing: Sequence[RecordSet], table: PipelineTable
) -> list[tuple[SourceKey, SourceFinding]]:
    """Report to each object why a name that it requests is not published."""
    first: dict[SourceKey, SourceEndpoint] = {}
    for endpoint, _ in wanted.withheld:
        if endpoint.withheld in (None, ALREADY_REPORTED):
            continue
        if endpoint.source not in first or _rank(endpoint) < _rank(first[endpoint.source]):
            first[endpoint.source] = endpoint

    if not first:
        return []

    served = {source for source, _ in wanted.published_in}.union(group_by_source(existing))
    findings = []
    for source, endpoint in first.items():
        if source in served:
            continue
        findings += [(source, finding) for finding in _reasons(name, endpoint, table)]
    return findings


def _reasons(name: str, endpoint: SourceEndpoint, table: PipelineTable) -> Iterable[SourceFinding]:
    """Yield why a name is not published. A name outside all pipelines counts only if the object asks for DNS."""
    found = route(endpoint, table)
    concerned = (*(placement.pipeline for placement in found.placements), *found.unselected)
    if not concerned and not found.held:
        yield from found.findings
    elif (cause := endpoint.withheld) is not None:
        is_unread = bool(concerned) and not any(pipeline.selection.reads(endpoint) for pipeline in concerned)
        if is_unread and cause.reason != NOT_SELECTED:
            return
        pipelines = ",".join(pipeline.full_name for pipeline in concerned)
        note = f"{name} is not published: {cause.note}"
        yield SourceFinding(cause.reason, note, cause.warning, pipelines, quiet=cause.quiet, report_after_delay=True)


def _rank(endpoint: SourceEndpoint) -> int:
    """Rank a pipeline's intended exclusions last, so that they do not hide why another pipeline publishes nothing."""
    cause = endpoint.withheld
    if cause is None or cause.reason != NOT_SELECTED:
        return 0
    return int(cause.quiet) + int(not cause.warning)
