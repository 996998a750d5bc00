"""Keeps a deleted item's record set until its successor can be created, so that the name always has an answer. Pure.

Each new member of a group succeeds the deleted ones. The members that remain may be standbys, or serve other clients.
"""

from collections.abc import Sequence

from libdnsapi.api.status.waits import WaitCause
from libdnsapi.engine.zone.model.decisions import Wait
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.plan.evidence.context import ZoneContext
from libdnsapi.engine.zone.plan.evidence.record import RecordState
from libdnsapi.engine.zone.plan.names.draft import NameDraft
from libdnsapi.engine.zone.plan.names.groups import refuse_blocked
from libdnsapi.engine.zone.plan.names.shifts import wait_for_members


def wait_for_successors(states: Sequence[RecordState], draft: NameDraft, context: ZoneContext) -> None:
    """Cancel each deletion whose replacement is not created in the same change, and each incomplete traffic shift."""
    created = len(draft.creates)
    changed = len(draft.affected)
    staying = [state for state in states if not state.leaves]
    leaving = [state for state in states if state.leaves]

    for old in leaving:
        is_planned = old.key in draft.affected
        missing = _find_missing_successor(old.item, staying, draft, context)
        if missing and (is_planned or _is_refused_with(old, missing, draft)):
            draft.cancel(old.item, Wait(WaitCause.SUCCESSOR, str(missing.key)))
        elif is_planned and _would_go_early(old.item, staying, draft):
            draft.cancel(old.item, Wait(WaitCause.SUCCESSOR, str(old.item.successor)))
    wait_for_members((*staying, *leaving), draft, context)

    # A record that stays after all can clash with a new one, and the provider would refuse the batch.
    if len(draft.affected) < changed:
        refuse_blocked([state.item for state in staying], draft, context.dialect, context.adoption.tenancy)
    # Other deletions may have counted on a successor that was just cancelled.
    if len(draft.creates) < created:
        wait_for_successors(states, draft, context)


def _find_missing_successor(
    old: Item, staying: Sequence[RecordState], draft: NameDraft, context: ZoneContext
) -> RecordState | None:
    """Return the first successor of a deleted item that this change does not create, or None."""
    for new in staying:
        if succeeds(new.item, old, draft, context) and new.key not in draft.creates:
            return new
    return None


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
    return is_waiting and old.attempt.rejection is not None and new.attempt.rejection is not None


def succeeds(new: Item, old: Item, draft: NameDraft, context: ZoneContext) -> bool:
    """Return True if item `new` replaces `old`: their record sets conflict, or `new` is joining the same group."""
    # Another namespace must not keep a deleted record alive, unless the record goes only to make room for it.
    namespace = old.yields_to or old.key.namespace
    if new.key.namespace != namespace:
        return False
    # A successor that cannot be created must not block the deletion of the Zone or of the namespace.
    if context.zone_deleting and _ends_with_zone(old):
        return False
    if not old.yields_to:
        if namespace in context.terminating:
            return False
        # An item that may not be written could keep the deletion waiting for ever.
        if not new.allowed or not context.serving:
            return False

    if new.type != old.type:
        return context.dialect.excludes(new.type, old.type)
    if new.set_key.conflicts_with(old.set_key):
        return True
    return draft.observed(new) is None  # a new member of the same group


def _ends_with_zone(old: Item) -> bool:
    """Return True if a deleted item's record waits for no successor once its Zone is being deleted.

    A delayed record still waits: the ledger outlasts the Zone for it, and its RecordSet may come back. One that
    skips its delay waits only if it goes to make room for another namespace.
    """
    if old.due_at is None:
        return True
    return bool(old.skips_delay) and not old.yields_to
