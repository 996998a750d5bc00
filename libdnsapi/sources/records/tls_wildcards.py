"""Finds the wildcards of `spec.tls` that are published already, by dnsapi or by ExternalDNS. Pure.

A wildcard certificate is no request for a wildcard record, so it starts none. But a wildcard that has its RecordSet
goes on following the Ingress, and a migration must not leave behind one that ExternalDNS has published.

Only the provider's controller sees ExternalDNS's markers. So a pipeline with `takeOver` asks it with a *marker query*.
That is a preview, because unlike a probe it must not hold the name: many namespaces may share one certificate. A query
names no source object, so no object gets an Event about it. Once it would take a record over, it becomes an ordinary
RecordSet. Any other query stays while the pipeline has `takeOver`, because ExternalDNS may publish the wildcard later.
"""

from collections.abc import Sequence
from dataclasses import replace

from libdnsapi.api.conditions import ConditionType, find_condition, is_current
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.reasons import Reason
from libdnsapi.api.source_metadata.names import CONTRIBUTORS_ANNOTATION, MARKER_QUERY_ANNOTATION
from libdnsapi.api.status.previews import asks_for_marker, is_preview
from libdnsapi.sources.objects.endpoints import SourceEndpoint
from libdnsapi.sources.pipelines.model import PipelineTable
from libdnsapi.sources.records.desired import desired
from libdnsapi.sources.records.plan import HostSnapshot
from libdnsapi.sources.records.published import group_by_source, was_never_allowed
from libdnsapi.sources.records.recordsets import DesiredRecordSet

_WOULD_TAKE_OVER = frozenset({Reason.WOULD_ADOPT, Reason.WOULD_CORRECT, Reason.WOULD_OVERWRITE})


def mark_published(endpoints: tuple[SourceEndpoint, ...], existing: Sequence[RecordSet]) -> tuple[SourceEndpoint, ...]:
    """Return the endpoints, with a mark on each wildcard of `spec.tls` that these RecordSets show to be published."""
    if not any(endpoint.is_new_tls_wildcard for endpoint in endpoints):
        return endpoints
    publishing = group_by_source(record_set for record_set in existing if not was_never_allowed(record_set))
    has_marker = any(map(has_found_marker, existing))
    return tuple(
        _as_published(endpoint) if has_marker or endpoint.source in publishing else endpoint for endpoint in endpoints
    )


def is_marker_query(record_set: RecordSet) -> bool:
    """Return True if a RecordSet only asks whether ExternalDNS has marked its wildcard."""
    return asks_for_marker(record_set.metadata.annotations, record_set.spec.adoption)


def has_found_marker(record_set: RecordSet) -> bool:
    """Return True if a query would take over a record, which it does only beside the marker of its pipeline."""
    if not is_marker_query(record_set):
        return False
    programmed = find_condition(record_set.status.conditions, ConditionType.PROGRAMMED)
    if programmed is None or not is_current(programmed, record_set.metadata.generation):
        return False
    return programmed.reason in _WOULD_TAKE_OVER


def needs_marker_query(endpoints: Sequence[SourceEndpoint], table: PipelineTable) -> bool:
    """Return True if a name is a new wildcard of `spec.tls`, and some pipeline takes over from ExternalDNS."""
    if not any(endpoint.is_new_tls_wildcard for endpoint in endpoints):
        return False
    return any(pipeline.take_over is not None for pipeline in table.pipelines.values())


def list_marker_queries(snapshot: HostSnapshot, wanted: Sequence[DesiredRecordSet]) -> list[DesiredRecordSet]:
    """Return the queries of a name. A Zone in which some namespace has or wants the name anyway needs none."""
    if not needs_marker_query(snapshot.endpoints, snapshot.table):
        return []
    zones_in_use = {new.zone for new in wanted}
    zones_in_use |= {old.zone_key for old in snapshot.existing if not is_preview(old.spec.adoption)}
    # A query would block the preview of another namespace.
    zones_in_use |= {other.zone_key for other in snapshot.foreign_wildcards if not was_never_allowed(other)}

    unpublished = tuple(_as_published(endpoint) for endpoint in snapshot.endpoints if endpoint.is_new_tls_wildcard)
    queries = []
    for new in desired(snapshot.host, unpublished, snapshot.table, snapshot.existing, snapshot.naming).record_sets:
        if new.pipeline.take_over is not None and new.zone not in zones_in_use:
            queries.append(_as_query(new))
    return queries


def _as_published(endpoint: SourceEndpoint) -> SourceEndpoint:
    if endpoint.through is None or not endpoint.is_new_tls_wildcard:
        return endpoint
    return replace(endpoint, through=replace(endpoint.through, is_published=True))


def _as_query(new: DesiredRecordSet) -> DesiredRecordSet:
    annotations = new.annotations | {MARKER_QUERY_ANNOTATION: "true"}
    del annotations[CONTRIBUTORS_ANNOTATION]
    spec = dict(new.spec)
    if isinstance(adoption := spec["adoption"], dict):
        spec["adoption"] = adoption | {"preview": True}
    return replace(new, contributors=(), annotations=annotations, spec=spec)
