"""Decides whether the Zone's quotas have room for a record set.

An item needs a place in each limit that does not count it yet. So edits and returns pass, but a preview or a token that
becomes an ordinary record is new. `quota_previews.py` has the exception for records that exist at the provider.
"""

from dataclasses import replace

from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.facts.quota_room import MAX_EXCESS, Request
from core_controller.zoneunit.plan.acceptance.deletion_policy import gets_delay
from core_controller.zoneunit.plan.ownership.decisions import ClaimDecision
from core_controller.zoneunit.plan.ownership.items import newest_place, newest_places
from core_controller.zoneunit.plan.ownership.name_state import NameState
from core_controller.zoneunit.plan.ownership.quota_previews import is_quota_verdict, takes_over_record
from core_controller.zoneunit.plan.ownership.successors import foreign_successors, own_successors
from core_controller.zoneunit.snapshot import ClaimFacts
from libdnsapi.api.conditions import Verdict
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.previews import is_preview
from libdnsapi.api.verdicts import refused
from libdnsapi.ledger import transitions
from libdnsapi.ledger.lifecycle import Delay
from libdnsapi.rules.access.quotas import Limit, describe_full_limit
from libdnsapi.rules.ownership.owners import seniority


def take_room(name: NameState, facts: ClaimFacts, item: RecordSetItem) -> Verdict | None:
    """Take the places that an item needs, or return why it must wait."""
    claim = facts.claim
    needed = _find_needed(name, facts, item)
    if not needed:
        return None
    full = name.room.take(Request(*seniority(claim.metadata.creation_timestamp, claim.key), item.name, needed))
    if not full:
        return None

    messages = [describe_full_limit(limit, str(claim.zone_key)) for limit in full]
    for condition in claim.status.conditions:
        if condition.message in messages:
            return refused(Reason.QUOTA_EXCEEDED, condition.message)  # a second full limit is no news
    return refused(Reason.QUOTA_EXCEEDED, messages[0])


def waits_as_preview(decision: ClaimDecision) -> bool:
    """Return True if a RecordSet waits for a quota, and its item publishes nothing."""
    item = decision.place.item if decision.place is not None else None
    return item is not None and is_preview(item.adoption) and is_quota_verdict(decision.verdict)


def store_totals(name: NameState) -> None:
    """Write into the stored items which totals count them, for the time when their namespace is gone."""
    snapshot, placement = name.snapshot, name.placement
    if snapshot.zone is None or snapshot.unit is None or snapshot.unit.metadata.deleting:
        return
    for key, place in newest_places(name.group.items).items():
        item = placement.find_outcome(place)
        if item is None or item.is_leaving or key in name.group.unreadable:
            continue
        if (counted := with_totals(name, item)) is not item:
            placement.update(replace(place, item=item), counted)


def with_totals(name: NameState, item: RecordSetItem) -> RecordSetItem:
    """Return an item with the names of the totals that count it."""
    limits = name.snapshot.quotas.find_limits(item)
    names = tuple(sorted(limit.name for limit in limits if limit.kind == "total")) or None
    return item if names == item.quotas else item.model_copy(update={"quotas": names})


def _find_needed(name: NameState, facts: ClaimFacts, item: RecordSetItem) -> tuple[Limit, ...]:
    """Return the limits in which an item needs a free place."""
    quotas = name.snapshot.quotas
    needed = quotas.find_limits(item)
    if not needed:
        return ()

    place = newest_place(facts)
    if place is not None and place.item is not None:
        if takes_over_record(name.snapshot, place, item):
            return ()  # the record exists already, and a quota never stops a recovery
        # An edit or a return keeps the places of its stored item.
        needed = _subtract_limits(needed, quotas.find_limits(place.item))
        if not needed:
            return ()

    if any(move.copy is facts for move in name.moves):
        return ()  # a move to another namespace adds no record
    return _find_needed_as_successor(name, facts, needed)


def _find_needed_as_successor(name: NameState, facts: ClaimFacts, needed: tuple[Limit, ...]) -> tuple[Limit, ...]:
    """Return the limits of `needed` that remain if a RecordSet replaces other records."""
    quotas = name.snapshot.quotas
    predecessors, used_up = _find_predecessors(name, facts)
    if not predecessors:
        return needed

    # Each published predecessor passes its places on to one successor.
    if used_up < len(predecessors):
        needed = _subtract_limits(needed, quotas.find_limits(predecessors[used_up]))

    # Tokens pass a full quota, so replacing one must not lead past it.
    if all(old.acme_tokens for old in predecessors):
        return needed

    # A name must keep working if it gets more record sets or another namespace. But teams could repeat that for ever.
    return tuple(limit for limit in needed if quotas.used.get(limit, 0) >= limit.most + MAX_EXCESS)


def _subtract_limits(limits: tuple[Limit, ...], counted: tuple[Limit, ...]) -> tuple[Limit, ...]:
    return tuple(limit for limit in limits if limit not in counted)


def _find_predecessors(name: NameState, facts: ClaimFacts) -> tuple[list[RecordSetItem], int]:
    """Return the items that a RecordSet replaces, and how many are unpublished or have another successor already."""
    key = facts.claim.key
    places = newest_places(name.group.items)
    predecessors = []
    all_successors = set[ObjectKey]()
    unpublished = 0
    for owner in name.owners:
        if not owner.leaving or owner.successor_namespace != key.namespace:
            continue
        place = places[owner.key]
        old = _read_replaceable(name, place)
        if old is None:
            continue
        find_successors = own_successors if old.key.namespace == key.namespace else foreign_successors
        successors = {new.claim.key for new in find_successors(name, old)}
        if key not in successors:
            continue
        predecessors.append(old)
        all_successors |= successors
        if not place.is_marked and place.reason != Reason.PASSIVE:
            unpublished += 1

    entered = sum(owner.key in all_successors and not owner.leaving for owner in name.owners_but(key))
    return predecessors, entered + unpublished


def _read_replaceable(name: NameState, place: PlacedItem) -> RecordSetItem | None:
    """Return a leaving item as its successors will find it, or None if it has no record to replace."""
    old = place.item
    may_answer = place.may_have_record or place.reason == Reason.PASSIVE  # both clusters must admit the same
    if old is None or place.is_clean or not may_answer or is_preview(old.adoption):
        return None
    has_left = old.is_delayed or old.is_leaving or old.kept
    if gets_delay(name.snapshot, old) and not has_left:
        return transitions.delay(old, Delay(name.snapshot.now, name.snapshot.now))  # fewer members replace it then
    return old
