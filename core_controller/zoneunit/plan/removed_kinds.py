"""Keeps the records of claims that are deleted only because their CRD is removed.

Claims that go with their CRD count as missing, and only lose their finalizer. The ledger stays as it is, so they get
their records back when they are applied again.
"""

from collections.abc import Iterator
from dataclasses import replace

from core_controller.zoneunit.plan.actions import SetFinalizers
from core_controller.zoneunit.plan.ownership.decisions import without_finalizer
from core_controller.zoneunit.plan.unit import zone_release
from core_controller.zoneunit.snapshot import ClaimFacts, NameGroup, OwnerState, UnitSnapshot


def releases(snapshot: UnitSnapshot) -> Iterator[SetFinalizers]:
    """Yield the removal of core's finalizer from Zones and RecordSets that are deleted only with their CRD."""
    if snapshot.is_removed(snapshot.zone):
        yield from zone_release(snapshot.zone, unplaced=False)
    for group in snapshot.groups:
        for facts in group.claims:
            if not _is_missing(snapshot, facts):
                continue
            if (release := without_finalizer(facts, unplaced=False)) is not None:
                yield release


def without_removed(snapshot: UnitSnapshot) -> UnitSnapshot:
    """Return the snapshot without the Zones and RecordSets that are being removed with their CRD."""
    if not snapshot.removed:
        return snapshot
    left = replace(snapshot, groups=tuple(_group(snapshot, group) for group in snapshot.groups))
    if snapshot.is_removed(snapshot.zone):
        left = replace(left, zone=None, parents=())
    return replace(left, orphans=()) if snapshot.is_removed(snapshot.unit) else left


def _is_missing(snapshot: UnitSnapshot, facts: ClaimFacts) -> bool:
    """Return True if a RecordSet is being removed with its CRD, and nobody deleted its Zone or ledger.

    In a deleted Zone the item would be lost with the ledger, so the record is retained instead.
    """
    if not snapshot.is_removed(facts.claim):
        return False
    for zone_or_unit in (snapshot.zone, snapshot.unit):
        if zone_or_unit is not None and zone_or_unit.metadata.deleting and not snapshot.is_removed(zone_or_unit):
            return False
    return True


def _group(snapshot: UnitSnapshot, group: NameGroup) -> NameGroup:
    missing = {facts.claim.key for facts in group.claims if _is_missing(snapshot, facts)}
    return replace(
        group,
        claims=tuple(_without_child(snapshot, facts) for facts in group.claims if facts.claim.key not in missing),
        ending=tuple(zone for zone in group.ending if not snapshot.is_removed(zone)),
        owners={key: OwnerState.MISSING if key in missing else state for key, state in group.owners.items()},
    )


def _without_child(snapshot: UnitSnapshot, facts: ClaimFacts) -> ClaimFacts:
    if facts.child is None or not snapshot.is_removed(facts.child.zone):
        return facts
    return replace(facts, child=replace(facts.child, zone=None, ends=False))
