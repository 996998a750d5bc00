"""Gives the Zone's own namespace a name for which a team only waits. The team's RecordSet then gets a conflict.

The team's item leaves only once the owner's is in the ledger. Otherwise the team, which asked first, would enter again.
"""

from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.plan.ownership.conflicts import ItemOwner
from core_controller.zoneunit.plan.ownership.entry_rules import entry_conflict
from core_controller.zoneunit.plan.ownership.items import has_item, newest_places
from core_controller.zoneunit.plan.ownership.name_state import NameState
from core_controller.zoneunit.snapshot import ClaimFacts
from libdnsapi.api import _transitions as transitions
from libdnsapi.api._acme import is_wildcard_copy
from libdnsapi.api.dns._adoption import is_preview
from libdnsapi.api.dns.zoneunit import RecordSetItem


def offer_names_of_waiting_teams(name: NameState) -> None:
    """Let the owner's new RecordSets enter in spite of such items."""
    waiting = _list_waiting(name)
    if not waiting:
        return
    waiting_keys = {item.key for _, item in waiting}
    others = [owner for owner in name.owners if owner.key not in waiting_keys]

    for new in name.group.claims:
        if not _is_owners_newcomer(name, new):
            continue
        wanted = name.wanted_item(new)
        if entry_conflict(name.snapshot, wanted, [owner for owner in others if owner.key != wanted.key]):
            continue  # it could not enter anyway
        for place, item in waiting:
            if entry_conflict(name.snapshot, wanted, [ItemOwner(item)]):
                name.offer(item.key, wanted.key.namespace)
                name.overruled.append((place, wanted.key))


def evict_waiting_teams(name: NameState) -> None:
    """Request the deletion of each such item whose name the owner gets in this pass."""
    for place, new_key in name.overruled:
        decision = name.decisions[new_key]
        has_entered = decision.place is not None and decision.verdict is not None and decision.verdict.is_true
        if has_entered and place.item is not None:
            name.placement.update(place, transitions.hand_over(place.item, new_key.namespace))


def _list_waiting(name: NameState) -> list[tuple[PlacedItem, RecordSetItem]]:
    if len(name.group.claims) == 1:
        return []
    waiting = []
    for place in newest_places(name.group.items).values():
        if place.item is not None and place.yields_to(name.snapshot.key.namespace):
            waiting.append((place, place.item))
    return waiting


def _is_owners_newcomer(name: NameState, facts: ClaimFacts) -> bool:
    """Return True for a valid RecordSet of the Zone's namespace that is to publish a record, and has no item yet."""
    claim = facts.claim
    if claim.key.namespace != name.snapshot.key.namespace or claim.metadata.deleting or has_item(facts):
        return False
    # The copies in that namespace are not the owner's wish.
    if claim.has_copy_key or is_wildcard_copy(claim.metadata.labels):
        return False
    return not is_preview(claim.spec.adoption) and name.is_valid(facts)
