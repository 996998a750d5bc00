"""Writes a DS record set only if its name has an NS record set (RFC 4035, section 2.4). Pure.

BIND accepts a DS without NS and removes it in the same update. Other providers refuse it.
"""

from collections.abc import Iterable, Sequence

from libdnsapi.api.status.waits import WaitCause
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zone.model.changes import ChangeGroup
from libdnsapi.engine.zone.model.decisions import Wait
from libdnsapi.engine.zone.plan.evidence.context import ZoneContext
from libdnsapi.engine.zone.plan.evidence.record import RecordState
from libdnsapi.engine.zone.plan.names.draft import NameDraft
from libdnsapi.engine.zone.plan.names.successors import wait_for_successors


def wait_for_delegation(
    free: Sequence[RecordState], busy: Sequence[RecordState], draft: NameDraft, context: ZoneContext
) -> None:
    """Cancel the creation or edit of a DS if its name has no NS after the change.

    `busy` are the name's items with a pending change. The deletion of an NS never waits for a DS.
    """
    ds_items = [state.item for state in free if state.item.type == "DS" and state.key in draft.creates]
    if not ds_items or _stays_delegated(busy, draft):
        return
    for item in ds_items:
        draft.cancel(item, Wait(WaitCause.DELEGATION))
    wait_for_successors(free, draft, context)


def _stays_delegated(busy: Iterable[RecordState], draft: NameDraft) -> bool:
    # Reads can still show an NS whose deletion was sent.
    if any(state.item.type == "NS" and state.evidence.open and state.evidence.open.deletes for state in busy):
        return False
    return _has("NS", (*draft.remaining, *draft.creates.values()))


def without_orphans(batch: Sequence[ChangeGroup]) -> tuple[ChangeGroup, ...]:
    """Return a part of a refused batch without each DS whose new NS is in another part, or was refused."""
    with_new_ds = [
        group for group in batch if _has("DS", (record_set for record_set in group.after if not record_set.handles))
    ]
    if not with_new_ds:
        return tuple(batch)
    delegated = {group.name for group in batch if _has("NS", (*group.after, *group.beside))}
    orphans = {id(group) for group in with_new_ds if group.name not in delegated}
    return tuple(group for group in batch if id(group) not in orphans)


def _has(type_: str, record_sets: Iterable[RecordSet]) -> bool:
    return any(record_set.key.type == type_ for record_set in record_sets)
