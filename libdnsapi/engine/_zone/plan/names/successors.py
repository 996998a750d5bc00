"""Keeps a deleted item's record set until its successor can be created, so that the name always has an answer. Pure.

Each new member of a group succeeds the deleted ones. The members that remain may be standbys, or serve other clients.
"""

from collections.abc import Sequence

from libdnsapi.api._waits import WaitCause
from libdnsapi.engine._zone.model.decisions import Wait
from libdnsapi.engine._zone.model.items import Item
from libdnsapi.engine._zone.plan.evidence.context import ZoneContext
from libdnsapi.engine._zone.plan.evidence.record import RecordState
from libdnsapi.engine._zone.plan.names.draft import NameDraft
from libdnsapi.engine._zone.plan.names.groups import refuse_blocked
from libdnsapi.engine._zone.plan.names.shifts import wait_for_members


def wait_for_successors(states: Sequence[RecordState], draft: NameDraft, context: ZoneContext) -> None:
    """Cancel each deletion whose replacement is not created in the same change, and each incomplete traffic shift."""
    created, changed = len(draft.creates), len(draft.affected)
    staying, leaving = [each for each in states if not each.leaves], [each for each in states if each.leaves]
    for old in leaving:
        successors = (new for new in staying if succeeds(new.item, old.item, draft, context))
        missing = next((new for new in successors if new.key not in draft.creates), None)
        if missing and (old.key in draft.affected or _is_refused_with(old, missing, draft)):
            draft.cancel(old.item, Wait(WaitCause.SUCCESSOR, str(missing.key)))
        elif old.key in draft.affected and _would_go_early(old.item, staying, draft):
            draft.cancel(old.item, Wait(WaitCause.SUCCESSOR, str(old.item.successor)))
    wait_for_members((*staying, *leaving), draft, context)
    if len(draft.affected) < changed:
        refuse_blocked([each.item for each in staying], draft, context.dialect, context.adoption.tenancy)
    if len(draft.creates) < created:  # a record that stays blocks a successor that earlier deletions counted on
        wait_for_successors(states, draft, context)


def _would_go_early(old: Item, staying: Sequence[RecordState], draft: NameDraft) -> bool:
    """Return True if a deletion delay ended only for a replacement record that neither exists nor is being created."""
    if old.due_at is None or not old.yields_to:
        return False
    return not any(new.key == old.successor and (new.has_mark or new.key in draft.creates) for new in staying)


def _is_refused_with(old: RecordState, new: RecordState, draft: NameDraft) -> bool:
    """Return True if the provider refused a deletion and its successor together, without saying which is wrong.

    The successor's status has the provider's message.
    """
    result = draft.outcomes.get(old.key)
    is_waiting = result is not None and not result.deletion_completed
    return is_waiting and None not in (old.attempt.rejection, new.attempt.rejection)


def succeeds(new: Item, old: Item, draft: NameDraft, context: ZoneContext) -> bool:
    """Return True if item `new` replaces `old`: their record sets conflict, or `new` is joining the same group."""
    namespace = old.yields_to or old.key.namespace
    ends_with_zone = old.due_at is None or (old.skips_delay and not old.yields_to)
    if new.key.namespace != namespace or (context.zone_deleting and ends_with_zone):
        return False
    if not old.yields_to and (namespace in context.terminating or not (new.allowed and context.serving)):
        return False
    if new.type != old.type:
        return context.dialect.excludes(new.type, old.type)
    return new.set_key.conflicts_with(old.set_key) or draft.observed(new) is None
