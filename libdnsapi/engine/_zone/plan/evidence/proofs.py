"""Moves the proof of ownership from finished changes into the items' status, before these changes are dropped. Pure."""

from collections.abc import Iterable
from dataclasses import replace

from libdnsapi.engine._zone.model.items import Mark
from libdnsapi.engine._zone.model.outcomes import RecordOutcome, is_final, is_same_mark, outcome, without_mark
from libdnsapi.engine._zone.model.work import ZoneWork
from libdnsapi.engine._zone.plan.evidence.fingerprints import has_old_values
from libdnsapi.engine._zone.plan.evidence.ownership import Ownership, own_records, ownership, owns
from libdnsapi.engine._zone.plan.evidence.record import RecordState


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
            proven = _with_proof(state, result)
            if not is_same_mark(proven.mark, facts.mark) or proven.data not in (None, facts.data):
                work.items[state.key] = replace(proven, minor=False)


def _with_proof(state: RecordState, result: RecordOutcome) -> RecordOutcome:
    if not owns(state):
        if (state.is_shared or state.item.was_unattended) and state.evidence.applied_content:
            return replace(result, mark=_as_written(state))
        return without_mark(result) if state.evidence.has_deletion else result
    own = own_records(state)
    digest = state.dialect.digest(own) if own else ""
    # Elsewhere the mark also covers drift. That must not count as ours if the zone becomes shared.
    is_proven = state.is_shared or state.item.restored is not None or digest in state.evidence.all_contents
    is_inherited = own and not state.has_mark and has_old_values(own, state.evidence.written, state.dialect)
    has_no_drift = state.item.was_unattended or state.item.has_tokens or is_inherited
    mark = state.mark_for(digest, own) if own and (is_proven or has_no_drift) else _as_written(state)
    return replace(result, mark=mark, data=state.dialect.record_set_data(own) if own else None)


def _as_written(state: RecordState) -> Mark:
    """Return the mark for the content that the item wrote last, when the provider now has other content."""
    known = state.item.facts.mark.digest if state.item.facts.mark is not None else ""
    return state.mark_for(state.evidence.applied_content or known)
