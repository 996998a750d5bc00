"""Decides what the items of a restored ledger may take over, and which status they report. Pure.

Since the backup, a record may have been edited, deleted, retained, or replaced by somebody else.
"""

from libdnsapi.api import names as api_names
from libdnsapi.api.names import RESTORE_ANNOTATION
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.engine.adapter import Dialect, RecordSet
from libdnsapi.engine.zone.model import outcomes
from libdnsapi.engine.zone.model.changes import ChangeGroup
from libdnsapi.engine.zone.model.decisions import Refuse, Wait
from libdnsapi.engine.zone.model.descriptions import shown
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.outcomes import RecordOutcome
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.state import DeletionGuard, Restore, UnitState
from libdnsapi.engine.zone.model.unsettled import is_restored, matching
from libdnsapi.engine.zone.model.work import ZoneWork
from libdnsapi.engine.zone.plan.evidence.ownership import owns
from libdnsapi.engine.zone.plan.evidence.record import RecordState
from libdnsapi.ledger.restores import ADOPT_MATCHING
from libdnsapi.ledger.zone_size import short_hash


def may_overwrite(item: Item) -> bool:
    """Return True if a restored item asks to overwrite a record set, and had not done so before the backup."""
    has_overwritten = item.facts.mark is not None and item.restored is not None and item.restored.overwrote
    return item.overwrites and not has_overwritten


def conflict(state: RecordState, observed: RecordSet) -> Refuse:
    """Refuse a restored item whose record set is not proven to be ours."""
    message = (
        f"{state.dialect.words.subject} has {state.shown(observed)}. The restored ledger does not prove that this "
        "RecordSet wrote it, so it is left alone."
    )
    return Refuse(Reason.PROVIDER_CONFLICT, message)


def unconfirmed(state: RecordState) -> Wait | Refuse:
    """Refuse an unconfirmed item from a backup, or make it wait if confirming it may cause a write."""
    observed = state.observed
    dialect = state.dialect
    if observed is not None and not owns(state) and not may_overwrite(state.item):
        return conflict(state, observed)
    there = "no such record, so it may have been deleted since the backup"
    if observed is not None:
        there = shown(observed, dialect) if owns(state) else state.shown(observed)
    return Wait(WaitCause.RESTORE, f"{dialect.words.subject} has {there}")


def in_review(item: Item, group: ChangeGroup, dialect: Dialect) -> RecordOutcome:
    """Return the status of an item that waits for the review of a restore. It shows the record to be replaced."""
    before = next((old for old in group.before if old.key.set_key == item.set_key), None)
    there = shown(before, dialect) if before else "no such record"
    return outcomes.waiting(item, WaitCause.RESTORE, f"{dialect.words.subject} has {there}")


def without_saved_consent(snapshot: ZoneSnapshot, state: UnitState) -> UnitState:
    """Forget the owner's confirmations that came from a backup, once per restore. Held deletions get a new token."""
    restored = matching(snapshot.unsettled_items, is_restored)
    newest = max((item.restored.at for item in restored if item.restored), default=None)
    if newest is None or (state.restored_at is not None and newest <= state.restored_at):
        return state
    # A confirmation from the backup was given for other deletions, and must not release those of the restore.
    was_held = state.deletion_guard.held_since is not None
    guard = DeletionGuard(held_since=snapshot.now if was_held else None)
    is_used = snapshot.unit.metadata.annotations.get(RESTORE_ANNOTATION) == ADOPT_MATCHING
    return state.model_copy(
        update={"restored_at": newest, "deletion_guard": guard, "restore": state.restore if is_used else None}
    )


def with_restore(snapshot: ZoneSnapshot, work: ZoneWork) -> UnitState:
    """Store which items a restore covers: those that exist when it begins, each until it is programmed.

    The restore begins when the ledger is complete: no new items arrive, and all slices belong to this ZoneUnit. Slices
    can be restored only after their ZoneUnit.
    """
    state = work.state
    if state.restore is None:
        if not _restoring(snapshot) or snapshot.foreign:
            return state
        complete_at = (snapshot.arrived_at or snapshot.now) + snapshot.settings.restore_lull
        if snapshot.now < complete_at:
            work.rest_at = complete_at
            return state
    unmarked = _unmarked(snapshot)
    covered = unmarked if state.restore is None else unmarked & set(state.restore.covered)
    return state.model_copy(update={"restore": Restore(covered=tuple(sorted(covered)))})


def covered_by_restore(snapshot: ZoneSnapshot, state: UnitState) -> frozenset[str]:
    """Return the items that the restore annotation applies to: those without a mark when the restore began."""
    if not _restoring(snapshot):
        return frozenset()
    return frozenset(_unmarked(snapshot) if state.restore is None else state.restore.covered)


def _restoring(snapshot: ZoneSnapshot) -> bool:
    return snapshot.unit.metadata.annotations.get(api_names.RESTORE_ANNOTATION) == ADOPT_MATCHING


def _unmarked(snapshot: ZoneSnapshot) -> set[str]:
    return {short_hash(key) for key, item in snapshot.unsettled_items.items() if item.facts.mark is None}
