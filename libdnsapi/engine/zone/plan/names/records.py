"""Decides about one name at a time: first about each record set, then whether the decisions fit together. Pure."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime

from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.dns.record_set_key import RecordSetKey
from libdnsapi.engine.zone.model import outcomes
from libdnsapi.engine.zone.model.changes import ChangeGroup
from libdnsapi.engine.zone.model.decisions import Complete, Wait
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.outcomes import RecordOutcome
from libdnsapi.engine.zone.model.snapshot import earliest
from libdnsapi.engine.zone.plan.evidence.context import ZoneContext
from libdnsapi.engine.zone.plan.evidence.record import RecordState
from libdnsapi.engine.zone.plan.names.decision import Successor, decide_leaving, decide_staying, decide_withheld
from libdnsapi.engine.zone.plan.names.delays import waiting_outcome
from libdnsapi.engine.zone.plan.names.dependent_names import refuse_harm_to_other_names
from libdnsapi.engine.zone.plan.names.dnssec_delegations import wait_for_delegation
from libdnsapi.engine.zone.plan.names.dnssec_guard import keep_chain
from libdnsapi.engine.zone.plan.names.draft import NameDraft
from libdnsapi.engine.zone.plan.names.groups import refuse_blocked, refuse_joining
from libdnsapi.engine.zone.plan.names.other_types import bind_removals, find_confirmed, has_open_offer
from libdnsapi.engine.zone.plan.names.pending import busy, decide_busy, hold_completion
from libdnsapi.engine.zone.plan.names.put_backs import put_back
from libdnsapi.engine.zone.plan.names.refusals import invalid_adoption
from libdnsapi.engine.zone.plan.names.settled import is_settled
from libdnsapi.engine.zone.plan.names.sizes import refuse_oversized
from libdnsapi.engine.zone.plan.names.successors import wait_for_successors
from libdnsapi.engine.zone.plan.names.unmanaged_waits import refuse_harmful


@dataclass(slots=True)
class RecordPlan:
    """The decisions about all names: new results, and groups of changes to send."""

    outcomes: dict[ObjectKey, RecordOutcome] = field(default_factory=dict)
    groups: list[ChangeGroup] = field(default_factory=list)
    later: list[ChangeGroup] = field(default_factory=list)
    """Changes that follow another group of the same name, because both are too large for one batch."""
    withdrawn: set[ObjectKey] = field(default_factory=set)
    """Items whose records are being removed from somebody else's record sets."""
    open_names: set[str] = field(default_factory=set)
    """Names that are not settled."""
    retry_at: datetime | None = None
    retries: dict[str, datetime] = field(default_factory=dict)
    """The same for each name that has such a time."""
    unsure: set[str] = field(default_factory=set)
    """Names whose decision waits for a second read."""


def decide_records(items: Mapping[str, Sequence[Item]], context: ZoneContext) -> RecordPlan:
    """Plan the changes of record sets. `items` must contain all items of each of its DNS names."""
    plan = RecordPlan()
    for name, at_name in items.items():
        states = list(map(context.state_of, at_name))
        if is_settled(states, context) and not any(has_open_offer(state, context) for state in states):
            continue
        draft = _decide_with_removals(name, states, context)
        if not _waits_for_its_change(states, draft, context):
            plan.open_names.add(name)
        plan.outcomes.update(draft.outcomes)
        plan.later.extend(draft.later)
        plan.withdrawn.update(draft.kept)
        if draft.unsure:
            plan.unsure.add(name)
        group = draft.group(context.dialect)
        if group is not None:
            plan.groups.append(group)
        if draft.retry_at is not None:
            plan.retries[name] = draft.retry_at
            plan.retry_at = earliest(draft.retry_at, plan.retry_at)
    return plan


def _decide_with_removals(name: str, states: Sequence[RecordState], context: ZoneContext) -> NameDraft:
    """Decide as if the confirmed other types were deleted. If their item then gets no record, they stay."""
    seen = context.records.get(name, ())
    for state in states:
        if going := find_confirmed(state, context):
            draft = decide_name(states, NameDraft(name, seen, deletes={other.key: other for other in going}), context)
            if bind_removals(state, going, states, draft):
                return draft
    return decide_name(states, NameDraft(name, seen), context)


def _waits_for_its_change(states: Sequence[RecordState], draft: NameDraft, context: ZoneContext) -> bool:
    """Return True if nothing is left to do at a name until its pending changes are complete."""
    if draft.affected or draft.retry_at is not None or context.denied is not None or draft.name in context.stale_names:
        return False
    if not all(state.evidence.open for state in states):
        return False
    decided = (state for state in states if state.key in draft.outcomes)
    return all(outcomes.says_nothing_new(state.item, draft.outcomes[state.key]) for state in decided)


