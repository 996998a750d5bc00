"""The decision about one record set, from its ownership and whether its item stays. It changes nothing. Pure.

`records.decide_name` then checks the decisions of a name against each other.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from enum import Enum, auto

from libdnsapi.api.status.waits import WaitCause
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zone.model import outcomes
from libdnsapi.engine.zone.model.decisions import Complete, Decision, Delete, HandOver, Keep, Put, Refuse, Wait
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.plan.evidence.context import ZoneContext
from libdnsapi.engine.zone.plan.evidence.ownership import OwnedRecords, Ownership, ownership, owns
from libdnsapi.engine.zone.plan.evidence.record import RecordState
from libdnsapi.engine.zone.plan.names import restores
from libdnsapi.engine.zone.plan.names.acme_left_over_tokens import decide_other_tokens
from libdnsapi.engine.zone.plan.names.adoptions import decide_foreign, nothing_to_adopt, with_offer
from libdnsapi.engine.zone.plan.names.refusals import (
    added_by_others,
    in_the_way,
    leave_to_other_cluster,
    rejected,
    repeated,
    unwritable,
)


class Successor(Enum):
    """How a successor takes over the record set of an item that is being deleted."""

    NONE = auto()
    """There is no successor with the same type and set identifier, or it cannot take the record set over now."""
    OWNS = auto()
    """The successor already has the ownership mark."""
    KEEPS = auto()
    """The successor gets the ownership mark in this plan."""
    REPLACES = auto()
    """The successor writes its own content in this plan."""


def decide_staying(state: RecordState, leaving: Sequence[RecordState], context: ZoneContext) -> Decision:
    """Decide what to do for a ledger item that may be written. `leaving` are the items being deleted at its name."""
    desired = state.item.desired
    if desired is None:
        return unwritable(state.item, state.dialect)
    # A refused change is not sent in a loop. But if the provider has applied it anyway, the refusal is outdated.
    if not state.survived_refusal:
        if refusal := rejected(state, context.now):
            return refusal
    if refusal := in_the_way(state, leaving, context):
        return refusal

    owned = ownership(state, _predecessors(state.item, leaving))
    decision = _if_it_stays(owned, state, desired, context)
    # Nobody can confirm a takeover for a Challenge, so another client's left-over token needs its own way out.
    if state.item.has_tokens and isinstance(decision, Refuse) and owned.theirs is not None:
        return decide_other_tokens(owned.theirs, state, desired, context)
    if not isinstance(decision, Put) or decision.overwrites:
        return decision

    # A write that the provider accepts but never shows is not sent in a loop either.
    if refusal := repeated(state, context.now):
        return refusal
    again = state.was_accepted_before
    return decision if decision.again == again else replace(decision, again=again)


def decide_leaving(state: RecordState, successor: Successor, context: ZoneContext) -> Decision:
    """Decide about an item whose record set is to be deleted.

    Two accidents are possible. `Delete` can remove a record that somebody needs. `Complete` can come too early: core
    then removes the item with its mark, and the record stays at the provider without an owner.
    """
    # An item that is not visible now may own this record set.
    if context.partial:
        return Wait(WaitCause.SECOND_READ)

    observed = state.observed
    if observed is None:
        # Some providers answer with an empty list instead of an error, so one read does not prove that it is gone.
        if state.absence_is_doubtful and state.item.name not in context.read_again:
            return Wait(WaitCause.SECOND_READ)
        return Complete()

    # Somebody else's records are never deleted, although they have the item's name and type.
    ours = ownership(state).ours
    if ours is None:
        return Complete()

    # The record set is the successor's now, and a deletion would take its answer away.
    if successor is Successor.OWNS:
        return Complete()
    # The successor's claim rests on this item's proof, which must therefore stay until the successor's mark is stored.
    if successor is Successor.KEEPS:
        return Wait(outcomes.progress(state.item))
    # The deletion goes into the successor's change, or the name would have no answer between the two.
    if successor is Successor.REPLACES:
        return HandOver(observed)

    # A deletion that the provider refuses, or accepts without an effect, is not sent in a loop.
    if refusal := rejected(state, context.now) or repeated(state, context.now):
        return refusal
    return Delete(observed, ours, again=state.was_accepted_before)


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
            # A write replaces the whole record set, so it would delete the records that somebody has added.
            return added_by_others(added, state)
        case OwnedRecords(Ownership.THEIRS_WITH_OURS, ours=RecordSet() as ours), RecordSet() as observed:
            # Somebody else was first, and our records would take a share of their traffic.
            return Delete(observed, ours)
        case OwnedRecords(Ownership.THEIRS), RecordSet() as observed:
            return decide_foreign(state, desired, observed, context)
        case _ if context.other_active is not None and _was_deleted_by_others(state):
            # It may be the IPv6 address of this cluster, which the active one has removed on purpose.
            return leave_to_other_cluster(state, context.other_active)
        case _:
            return nothing_to_adopt(state) or Put(desired)


def _was_deleted_by_others(state: RecordState) -> bool:
    """Return True if no change of ours explains why a published record set is missing. Tokens are for each cluster."""
    was_published = state.has_mark and not state.evidence.has_deletion
    return was_published and state.replaced is None and not state.item.has_tokens


def _predecessors(item: Item, leaving: Iterable[RecordState]) -> Iterator[RecordState]:
    """Yield the deleted items whose record set this item takes over.

    Another namespace inherits nothing, unless core has given the record set to it.
    """
    for old in leaving:
        next_namespace = old.item.yields_to or old.key.namespace
        if old.item.set_key == item.set_key and next_namespace == item.key.namespace:
            yield old
