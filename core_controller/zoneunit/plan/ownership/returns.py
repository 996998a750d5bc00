"""Decides about the key of a waiting item when a claim with that name is created again.

A claim for the same record set gets the item back. For any other, the item first moves to a key that no claim can have:
core adds a copy to the same ledger object, the provider gives the mark to the copy, and core removes the original.
"""

from hashlib import sha256

from core_controller.zoneunit.facts.placed_items import PlacedItem, is_item_of
from core_controller.zoneunit.plan.ownership.decisions import ClaimDecision, accepted_claim
from core_controller.zoneunit.plan.ownership.items import newest_place, newest_places
from core_controller.zoneunit.plan.ownership.name_state import NameState
from core_controller.zoneunit.snapshot import ClaimFacts, NameGroup, OwnerState
from libdnsapi.api.deletions.delay import MOVED_SEPARATOR, WITHDRAWAL
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.previews import is_preview
from libdnsapi.api.verdicts import undecided
from libdnsapi.ledger import transitions
from libdnsapi.ledger.edits import LedgerRef

AWAITS_PROVIDER = undecided(
    Reason.RECONCILING, "Waiting for the provider controller to report on the record of the earlier RecordSet."
)


def returns_to(facts: ClaimFacts) -> PlacedItem | None:
    """Return the ledger item with a delayed deletion that a recreated RecordSet wants back, or None.

    The RecordSet competes for the DNS name like a new one.
    """
    claim = facts.claim
    place = newest_place(facts)
    if place is None or place.item is None or not place.item.is_delayed or claim.metadata.deleting:
        return None
    return place if is_item_of(place.item, claim) and not is_preview(claim.spec.adoption) else None


def waits_in(group: NameGroup, facts: ClaimFacts) -> LedgerRef | None:
    """Return the ledger object in which a claim's record set waits, under any key of its namespace, or None."""
    claim = facts.claim
    if is_preview(claim.spec.adoption):
        return None  # it publishes nothing, so it takes no record back
    for place in newest_places(group.items).values():
        item = place.item
        if item and item.is_waiting and item.key.namespace == claim.key.namespace and is_item_of(item, claim):
            return place.ref
    return None


def take_back(name: NameState, facts: ClaimFacts, place: PlacedItem, wanted: RecordSetItem) -> ClaimDecision:
    """Give a recreated RecordSet its old ledger item back, once it is certain that no deletion was sent."""
    item = place.item
    if item is None or not _is_reusable(place, item):
        return ClaimDecision(facts, AWAITS_PROVIDER)
    if any(owner.key == moved_key(item) for owner in name.owners):
        return ClaimDecision(facts, AWAITS_PROVIDER)  # the item has begun to move, and its copy may get the mark

    back = transitions.reactivate(item, wanted)
    name.placement.update(place, back)
    return ClaimDecision(facts, accepted_claim(facts), PlacedItem(place.ref, back, None))


def until_proven(place: PlacedItem, wanted: RecordSetItem) -> RecordSetItem:
    """Return the wanted ledger item, keeping its `returned` flag until the provider confirms the record as ours."""
    if place.item is None or not place.item.returned:
        return wanted
    is_proven = place.is_programmed and not place.unobserved and place.item.is_allowed
    return wanted if is_proven else transitions.await_proof(wanted)


def moved_key(item: RecordSetItem) -> ObjectKey:
    """Return the new key for a deleted RecordSet's ledger item whose key is needed again. It is unique per deletion."""
    digest = sha256(f"{item.key} {item.name} {item.type} {item.set_identifier} {item.waiting_since}".encode())
    return ObjectKey(item.key.namespace, f"{item.key.name[:240]}{MOVED_SEPARATOR}{digest.hexdigest()[:12]}")


def free_key(name: NameState, place: PlacedItem, item: RecordSetItem) -> bool:
    """Plan the next step of moving a deleted RecordSet's ledger item to a new key. Return False if it does not move."""
    key = moved_key(item)
    copy = next((other for other in name.group.items if other.item is not None and other.item.key == key), None)
    # A withdrawn delegation has no delay, so its deletion is not taken back for a move.
    is_needed = _is_key_needed(name.group, item) and item.skips_delay != WITHDRAWAL

    if copy is not None:
        if copy.is_marked:
            name.placement.remove(place)  # not earlier, because the mark is the only proof that the record is ours
        elif not is_needed:
            name.placement.remove(copy)
        return True
    if not is_needed:
        return False

    if item.is_leaving:
        # The item is copied only when it is certain that no deletion was sent.
        name.placement.update(place, transitions.revoke(item, name.snapshot.now))
    elif place.is_marked and _is_reusable(place, item):
        item = transitions.end_revocation(item)
        name.placement.update(place, item)
        name.placement.add(place.ref, transitions.copy_to(item, key.name))
    return True


def is_copy(group: NameGroup, item: RecordSetItem) -> bool:
    """Return True if a ledger item is a copy under a new key, and its original still exists."""
    if not item.moved_from:
        return False
    return any(place.item and moved_key(place.item) == item.key for place in group.items)


def _is_key_needed(group: NameGroup, item: RecordSetItem) -> bool:
    """Return True if a RecordSet has the key of a waiting item, and cannot take that item back."""
    if group.owners[item.key] is OwnerState.DELETED:
        return True  # it asks for another record set
    for facts in group.claims:
        claim = facts.claim
        if claim.key == item.key and not claim.metadata.deleting and is_preview(claim.spec.adoption):
            return True
    return False


def _is_reusable(place: PlacedItem, item: RecordSetItem) -> bool:
    """Return True if a waiting item's entry is current, and no deletion of its record can be on its way."""
    if item.is_leaving or place.is_clean:
        return False  # the deletion may have been sent, or is complete
    if place.foreign or place.has_saved_result:
        return False  # the entry is from another ledger or from a backup
    if item.is_revoked:
        return place.is_settled  # only the provider knows whether the revocation came in time

    # An item that comes back owns only the content in its digest. An old mark has none until the provider
    # has seen the delay.
    lacks_digest = place.is_marked and not place.has_digest
    return not (lacks_digest and place.unobserved)