def decide_name(states: Sequence[RecordState], draft: NameDraft, context: ZoneContext) -> NameDraft:
    """Decide about the items of one name. After `_decide_each`, only `put_back` adds a change.

    The checks are no loop: `refuse_oversized` may send a deletion first, which `wait_for_successors` would cancel.
    """
    held_up = busy(states, context)
    decide_busy(held_up, draft, context)
    if free := [state for state in states if state not in held_up]:
        _decide_each(free, draft, context)
        refuse_joining(free, draft, context)
        refuse_harmful(free, held_up, draft, context)
        refuse_harm_to_other_names(free, draft, context)
        refuse_blocked(
            [state.item for state in free if not state.leaves], draft, context.dialect, context.adoption.tenancy
        )
        wait_for_successors(free, draft, context)
        keep_chain(free, held_up, draft, context)
        wait_for_delegation(free, held_up, draft, context)
        refuse_oversized([state.item for state in free], draft, context.dialect)
        wait_for_delegation(free, held_up, draft, context)  # a new NS may have been too large
        put_back(free, draft, context)
        hold_completion(free, draft, context)
    return draft


def _decide_each(states: Sequence[RecordState], draft: NameDraft, context: ZoneContext) -> None:
    """Decide about each item of a name by itself."""
    staying = [state for state in states if not state.leaves]
    leaving = [state for state in states if state.leaves]

    # These come first, because their decisions say whether a deleted item's record set is handed over.
    for state, duplicate_items in _find_duplicates(staying):
        _decide_staying_item(state, duplicate_items, leaving, draft, context)

    for state in leaving:
        decision = decide_leaving(state, _classify_successor(state, staying, draft), context)
        draft.take(state, decision)
        # If a part of the ledger is not visible, another read of the provider would not end the wait.
        if decision == Wait(WaitCause.SECOND_READ) and not context.partial:
            draft.unsure = True


def _find_duplicates(staying: Sequence[RecordState]) -> Iterator[tuple[RecordState, list[RecordState]]]:
    """Yield each item with the others that claim its place."""
    places_by_key = defaultdict[RecordSetKey, set[int]](set)
    for place, state in enumerate(staying):
        places_by_key[state.item.set_key].add(place)
    waiting_places = {place for place, state in enumerate(staying) if state.item.waiting}

    for place, state in enumerate(staying):
        likely = places_by_key[state.item.set_key] | waiting_places
        others = [staying[other] for other in sorted(likely - {place})]
        yield state, [other for other in others if _has_place_of(other.item, state)]


def _decide_staying_item(
    state: RecordState,
    duplicate_items: Sequence[RecordState],
    leaving: Sequence[RecordState],
    draft: NameDraft,
    context: ZoneContext,
) -> None:
    """Decide about an item that is not being deleted. `duplicate_items` are the others that claim its place."""
    item = state.item
    is_served = item.allowed and context.serving
    if item.revoked and any(other.has_mark and not other.item.revoked for other in duplicate_items):
        # The revocation came too late: the successor has taken the record set over without a write.
        draft.take(state, Complete())
    elif item.waiting:
        # The record must stay as it is until core requests its deletion.
        draft.outcomes[item.key] = waiting_outcome(state, duplicate_items)
    elif duplicate_items and not (is_served and _has_only_mark(state, duplicate_items)):
        # Two items for one record set would overwrite each other. So only the programmed one is managed, until core
        # removes the other. If the others only wait for their deletion, core is about to hand the record set over.
        is_next = is_served and all(other.item.waiting for other in duplicate_items)
        draft.take(state, Wait(WaitCause.READ if is_next else WaitCause.DUPLICATE))
    elif not is_served:
        draft.take(state, decide_withheld(state, context))
    elif item.invalid_adoption:
        draft.outcomes[item.key] = invalid_adoption(item)
    else:
        # While its place is contested, an item inherits nothing from deleted ones.
        predecessors = () if duplicate_items else leaving
        draft.take(state, decide_staying(state, predecessors, context))


def _has_only_mark(state: RecordState, duplicate_items: Iterable[RecordState]) -> bool:
    """Return True if the item has an ownership mark, and none of its duplicates has one."""
    return state.has_mark and not any(other.has_mark for other in duplicate_items)


def _has_place_of(other: Item, state: RecordState) -> bool:
    """Return True for an item of the same record set, or a waiting member of the group that a new namespace gets."""
    item = state.item
    if other.set_key == item.set_key:
        return True
    # A new member must not answer beside another namespace's old members, so it waits for the whole group.
    is_new_member = bool(item.set_identifier) and item.allowed and not state.has_mark
    is_foreign = other.waiting and other.type == item.type and other.key.namespace != item.key.namespace
    return is_new_member and is_foreign


def _classify_successor(state: RecordState, staying: Iterable[RecordState], draft: NameDraft) -> Successor:
    """Return how a staying item takes over a deleted item's record set. The draft must have its decision already."""
    successor = next((other for other in staying if other.item.set_key == state.item.set_key), None)
    if successor is None:
        return Successor.NONE
    if successor.has_mark:
        return Successor.OWNS
    if successor.key in draft.creates:
        return Successor.REPLACES
    result = draft.outcomes.get(successor.key)
    if result is not None and result.mark is not None:
        return Successor.KEEPS
    return Successor.NONE
