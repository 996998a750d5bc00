"""Ends the items that no RecordSet decides about: finished deletions, old copies, duplicates and former claims."""

from collections import Counter

from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.plan.deletion.delays import after_its_claim
from core_controller.zoneunit.plan.ownership.conflicts import displaced_items
from core_controller.zoneunit.plan.ownership.items import newest_places
from core_controller.zoneunit.plan.ownership.name_state import NameState
from core_controller.zoneunit.snapshot import OwnerState
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.names import RECORDSET_FINALIZER
from libdnsapi.ledger import transitions


def clean_up(name: NameState) -> None:
    """Remove old copies of moved items and items whose deletion is over; mark items of former claims as deleted."""
    group = name.group
    newest = newest_places(group.items)
    copies = Counter(place.item.key for place in group.items if place.item is not None)
    claims = {facts.claim.key: facts.claim for facts in group.claims}
    for place in group.items:
        item = place.item
        if item is None:
            continue

        if newest[item.key] is not place:
            # The old copy of a moved item goes only once the provider has seen the new one, because the caches may
            # show a slice that does not exist any more.
            if newest[item.key].is_reported:
                name.placement.remove(place, successor=newest[item.key])
        elif not item.is_leaving:
            _note_missed_deletion(name, place, item)
        elif _is_deletion_over(name, place) and _is_released(claims.get(item.key), item):
            # The old copy goes first: if it outlived the new one, it would count as the item again.
            if copies[item.key] == 1:
                name.placement.remove(place)


def _note_missed_deletion(name: NameState, place: PlacedItem, item: RecordSetItem) -> None:
    """Update an item without a request to delete, if its record or its RecordSet has gone nevertheless."""
    if place.is_clean and (item.is_revoked or item.is_waiting):
        # Core took its request back too late. Only an item with a request can leave the ledger and free its name.
        name.placement.update(place, transitions.request_deletion(item))
    elif name.group.owners.get(item.key) is OwnerState.DELETED and not item.is_delayed:
        # The RecordSet went without core's release, so no other step would ever delete its record.
        name.placement.update(place, after_its_claim(name.snapshot, item))


def _is_deletion_over(name: NameState, place: PlacedItem) -> bool:
    """Return True if the record is deleted, and all followers know it. After a crash, the item is their only proof."""
    return place.is_clean and not name.group.awaits_followers


def _is_released(claim: RecordSet | None, item: RecordSetItem) -> bool:
    """Return True if a deleted item may leave the ledger.

    A deleted RecordSet or a withdrawn delegation must lose its finalizer first. Otherwise its item would seem lost.
    """
    if claim is None or RECORDSET_FINALIZER not in claim.metadata.finalizers:
        return True
    if claim.metadata.deleting:
        return False
    is_withdrawn = claim.child_key is not None and claim.spec.type is item.type and not item.is_delayed
    return not is_withdrawn


def evict_duplicates(name: NameState) -> None:
    """Request the deletion of the items that lose their name to another item."""
    if any(placed.foreign for placed in name.group.items):
        return  # the provider's marks in foreign slices do not count yet
    for placed in displaced_items(name.snapshot, name.group):
        if placed.item is not None:
            name.placement.update(placed, transitions.request_deletion(placed.item))
            name.evicted.add(placed.item.key)
