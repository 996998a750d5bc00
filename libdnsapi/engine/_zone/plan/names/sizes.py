"""Keeps the changes of one name within the size of a batch. Pure."""

from collections.abc import Sequence

from libdnsapi.api._waits import WaitCause
from libdnsapi.api.reasons import Reason
from libdnsapi.engine._zone.model.decisions import Refuse, Wait
from libdnsapi.engine._zone.model.items import Item
from libdnsapi.engine._zone.model.record_sets import fits
from libdnsapi.engine._zone.plan.names.draft import NameDraft
from libdnsapi.engine.adapter import Dialect, RecordSet

_TOO_LARGE = (
    "The provider's records at this name are too large to change in one batch. Remove some values at the provider."
)


def refuse_oversized(items: Sequence[Item], draft: NameDraft, dialect: Dialect) -> None:
    """Limit the changes of a name to the size of one batch.

    If each record type fits alone, the types are sent one after the other. If types exclude each other, the deletion
    goes first. If the existing record set is too large for any batch, the change is refused.
    """
    if fits(dialect.load(draft.record_sets), dialect) or (group := draft.group(dialect)) is None:
        return
    going: tuple[RecordSet, ...] = ()
    blocked, too_large = False, False
    for part in group.steps:
        alone = fits(dialect.load(part.record_sets), dialect)
        if alone and not blocked and fits(dialect.load((*going, *part.record_sets)), dialect):
            going = (*going, *part.record_sets)
            continue
        too_large = not alone or (blocked and too_large)
        blocked = blocked or group.bound or not group.shifts.isdisjoint(part.types)
        if not too_large:
            draft.later.append(part)
        why = Refuse(Reason.PROVIDER_INVALID_REQUEST, _TOO_LARGE) if too_large else Wait(WaitCause.NEXT_BATCH)
        keys = {affected.key for affected in part.affected}
        for item in (item for item in items if item.key in keys):
            draft.cancel(item, why)
