"""Keeps the changes of one name within the size of a batch. Pure."""

from collections.abc import Sequence

from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.engine.adapter import Dialect, RecordSet
from libdnsapi.engine.zone.model.changes import ChangeGroup
from libdnsapi.engine.zone.model.decisions import Refuse, Wait
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.record_sets import fits
from libdnsapi.engine.zone.plan.names.draft import NameDraft

_TOO_LARGE = (
    "The provider's records at this name are too large to change in one batch. Remove some values at the provider."
)


def refuse_oversized(items: Sequence[Item], draft: NameDraft, dialect: Dialect) -> None:
    """Limit the changes of a name to the size of one batch.

    If each record type fits alone, the types are sent one after the other. If types exclude each other, the deletion
    goes first. If the existing record set is too large for any batch, the change is refused.
    """
    if fits(dialect.load(draft.record_sets), dialect):
        return
    group = draft.group(dialect)
    if group is None:
        return

    batch: tuple[RecordSet, ...] = ()
    is_blocked = False  # True once a step is left out that the later ones must not overtake
    is_refused = False
    for step in group.steps:
        fits_alone = fits(dialect.load(step.record_sets), dialect)
        if fits_alone and not is_blocked and fits(dialect.load((*batch, *step.record_sets)), dialect):
            batch = (*batch, *step.record_sets)
            continue

        # A step behind a refused one would wait for ever, so it is refused too.
        follows_refused = is_blocked and is_refused
        is_refused = not fits_alone or follows_refused
        if is_refused:
            _cancel_step(step, items, Refuse(Reason.PROVIDER_INVALID_REQUEST, _TOO_LARGE), draft)
        else:
            draft.later.append(step)
            _cancel_step(step, items, Wait(WaitCause.NEXT_BATCH), draft)

        # The order of the steps matters where new records clash with old ones, and within a shift.
        if group.bound or not group.shifts.isdisjoint(step.types):
            is_blocked = True


def _cancel_step(step: ChangeGroup, items: Sequence[Item], why: Wait | Refuse, draft: NameDraft) -> None:
    keys = {affected.key for affected in step.affected}
    for item in items:
        if item.key in keys:
            draft.cancel(item, why)
