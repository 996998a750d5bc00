"""The decision about one record set, from its ownership and whether its item stays. It changes nothing. Pure.

`records.decide_name` then checks the decisions of a name against each other.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from enum import Enum, auto

from libdnsapi.api._waits import WaitCause
from libdnsapi.engine._zone.model import outcomes
from libdnsapi.engine._zone.model.decisions import Complete, Decision, Delete, HandOver, Keep, Put, Refuse, Wait
from libdnsapi.engine._zone.model.items import Item
from libdnsapi.engine._zone.plan.evidence.context import ZoneContext
from libdnsapi.engine._zone.plan.evidence.ownership import OwnedRecords, Ownership, ownership, owns
from libdnsapi.engine._zone.plan.evidence.record import RecordState
from libdnsapi.engine._zone.plan.names import restores
from libdnsapi.engine._zone.plan.names.acme_left_over_tokens import decide_other_tokens
from libdnsapi.engine._zone.plan.names.adoptions import decide_foreign, nothing_to_adopt, with_offer
from libdnsapi.engine._zone.plan.names.refusals import (
    added_by_others,
    in_the_way,
    rejected,
    repeated,
    unwritable,
)
from libdnsapi.engine.adapter import RecordSet


class Successor(Enum):
    """How a successor takes over the record set of an item that is being deleted."""

    NONE = auto()
    OWNS = auto()
    """The successor already has the ownership mark."""
    KEEPS = auto()
    """The successor gets the ownership mark in this plan."""
    REPLACES = auto()


def decide_staying(state: RecordState, leaving: Sequence[RecordState], context: ZoneContext) -> Decision:
    """Decide what to do for a ledger item that may be written. `leaving` are the items being deleted at its name."""
    desired = state.item.desired
    if desired is None:
        return unwritable(state.item, state.dialect)
    refusal = None if state.survived_refusal else rejected(state, context.now)
    if refusal := refusal or in_the_way(state, leaving):
        return refusal
    owned = ownership(state, _predecessors(state.item, leaving))
    decision = _if_it_stays(owned, state, desired, context)
    if state.item.has_tokens and isinstance(decision, Refuse) and owned.theirs is not None:
        return decide_other_tokens(owned.theirs, state, desired, context)
    if isinstance(decision, Put) and not decision.overwrites:
        again = state.was_accepted_before
        return repeated(state, context.now) or (decision if decision.again == again else replace(decision, again=again))
    return decision


def decide_leaving(state: RecordState, successor: Successor, context: ZoneContext) -> Decision:
    """Decide about an item whose record set is to be deleted."""
    if context.partial:
        return Wait(WaitCause.SECOND_READ)
    decision = _if_it_leaves(ownership(state), state, successor, context)
    if isinstance(decision, Delete):
        refusal = rejected(state, context.now) or repeated(state, context.now)
        return refusal or replace(decision, again=state.was_accepted_before)
    return decision


def decide_withheld(state: RecordState, context: ZoneContext) -> Decision:
    """Decide about an item that may be neither created nor changed now."""
    if state.observed is not None and state.is_as_desired and owns(state):
        return Keep(state.observed)
    decision = restores.unconfirmed(state) if state.item.is_unconfirmed else Wait(WaitCause.POLICY)
    return with_offer(decision, state, context) if isinstance(decision, Refuse) else decision


def _if_it_stays(owned: OwnedRecords, state: RecordState, desired: RecordSet, context: ZoneContext) -> Decision:
    match owned, state.observed:
        case OwnedRecords(Ownership.OURS | Ownership.OURS_WITH_THEIRS), RecordSet() as observed if state.is_as_desired:
            return Keep(observed)
        case OwnedRecords(Ownership.OURS), _:
            return Put(desired)
        case OwnedRecords(Ownership.OURS_WITH_THEIRS, theirs=RecordSet() as added), _:
            return added_by_others(added, state)
        case OwnedRecords(Ownership.THEIRS_WITH_OURS, ours=RecordSet() as ours), RecordSet() as observed:
            return Delete(observed, ours)
        case OwnedRecords(Ownership.THEIRS), RecordSet() as observed:
            return decide_foreign(state, desired, observed, context)
        case _:
            return nothing_to_adopt(state) or Put(desired)


def _if_it_leaves(owned: OwnedRecords, state: RecordState, successor: Successor, context: ZoneContext) -> Decision:
    match state.observed, owned.ours, successor:
        case None, _, _ if state.absence_is_doubtful and state.item.name not in context.read_again:
            return Wait(WaitCause.SECOND_READ)
        case RecordSet() as observed, RecordSet() as ours, Successor.NONE:
            return Delete(observed, ours)
        case RecordSet() as observed, RecordSet(), Successor.REPLACES:
            return HandOver(observed)
        case _, RecordSet(), Successor.KEEPS:
            return Wait(outcomes.progress(state.item))
        case _:
            return Complete()


def _predecessors(item: Item, leaving: Iterable[RecordState]) -> Iterator[RecordState]:
    """Yield the deleted items whose record set this item takes over."""
    for other in leaving:
        if other.item.set_key == item.set_key and (other.item.yields_to or other.key.namespace) == item.key.namespace:
            yield other
