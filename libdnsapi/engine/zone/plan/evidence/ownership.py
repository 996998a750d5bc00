"""Decides which records at the provider belong to an item. Nothing else is ever changed or deleted. Pure.

A record is ours if no rule in `DENIALS` applies, and either its id or a rule in `PROOFS` proves it.
"""

from collections.abc import Callable, Iterable
from dataclasses import replace
from enum import Enum, auto
from typing import NamedTuple

from libdnsapi.engine.adapter import Guard, RecordSet
from libdnsapi.engine.zone.model.record_sets import is_empty, others, picked
from libdnsapi.engine.zone.plan.evidence import fingerprints, record_ids
from libdnsapi.engine.zone.plan.evidence.acme_tokens import find_own_tokens
from libdnsapi.engine.zone.plan.evidence.record import RecordState


class Ownership(Enum):
    """Whose records the provider shows under an item's name, type and set identifier."""

    ABSENT = auto()
    OURS = auto()
    OURS_WITH_THEIRS = auto()
    """Somebody has added records to our record set."""
    THEIRS_WITH_OURS = auto()
    """The provider has added our new records to a record set that somebody created just before."""
    THEIRS = auto()


class OwnedRecords(NamedTuple):
    """The kind of ownership, with our records and those of others. None: there are none."""

    kind: Ownership
    ours: RecordSet | None = None
    theirs: RecordSet | None = None


def ownership(state: RecordState, predecessors: Iterable[RecordState] = ()) -> OwnedRecords:
    """Return whose records the provider shows. What the item's predecessors own counts as its own."""
    observed = state.observed
    if observed is None:
        return OwnedRecords(Ownership.ABSENT)

    own = own_records(state)
    inherited = []
    for predecessor in predecessors:
        part = own_records(predecessor) if owns(predecessor) else None
        if part is not None:
            inherited.append(part)
    parts = [own, *inherited] if own else inherited
    if not parts:
        return OwnedRecords(Ownership.THEIRS, theirs=observed)
    theirs = others(observed, parts)
    if theirs is None:
        return OwnedRecords(Ownership.OURS, observed)

    # The record set has records of both. Whoever had it first keeps it.
    was_ours = bool(inherited) or state.has_mark or is_marked(state) or _written_content(state, observed)
    kind = Ownership.OURS_WITH_THEIRS if was_ours else Ownership.THEIRS_WITH_OURS
    return OwnedRecords(kind, others(observed, [theirs]), theirs)


def owns(state: RecordState) -> bool:
    """Return True if the record set is the item's, even if it is missing or somebody has added records to it."""
    if state.observed is None:
        return is_marked(state)
    return ownership(state).kind in (Ownership.OURS, Ownership.OURS_WITH_THEIRS)


def own_records(state: RecordState) -> RecordSet | None:
    """Return the item's records within the observed record set, or None."""
    observed = state.observed
    if observed is None or any(denies(state, observed) for denies in DENIALS):
        return None

    # The name may have a new owner since the backup, so neither a mark nor an id is enough.
    if state.item.restored is not None:
        is_proven = any(proves(state, observed) for proves in PROOFS_AFTER_RESTORE)
        return observed if is_proven else None

    # While one record with a known id exists, all others are somebody else's.
    places = sorted({*record_ids.in_status(state, observed), *record_ids.in_writes(state, observed)})
    if places:
        own = observed if len(places) == len(observed.values) else picked(observed, places)
        is_proven = _is_published(state, own) or _has_published_values(state, own)
        return own if is_proven else None

    # A mark would cover the tokens of other ACME clients as drift, and a repair would delete them.
    if state.item.has_tokens:
        return find_own_tokens(state, observed)

    is_proven = any(proves(state, observed) for proves in PROOFS)
    return observed if is_proven and _is_published(state, observed) else None


def _is_published(state: RecordState, own: RecordSet) -> bool:
    """Return False for content that the item has not published, if its record may have a new owner."""
    if not state.may_have_new_owner or state.dialect.digest(own) in state.evidence.all_contents:
        return True
    return _is_as_marked(state, own) or _altered_content(state, own)


def _has_published_values(state: RecordState, own: RecordSet) -> bool:
    """Return True if the item wrote or adopted each value. An id says which record it is, not whose content it has."""
    mark = state.item.facts.mark
    evidence = state.evidence
    marked = map(bytes.fromhex, state.mark_for(mark.digest).records.split()) if mark else ()
    known = evidence.written.union(marked, evidence.accepted or ())
    return all(record_ids.has_fingerprint(state, own, value, known) for value in own.values)


