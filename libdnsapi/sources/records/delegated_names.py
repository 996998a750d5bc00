"""Keeps a name out of a parent Zone that delegates it to a Zone of another pipeline. Pure.

Example: one pipeline has example.com and another has dev.example.com. Both select an Ingress with api.dev.example.com.
While the parent delegates, no resolver would see its record, so only the child gets one.

`parents` has the rule for Zones of one pipeline.
"""

from collections.abc import Sequence

from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.sources.objects.endpoints import SourceEndpoint
from libdnsapi.sources.pipelines.delegation import delegates, is_above
from libdnsapi.sources.pipelines.routing import ZonePlacement
from libdnsapi.sources.pipelines.visibility import Visibility
from libdnsapi.sources.records.published import has_record, pipeline_key

Placed = tuple[ZonePlacement, list[SourceEndpoint]]
"""A pipeline and Zone, with the endpoints that it gets for one name."""


def drop_delegating_parents(placed: Sequence[Placed], existing: Sequence[RecordSet]) -> list[Placed]:
    """Return the placements of a name without those that a delegation makes useless."""
    remaining = []
    for placement, requests in placed:
        if not _is_left_to_child(placement, requests, placed) or _must_follow(placement, existing):
            remaining.append((placement, requests))
    return remaining


def _is_left_to_child(parent: ZonePlacement, requests: Sequence[SourceEndpoint], placed: Sequence[Placed]) -> bool:
    """Return True if the parent sends resolvers on to a Zone in which another pipeline publishes the same."""
    for child, child_requests in placed:
        if child.pipeline.key == parent.pipeline.key or not _sends_on(parent, child):
            continue
        if any(request.options.pipelines.is_explicit for request in requests):
            return False  # The object has named this pipeline, for example to prepare the end of the delegation.
        if _summarise(requests) <= _summarise(child_requests):
            return True
    return False


def _sends_on(parent: ZonePlacement, child: ZonePlacement) -> bool:
    """Return True if it is known that resolvers get no answer for the child's names from the parent's pipeline."""
    are_public = parent.zone.visibility is Visibility.PUBLIC and child.zone.visibility is Visibility.PUBLIC
    if not are_public or not is_above(parent.zone, child.zone):
        return False
    # An unknown delegation counts as missing: some providers never report one, and the name would have no answer.
    zones = parent.pipeline.zones_containing(child.zone.domain)
    return all(delegates(zone, child.zone) for zone in zones if is_above(zone, child.zone))


def _summarise(requests: Sequence[SourceEndpoint]) -> set[tuple[object, ...]]:
    """Return who asks for what. Pipelines with other options for nodes read one object as different endpoints."""
    return {(request.source, request.type, frozenset(request.values)) for request in requests}


def _must_follow(parent: ZonePlacement, existing: Sequence[RecordSet]) -> bool:
    """Return True if the parent has a RecordSet of the name that stays, and so needs its updates."""
    for record_set in existing:
        if pipeline_key(record_set) != parent.pipeline.key or record_set.zone_key != parent.zone.key:
            continue
        # Resolvers may still ask the parent, and an upgrade deletes no record. A deleted RecordSet counts too,
        # because its record waits for the new one during a change of type.
        if has_record(record_set) or parent.pipeline.policy != "sync":
            return True
    return False
