"""Asks the API server which deleted objects of a snapshot only went with their CRD."""

from collections.abc import Iterator
from dataclasses import replace

from core_controller.zoneunit.snapshot import ClaimFacts, NameGroup, UnitSnapshot
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import KubernetesObject, ResourceType
from libdnsapi.ledger.lifecycle import successor_of
from libdnsapi.runtime.definitions import read_definition
from libdnsapi.runtime.kubernetes import Kubernetes


async def with_removals(client: Kubernetes, snapshot: UnitSnapshot) -> UnitSnapshot:
    """Add to a snapshot which objects are deleted only with their CRD. Without a new deletion, no request is made."""
    if any(map(_has_lost_successor, snapshot.groups)) and (await read_definition(client, RECORD_SETS)).is_removed:
        snapshot = replace(snapshot, lacks_record_sets=True)

    deleted = [(kind, found.metadata) for kind, found in _objects(snapshot) if found and found.metadata.deleting]
    if not deleted:
        return snapshot
    definitions = {kind: await read_definition(client, kind) for kind in dict(deleted)}

    # A deleted ledger deletes the records of items without a RecordSet. That must not follow from a removed CRD.
    if snapshot.orphans and (await read_definition(client, RECORD_SETS)).is_removed:
        snapshot = replace(snapshot, orphans=())
    removed = frozenset(metadata.uid for kind, metadata in deleted if definitions[kind].took(metadata))
    return replace(snapshot, removed=removed)


def _has_lost_successor(group: NameGroup) -> bool:
    """Return True if a waiting record's successor has just gone. A refused one has no finalizer that shows why."""
    live = {facts.claim.key for facts in group.claims if not facts.claim.metadata.deleting}
    delayed = (place.item for place in group.items if place.item and place.item.is_delayed)
    return any(item.replaced_by and not item.orphaned and successor_of(item) not in live for item in delayed)


def _objects(snapshot: UnitSnapshot) -> Iterator[tuple[ResourceType, KubernetesObject | None]]:
    yield ZONES, snapshot.zone
    yield ZONE_UNITS, snapshot.unit
    for group in snapshot.groups:
        for zone in group.ending:
            yield ZONES, zone
    for group in snapshot.groups:
        for facts in group.claims:
            if not _is_requested(facts):
                yield RECORD_SETS, facts.claim
            if facts.child is not None:
                yield ZONES, facts.child.zone


def _is_requested(facts: ClaimFacts) -> bool:
    """Return True if the ledger already requests a RecordSet's deletion. That was decided while the CRD existed."""
    leaving = [place.item.is_leaving for place in facts.placed if place.item is not None]
    return bool(leaving) and all(leaving)
