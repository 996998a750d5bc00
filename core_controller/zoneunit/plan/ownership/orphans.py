"""Items without a RecordSet. They keep their name and their record, and create or edit nothing."""

from collections.abc import Iterator
from heapq import nsmallest

from core_controller.zoneunit.plan.ownership.name_state import NameState
from core_controller.zoneunit.snapshot import OwnerState, UnitSnapshot
from libdnsapi.api.reasons import WarningReason
from libdnsapi.ledger import transitions
from libdnsapi.rules.warnings.advice import Advice

NAMED = 5


def note_orphans(name: NameState) -> None:
    """Mark the items whose RecordSet is missing, and unmark those whose RecordSet is back."""
    if name.snapshot.orphans:
        return  # these end with their ledger
    group, placement = name.group, name.placement
    for placed in group.items:
        item = placed.item
        if item is None or item.is_delayed or placed.foreign or item.key in group.unreadable:
            continue
        if item.is_leaving and not item.is_unconfirmed:
            continue  # its deletion was requested in this cluster, and goes on
        is_missing = group.owners[item.key] is OwnerState.MISSING and not item.kept  # that one has none on purpose
        if is_missing and not item.orphaned:
            placement.update(placed, transitions.orphan(item))
        elif item.orphaned and not is_missing:
            placement.update(placed, transitions.reclaim(item))


def orphan_advice(snapshot: UnitSnapshot) -> Iterator[Advice]:
    """Yield the Zone's warning about ledger items whose RecordSets do not exist."""
    count = sum(len(usage.orphans) for usage in snapshot.usages)
    if count:
        first = nsmallest(NAMED, (key for usage in snapshot.usages for key in usage.orphans[:NAMED]))
        more = f" and {count - NAMED} more" if count > NAMED else ""
        yield Advice(
            WarningReason.RECORD_SETS_MISSING,
            f"Names are reserved for RecordSets that do not exist: {', '.join(map(str, first))}{more}. Their records "
            "stay as they are. Create the RecordSets again, or list and release the names with `kubectl dns restore`.",
        )
