"""Gives the Zone's own namespace a name for which a team only waits. The team's RecordSet then gets a conflict.

The team's wait can end at any moment, so its item is suspended first. If the provider's controller has seen that and
still reports no record, the owner's item enters. Only then does the team's item leave, or it would enter again.
"""

from dataclasses import replace
from datetime import timedelta

from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.plan.acceptance.record_sets import record_verdict
from core_controller.zoneunit.plan.ownership.conflicts import ItemOwner
from core_controller.zoneunit.plan.ownership.decisions import ClaimDecision
from core_controller.zoneunit.plan.ownership.entry_rules import entry_conflict
from core_controller.zoneunit.plan.ownership.items import has_item, newest_places, subject
from core_controller.zoneunit.plan.ownership.name_state import NameState
from core_controller.zoneunit.plan.ownership.returns import returns_to
from core_controller.zoneunit.snapshot import ClaimFacts
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.names import is_wildcard_copy
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.previews import is_preview
from libdnsapi.api.verdicts import refused, undecided
from libdnsapi.ledger import transitions
from libdnsapi.ledger.lifecycle import ItemState, state_of
from libdnsapi.rules.ownership.waiting_teams import SUSPENDED_WAITS

_LOOK_AGAIN = timedelta(minutes=1)
"""After another edit of the ledger, the provider's answer changes no entry at this name, so nothing else wakes it."""


def offer_names_of_waiting_teams(name: NameState) -> None:
    """Find the items that make way for the owner's new RecordSets, and let these enter once the items are stopped."""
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
            if not entry_conflict(name.snapshot, wanted, [ItemOwner(item)]):
                continue
            name.overruled.setdefault(item.key, []).append(wanted.key)
            if _is_stopped(place):
                name.offer(item.key, wanted.key.namespace)


def decide_overruled(name: NameState, facts: ClaimFacts, place: PlacedItem, item: RecordSetItem) -> ClaimDecision:
    """Suspend the item of a team's live RecordSet that makes way."""
    if item.is_allowed:
        name.placement.update(place, transitions.suspend(item))
    if (refusal := record_verdict(name.snapshot, name.zone, facts)) is not None:
        return ClaimDecision(facts, refusal)
    owner = name.overruled[item.key][0]
    message = f"{subject(item)} is not published, because the Zone's owner asks for its name with RecordSet {owner}."
    return ClaimDecision(facts, refused(Reason.RECORD_SET_CONFLICT, message), owner=owner)


def evict_waiting_teams(name: NameState) -> None:
    """Request the deletion of each such item whose name the owner gets in this pass, or tell the owner why it waits."""
    if not name.overruled:
        return
    places = newest_places(name.group.items)
    for key, new_keys in name.overruled.items():
        place = places[key]
        for new_key in new_keys:
            decision = name.decisions[new_key]
            if decision.has_entered and place.item is not None:
                name.placement.update(place, transitions.hand_over(place.item, new_key.namespace))
            elif decision.owner == key:
                message = (
                    f"RecordSet {key} waits for this name, and is being stopped. This one is published after that."
                )
                verdict = undecided(Reason.RECONCILING, message)
                name.decisions[new_key] = replace(decision, verdict=verdict, owner=None, due_in=_LOOK_AGAIN)


def _list_waiting(name: NameState) -> list[tuple[PlacedItem, RecordSetItem]]:
    """Return the items of live RecordSets that yield to the Zone's namespace."""
    if len(name.group.claims) == 1:
        return []
    waiting = []
    for facts in name.group.claims:
        place = newest_places(facts.own_places).get(facts.claim.key)
        if place is None or place.item is None or facts.claim.metadata.deleting:
            continue
        if place.yields_to(name.snapshot.key.namespace) or _is_being_stopped(name, place, place.item):
            waiting.append((place, place.item))
    return waiting


def _is_being_stopped(name: NameState, place: PlacedItem, item: RecordSetItem) -> bool:
    """Return True for a team's suspended item without a record. Its entry may show another wait for a moment."""
    is_teams = item.key.namespace != name.snapshot.key.namespace and not place.foreign
    return is_teams and state_of(item) is ItemState.SUSPENDED and not place.is_marked and not place.has_answer


def _is_stopped(place: PlacedItem) -> bool:
    """Return True if the provider's controller has seen that an item is suspended, and has no write of it open."""
    is_suspended = place.item is not None and not place.item.is_allowed
    return is_suspended and place.has_answer and place.cause in SUSPENDED_WAITS


def _is_owners_newcomer(name: NameState, facts: ClaimFacts) -> bool:
    """Return True for a valid RecordSet of the Zone's namespace that is to publish a record, and has no item yet."""
    claim = facts.claim
    if claim.key.namespace != name.snapshot.key.namespace or claim.metadata.deleting:
        return False
    if has_item(facts) and returns_to(facts) is None:
        return False
    # The copies in that namespace are not the owner's wish.
    if claim.has_copy_key or is_wildcard_copy(claim.metadata.labels):
        return False
    return not is_preview(claim.spec.adoption) and name.is_valid(facts)
