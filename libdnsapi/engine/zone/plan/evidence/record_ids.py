"""Tells our records from others within one record set, at a provider where each record has an id. Pure."""

from collections.abc import Iterator

from pydantic import JsonValue

from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zone.plan.evidence import fingerprints
from libdnsapi.engine.zone.plan.evidence.record import RecordState


def in_status(state: RecordState, observed: RecordSet) -> tuple[int, ...]:
    """Return the positions of the records whose ids are in the item's status."""
    ids = set(_leaves(state.item.facts.data)) if fingerprints.has_ids(observed) else ()
    return tuple(place for place, handle in enumerate(observed.handles) if handle in ids)


def in_writes(state: RecordState, observed: RecordSet) -> tuple[int, ...]:
    """Return the positions of the records that a stored change of the item writes, or deletes without an answer."""
    written = state.evidence.written
    deleted = state.evidence.unapplied_deletions
    if not (written or deleted) or not fingerprints.has_ids(observed):
        return ()
    return tuple(
        place
        for place, (handle, value) in enumerate(zip(observed.handles, observed.values, strict=True))
        if fingerprints.deleted(handle) in deleted
        or fingerprints.written_id(handle) in written
        or (written and has_fingerprint(state, observed, value, written))
    )


def has_fingerprint(state: RecordState, observed: RecordSet, value: str, prints: frozenset[bytes]) -> bool:
    """Return True if one of the fingerprints is that of the record with this value."""
    # An accepted record is ours even if the provider altered its TTL. Among mixed TTLs, that of one record is unknown.
    ways = {False, state.evidence.applied is not None or observed.ttl is None}
    return any(fingerprints.written(observed, value, state.dialect, value_only=way) in prints for way in ways)


def _leaves(data: JsonValue) -> Iterator[str]:
    """Yield all plain values of JSON data. Each provider has its own form for the ids."""
    if isinstance(data, dict | list):
        for child in data.values() if isinstance(data, dict) else data:
            yield from _leaves(child)
    elif data is not None:
        yield str(data)
