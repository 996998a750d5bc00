"""Counts the lost cluster's receipts that fit no record. Pure.

The next write of the pages removes them, so the ledger's state keeps their number for the Zone's warning.
"""

from datetime import timedelta

from libdnsapi.engine.zone.model.active_passive_receipts import RECORD_BYTES, Inheritance, ReceiptSurvey, hash_record
from libdnsapi.engine.zone.model.active_passive_roles import StoredRole
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.work import ZoneWork

WARNING_TIME = timedelta(days=1)
"""The records may have been deleted on purpose. Nobody could end the warning then."""


def note_unfit_receipts(
    snapshot: ZoneSnapshot, observation: Observation, work: ZoneWork, inheritance: Inheritance, survey: ReceiptSurvey
) -> None:
    """Count them once, before the first takeover changes a record. Set the count to 0 when it no longer matters."""
    role = snapshot.role
    count = work.state.unfit_receipts
    if role is None or count == 0:
        return
    if not _is_worth_a_warning(snapshot, work, role, survey):
        count = 0
    elif count is None:
        count = _count_unfit_receipts(snapshot, observation, inheritance)
    work.state = work.state.model_copy(update={"unfit_receipts": count})


def _is_worth_a_warning(snapshot: ZoneSnapshot, work: ZoneWork, role: StoredRole, survey: ReceiptSurvey) -> bool:
    # An owner who confirms takeovers has seen the list of the records that did not come back.
    if snapshot.confirmed_adoptions or snapshot.now >= role.since + WARNING_TIME:
        return False
    # Only an unmanaged record without a receipt can be one of them.
    return any(record_set.key not in survey.left_over for record_set in work.unowned or ())


def _count_unfit_receipts(snapshot: ZoneSnapshot, observation: Observation, inheritance: Inheritance) -> int:
    unfit = {receipt[:RECORD_BYTES] for receipt in inheritance.receipts}
    for at_name in (observation.records or {}).values():
        for record_set in at_name:
            unfit.discard(hash_record(snapshot.state.zone_id, record_set.key, snapshot.dialect.digest(record_set)))
    return len(unfit)
