"""Moves the proof of ownership from finished changes into the items' status, before these changes are dropped. Pure."""

from collections.abc import Iterable
from dataclasses import replace

from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zone.model.items import Mark
from libdnsapi.engine.zone.model.outcomes import RecordOutcome, is_final, is_same_mark, outcome, without_mark
from libdnsapi.engine.zone.model.work import ZoneWork
from libdnsapi.engine.zone.plan.evidence.fingerprints import has_old_values
from libdnsapi.engine.zone.plan.evidence.ownership import Ownership, own_records, ownership, owns
from libdnsapi.engine.zone.plan.evidence.record import RecordState


def needs_its_changes(state: RecordState) -> bool:
    """Return True if the item's finished changes must stay stored, because its status cannot prove ownership alone."""
    if state.evidence.unseen:
        return True
    has_parts = state.item.has_tokens or (state.observed is not None and bool(state.observed.handles))
    return has_parts and state.evidence.is_finished and ownership(state).kind is Ownership.THEIRS_WITH_OURS


def store_proofs(states: Iterable[RecordState], work: ZoneWork) -> None:
    """Record the ownership marks and record ids that each item's finished changes prove."""
    for state in states:
        facts = state.item.facts
        result = work.items.get(state.key) or outcome(state.item, None, rejected=facts.rejected)
        if state.evidence.is_finished and not is_final(result):
            proven = _add_proof(state, result)
            if not is_same_mark(proven.mark, facts.mark) or proven.data not in (None, facts.data):
                work.items[state.key] = replace(proven, minor=False)


def _add_proof(state: RecordState, result: RecordOutcome) -> RecordOutcome:
    """Return the result with the mark and the record ids that the item's finished changes prove."""
    if not owns(state):
        # Such an item owns only the content that it wrote. The mark names it, in case somebody undoes their edit.
        owns_by_content = state.is_shared or state.may_have_new_owner
        if owns_by_content and state.evidence.applied_content:
            return replace(result, mark=_as_written(state))
        # Once the deletion is forgotten, the old mark would count again, and cover somebody else's record.
        if state.evidence.has_deletion:
            return without_mark(result)
        return result

    own = own_records(state)
    if own is None:
        return replace(result, mark=_as_written(state), data=None)
    # A mark also covers drift, but must not name it. It would count as ours if the zone becomes shared.
    digest = state.dialect.digest(own)
    mark = _as_written(state) if _may_be_drift(state, own, digest) else state.mark_for(digest, own)
    return replace(result, mark=mark, data=state.dialect.record_set_data(own))


def _may_be_drift(state: RecordState, own: RecordSet, digest: str) -> bool:
    """Return True if the item's records may have a content that somebody else wrote."""
    item = state.item
    if digest in state.evidence.all_contents:
        return False
    # In these cases, other content counts as somebody else's record, not as drift.
    if state.is_shared or item.restored is not None or state.may_have_new_owner or item.has_tokens:
        return False
    # A predecessor's values must be marked, or they would stay behind a successor that never wrote its own.
    is_inherited = not state.has_mark and has_old_values(own, state.evidence.written, state.dialect)
    return not is_inherited


def _as_written(state: RecordState) -> Mark:
    """Return the mark for the content that the item wrote last, when the provider now has other content."""
    known = state.item.facts.mark.digest if state.item.facts.mark is not None else ""
    return state.mark_for(state.evidence.applied_content or known)
