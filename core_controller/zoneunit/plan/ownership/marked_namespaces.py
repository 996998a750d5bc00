"""Gives a name to the namespace that ExternalDNS's marker names, if another one has only asked for it first.

The first one's item has no record, and its provider has refused it. It leaves once its successor has entered, or it
would enter again.
"""

from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.plan.ownership.conflicts import ItemOwner
from core_controller.zoneunit.plan.ownership.entry_rules import entry_conflict
from core_controller.zoneunit.plan.ownership.items import has_item, newest_places
from core_controller.zoneunit.plan.ownership.name_state import NameState
from core_controller.zoneunit.snapshot import ClaimFacts
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.status.previews import is_preview
from libdnsapi.ledger import transitions


def offer_marked_names(name: NameState) -> None:
    """Let the new RecordSets of such a namespace enter."""
    if len(name.group.claims) == 1:
        return
    for key, place in newest_places(name.group.items).items():
        namespace = _find_marked_namespace(place)
        if not namespace or place.item is None:
            continue
        successors = [new.claim.key for new in name.group.claims if _succeeds(name, new, place.item, namespace)]
        if successors:
            name.unproven[key] = successors
            name.offer(key, namespace)


def evict_unproven(name: NameState) -> None:
    """Request the deletion of each such item whose successor enters in this pass."""
    if not name.unproven:
        return
    places = newest_places(name.group.items)
    for key, successors in name.unproven.items():
        place = places[key]
        if place.item is not None and any(name.decisions[new].has_entered for new in successors):
            name.placement.update(place, transitions.hand_over(place.item, successors[0].namespace))


def _find_marked_namespace(place: PlacedItem) -> str:
    """Return the other namespace for which the record at an item's name is marked, or ""."""
    if place.item is None or place.item.is_leaving or place.item.is_delayed or place.is_marked:
        return ""
    if place.status is None or place.status.adoptable is None or not (place.is_reported and place.has_answer):
        return ""
    return place.status.adoptable.marker_namespace or ""


def _succeeds(name: NameState, new: ClaimFacts, old: RecordSetItem, namespace: str) -> bool:
    """Return True for a valid new RecordSet of the namespace that the old item keeps out."""
    claim = new.claim
    if claim.key.namespace != namespace or claim.metadata.deleting or has_item(new) or not name.is_valid(new):
        return False
    # A preview would not keep the old RecordSet from entering again.
    if is_preview(claim.spec.adoption) and not is_preview(old.adoption):
        return False
    return entry_conflict(name.snapshot, name.wanted_item(new), [ItemOwner(old)]) is not None
