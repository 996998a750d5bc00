"""Decides whether the Zone's quotas have room for a record set.

An item needs a place in each limit that does not count it yet. So edits and returns pass, but a preview or a token that
becomes an ordinary record is new.
"""

from dataclasses import replace

from core_controller.zoneunit.plan.acceptance.deletion_policy import gets_delay
from core_controller.zoneunit.plan.ownership.conflicts import name_conflict
from core_controller.zoneunit.plan.ownership.decisions import ClaimDecision, is_generated
from core_controller.zoneunit.plan.ownership.items import newest_place, newest_places
from core_controller.zoneunit.plan.ownership.name_state import NameState
from core_controller.zoneunit.plan.ownership.successors import foreign_successors, own_successors
from core_controller.zoneunit.quota_room import MAX_EXCESS, Request
from core_controller.zoneunit.snapshot import ClaimFacts
from libdnsapi.api import _transitions as transitions
from libdnsapi.api._lifecycle import Delay
from libdnsapi.api.conditions import Verdict
from libdnsapi.api.dns._adoption import is_preview
from libdnsapi.api.dns.annotations import is_true
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION
from libdnsapi.api.reasons import PREVIEW_REASONS, Reason
from libdnsapi.api.verdicts import refused, undecided
from libdnsapi.dns._quotas import Limit, describe_full_limit
from libdnsapi.dns.ownership import seniority

AWAITS_COMPARISON = undecided(Reason.RECONCILING, "A quota is full. Checking whether the record to adopt exists.")
_EXISTS = PREVIEW_REASONS - {Reason.WOULD_CREATE}


def take_room(name: NameState, facts: ClaimFacts, item: RecordSetItem) -> Verdict | None:
    """Take the places that an item needs, or return why it must wait."""
    claim = facts.claim
    if not (needed := _find_needed(name, facts, item)):
        return None
    full = name.room.take(Request(*seniority(claim.metadata.creation_timestamp, claim.key), item.name, needed))
    texts = [describe_full_limit(one, str(claim.zone_key)) for one in full]
    said = (one.message for one in claim.status.conditions if one.message in texts)  # a second full limit is no news
    return refused(Reason.QUOTA_EXCEEDED, next(said, texts[0])) if texts else None


def build_comparison(name: NameState, facts: ClaimFacts, item: RecordSetItem) -> RecordSetItem | None:
    """Return a preview for an adoption without room, because only the provider knows whether its record exists.

    A pipeline may ask to adopt each of its records. So that a flood of them stays out of the ledger, they get a preview
    only while the Zone's owner allows adoption.
    """
    zone = name.snapshot.zone
    is_invited = zone is not None and is_true(zone.metadata.annotations.get(ALLOW_ADOPTION_ANNOTATION))
    if item.adoption is None or (is_generated(facts.claim) and not is_invited):
        return None
    if any(one.item and not is_preview(one.item.adoption) for one in facts.placed):
        return None
    earlier = facts.claim.metadata.generation - 1  # the real item must be an edit, so that the record is read again
    preview = item.model_copy(update={"adoption": item.adoption | {"preview": True}, "observed_generation": earlier})
    return None if name_conflict(name.snapshot, preview, name.owners_but(item.key)) else preview


def waits_as_preview(decision: ClaimDecision) -> bool:
    """Return True if a RecordSet waits for a quota, and its item publishes nothing."""
    verdict, item = decision.verdict, decision.place.item if decision.place is not None else None
    waits = verdict is not None and (verdict is AWAITS_COMPARISON or verdict.reason == Reason.QUOTA_EXCEEDED)
    return waits and item is not None and is_preview(item.adoption)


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
    names = tuple(sorted(one.name for one in name.snapshot.quotas.find_limits(item) if one.kind == "total")) or None
    return item if names == item.quotas else item.model_copy(update={"quotas": names})


def _find_needed(name: NameState, facts: ClaimFacts, item: RecordSetItem) -> tuple[Limit, ...]:
    quotas = name.snapshot.quotas
    needed = quotas.find_limits(item)
    if needed and (place := newest_place(facts)) and place.item:
        if is_preview(place.item.adoption) and item.adoption is not None and place.reason in _EXISTS:
            return ()
        needed = tuple(one for one in needed if one not in quotas.find_limits(place.item))
    if not needed or any(move.copy is facts for move in name.moves):
        return ()
    olds, others = _find_predecessors(name, facts)
    inherited = quotas.find_limits(olds[others]) if others < len(olds) else ()
    # A name must keep working if it gets more record sets or another namespace. But teams could repeat that for ever.
    may_exceed = any(not old.acme_tokens for old in olds)
    needed = tuple(one for one in needed if one not in inherited)
    return tuple(one for one in needed if not may_exceed or quotas.used.get(one, 0) >= one.most + MAX_EXCESS)


def _find_predecessors(name: NameState, facts: ClaimFacts) -> tuple[list[RecordSetItem], int]:
    """Return the items that a RecordSet replaces, and how many are unpublished or have another successor already."""
    key, places = facts.claim.key, newest_places(name.group.items)
    olds, successors = [], set()
    for place in (places[one.key] for one in name.owners if one.leaving and one.successor_namespace == key.namespace):
        may_answer = place.may_have_record or place.reason == Reason.PASSIVE  # both clusters must admit the same
        if (old := place.item) is None or place.is_clean or not may_answer or is_preview(old.adoption):
            continue
        find = own_successors if old.key.namespace == key.namespace else foreign_successors
        if gets_delay(name.snapshot, old) and not (old.is_delayed or old.is_leaving or old.kept):
            old = transitions.delay(old, Delay(name.snapshot.now, name.snapshot.now))  # fewer members replace it then
        if key in (found := {new.claim.key for new in find(name, old)}):
            olds.append(old)
            successors |= found
    entered = sum(one.key in successors and not one.leaving for one in name.owners_but(key))
    unmarked = (places[old.key] for old in olds if not places[old.key].is_marked)
    return olds, entered + sum(place.reason != Reason.PASSIVE for place in unmarked)
