"""Writes a DS record set only if its name has an NS record set (RFC 4035, section 2.4). Pure.

BIND accepts a DS without NS and removes it in the same update. Other providers refuse it.
"""

from collections.abc import Iterable, Sequence

from libdnsapi.api.reasons import Reason
from libdnsapi.engine._zone.model.changes import ChangeGroup
from libdnsapi.engine._zone.model.items import Item
from libdnsapi.engine._zone.model.outcomes import unprogrammed
from libdnsapi.engine._zone.plan.evidence.context import NameContext
from libdnsapi.engine._zone.plan.names.draft import NameDraft
from libdnsapi.engine._zone.plan.names.refusals import leaves
from libdnsapi.engine._zone.plan.names.successors import wait_for_successors
from libdnsapi.engine.adapter import RecordSet

NO_DELEGATION = (
    "Waiting for an NS record at this name: a DS record is published only with its delegation. "
    "Create the NS RecordSet, or check its status."
)


def wait_for_delegation(free: Sequence[Item], busy: Sequence[Item], draft: NameDraft, context: NameContext) -> None:
    """Cancel the creation or edit of a DS if its name has no NS after the change.

    `busy` are the name's items with a pending change. The deletion of an NS never waits for a DS.
    """
    signers = [item for item in free if item.type == "DS" and item.key in draft.creates]
    if not signers or _stays_delegated(busy, draft, context):
        return
    for item in signers:
        draft.keep(item)
        draft.say(item, unprogrammed(item, Reason.PROVIDER_CHANGE_DEFERRED, NO_DELEGATION), item.facts.mark)
    leaving = [item for item in free if leaves(item, context)]
    wait_for_successors(leaving, [item for item in free if item not in leaving], draft, context)


def _stays_delegated(busy: Iterable[Item], draft: NameDraft, context: NameContext) -> bool:
    # Reads can still show an NS whose deletion was sent.
    pending = (context.in_flight.get(item.key) for item in busy if item.type == "NS")
    if any(entry is not None and not entry[1] for entry in pending):
        return False
    return _has("NS", (*draft.remaining, *draft.creates.values()))


def without_orphans(batch: Sequence[ChangeGroup]) -> tuple[ChangeGroup, ...]:
    """Return a part of a refused batch without each DS whose new NS is in another part, or was refused."""
    signing = [group for group in batch if _has("DS", (each for each in group.after if not each.handles))]
    if not signing:
        return tuple(batch)
    delegated = {group.name for group in batch if _has("NS", (*group.after, *group.beside))}
    orphans = {id(group) for group in signing if group.name not in delegated}
    return tuple(group for group in batch if id(group) not in orphans)


def _has(type_: str, record_sets: Iterable[RecordSet]) -> bool:
    return any(record_set.key.type == type_ for record_set in record_sets)