def is_marked(state: RecordState) -> bool:
    """Return True if the item owns its name and type. A mark stops counting when a deletion is sent.

    If the provider compares contents, a write that it has accepted counts like a mark.
    """
    if state.evidence.applied_content and state.dialect.traits.guard is Guard.CONTENT:
        return not state.item.zones_own
    return state.has_mark and not state.evidence.has_deletion


def _zones_own_name_servers(state: RecordState, _: RecordSet) -> bool:
    """Return True for the zone's own NS records. They are never ours to delete, whatever the ledger says."""
    return state.item.zones_own


def _applied_deletion(state: RecordState, _: RecordSet) -> bool:
    """Return True if we have certainly deleted the record set. Somebody else has then created the one that is there."""
    return state.evidence.is_deleted


def _takeover_that_never_arrived(state: RecordState, observed: RecordSet) -> bool:
    """Return True if the item never owned a record set, and an unanswered write has not replaced its content.

    Values that the write would keep then prove nothing, but an earlier write of this content does.
    """
    evidence = state.evidence
    dialect = state.dialect
    if not evidence.written or state.item.facts.mark is not None or evidence.applied is not None:
        return False
    if fingerprints.alters(dialect) and fingerprints.has_old_values(observed, evidence.written, dialect):
        return False  # a predecessor's content, which a later change may have written again with an adjusted TTL
    digest = dialect.digest(observed)
    return fingerprints.replaced(digest) in evidence.written and digest not in evidence.contents


def _mark(state: RecordState, observed: RecordSet) -> bool:
    """Return True if the item's mark proves ownership.

    Any content counts, so that a manual edit is drift. In a shared zone, only the marked content counts.
    """
    return is_marked(state) and (not state.is_shared or _is_as_marked(state, observed))


def _written_content(state: RecordState, observed: RecordSet) -> bool:
    """Return True if the record set has exactly the content of a stored write, answered or not."""
    return bool(state.evidence.contents) and state.dialect.digest(observed) in state.evidence.contents


def _unapplied_deletion(state: RecordState, observed: RecordSet) -> bool:
    """Return True if a record set is exactly the one that an unconfirmed deletion names.

    An alias that was emptied because its target was deleted also counts.
    """
    item = state.item
    deleted = state.evidence.unapplied_deletions
    if not deleted:
        return False
    is_alias = item.desired is not None and not item.desired.values
    if is_alias and is_empty(observed) and fingerprints.replaced(item.digest) in deleted:
        return True
    digest = state.dialect.digest(observed)
    if observed.handles or fingerprints.replaced(digest) not in deleted:
        return False
    may_be_drift = state.is_shared and item.facts.mark is not None  # the deletion may be older than the tag
    return not may_be_drift or digest in state.evidence.all_contents or _is_as_marked(state, observed)


def _altered_content(state: RecordState, observed: RecordSet) -> bool:
    """Return True if a provider that alters writes shows a mix of our old and new values. False in a shared zone."""
    if not fingerprints.alters(state.dialect) or state.is_shared or fingerprints.has_ids(observed):
        return False
    prints = state.evidence.written | state.evidence.unapplied_deletions
    return bool(prints) and fingerprints.is_made_of(observed, prints, state.dialect)


def _known_content(state: RecordState, observed: RecordSet) -> bool:
    """Return True if the record set has a restored item's last written, saved or wanted content.

    The backup must also prove that the item owned a record.
    """
    item = state.item
    mark = state.item.facts.mark
    if not (state.has_mark or state.evidence.contents):
        return False
    saved = replace(state, item=replace(item, desired=item.restored.saved if item.restored else None))
    is_last = mark is not None and mark.digest == state.dialect.digest(observed)
    return is_last or state.is_as_desired or saved.is_as_desired


def _is_as_marked(state: RecordState, observed: RecordSet) -> bool:
    """Return True if a record set has the content that the item wrote last."""
    mark = state.item.facts.mark
    desired = state.item.desired
    dialect = state.dialect
    if mark is None or state.evidence.applied is not None:
        return False
    if mark.digest:
        return dialect.digest(observed) == mark.digest
    # Older format: a mark up to 0.3.0 may have no digest. It covers the declared content, and that before an edit.
    is_declared = desired is not None and dialect.matches(desired, observed)
    return is_declared or dialect.digest(observed) == state.attempt.edited_from


Rules = tuple[Callable[[RecordState, RecordSet], bool], ...]
DENIALS: Rules = (_zones_own_name_servers, _applied_deletion, _takeover_that_never_arrived)
PROOFS: Rules = (_mark, _written_content, _unapplied_deletion, _altered_content)
PROOFS_AFTER_RESTORE: Rules = (_written_content, _altered_content, _known_content)
"""The proofs of ownership after a restore.

All check content, because the name may have a new owner since the backup.
"""
