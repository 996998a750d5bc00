"""Ends the items that no RecordSet decides about: finished deletions, old copies, duplicates and former claims."""

from collections import Counter

from core_controller.zoneunit.plan.deletion.delays import after_its_claim
from core_controller.zoneunit.plan.ownership.conflicts import displaced_items
from core_controller.zoneunit.plan.ownership.items import newest_places
from core_controller.zoneunit.plan.ownership.name_state import NameState
from core_controller.zoneunit.snapshot import OwnerState
from libdnsapi.api import _transitions as transitions
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.names import RECORDSET_FINALIZER


def clean_up(name: NameState) -> None:
    """Remove old copies of moved items and items whose deletion is over; mark items of former claims as deleted.

    The old copy of a moved item goes first: if it outlived the new one it would count as the item again. It goes only
    once the provider has seen the new copy, because the caches may show a slice that does not exist any more.
    """
    snapshot, group, placement = name.snapshot, name.group, name.placement
    newest = newest_places(group.items)
    places = Counter(placed.item.key for placed in group.items if placed.item is not None)
    claims = {facts.claim.key: facts.claim for facts in group.claims}
    for placed in group.items:
        if placed.item is None:
            continue
        key = placed.item.key
        if newest[key] is not placed:
            if newest[key].is_reported:
                placement.remove(placed, successor=newest[key])
            continue
        was_too_late = (placed.item.is_revoked or placed.item.is_waiting) and placed.is_clean
        if was_too_late and not placed.item.is_leaving:
            placement.update(placed, transitions.request_deletion(placed.item))
        elif group.owners.get(key) is OwnerState.DELETED and not (placed.item.is_leaving or placed.item.is_delayed):
            placement.update(placed, after_its_claim(snapshot, placed.item))
        claim, is_over = claims.get(key), placed.is_clean and not group.awaits_followers
        if placed.item.is_leaving and _is_released(claim, placed.item) and places[key] == 1 and is_over:
            placement.remove(placed)


def _is_released(claim: RecordSet | None, item: RecordSetItem) -> bool:
    """Return True if a deleted item may leave the ledger.

    A deleted RecordSet or a withdrawn delegation must lose its finalizer first.
    """
    if claim is None or RECORDSET_FINALIZER not in claim.metadata.finalizers:
        return True
    return not claim.metadata.deleting and (
        item.is_delayed or claim.child_key is None or claim.spec.type is not item.type
    )


def evict_duplicates(name: NameState) -> None:
    """Request the deletion of the items that lose their name to another item."""
    if any(placed.foreign for placed in name.group.items):
        return  # the provider's marks in foreign slices do not count yet
    for placed in displaced_items(name.snapshot, name.group):
        if placed.item is not None:
            name.placement.update(placed, transitions.request_deletion(placed.item))
            name.evicted.add(placed.item.key)
