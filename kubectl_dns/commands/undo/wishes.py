"""Finds what people wanted of a record set at a time. The provider may have had something else."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import datetime

from kubectl_dns.commands.undo import times
from kubectl_dns.commands.undo.acts import SHIFT
from kubectl_dns.commands.undo.manifests import looks_like
from kubectl_dns.commands.undo.records import Record, Reversal, excludes
from kubectl_dns.objects.contents import content_of
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.history.writes import Write
from libdnsapi.api.dns.zonehistory import WriteCause


def find_reversals(records: Sequence[Record], moment: datetime) -> Iterator[Reversal]:
    """Yield the reversals that return the record sets of one name to their desired state at a past time."""
    candidates = (_find_reversal(record, moment) for record in records)
    reversals = [reversal for reversal in candidates if reversal]
    returning = [reversal.record.key for reversal in reversals if not reversal.is_creation]
    for reversal in reversals:
        is_free = reversal.is_creation and not any(excludes(key, reversal.record.key) for key in returning)
        if is_free and _may_have_waited(reversal, records, moment):
            yield replace(reversal, is_certain=False)
        else:
            yield reversal


def _may_have_waited(creation: Reversal, neighbours: Sequence[Record], moment: datetime) -> bool:
    """Return True if a RecordSet may have existed at the time, while its predecessor's deletion was not complete."""
    record = creation.record
    excluded = [other for other in neighbours if excludes(other.key, record.key)]
    if any(_was_leaving(other, moment) for other in excluded):
        return True

    # If the RecordSet that created the record still exists, its age tells.
    claim = record.holder or record.leaving
    first = creation.undone[0] if creation.undone else None
    if claim and not claim.due_at:
        is_creator = first is None or times.count_edits_after(first, claim) is not None
        if is_creator:
            return times.is_before(claim.metadata.creation_timestamp, moment)
    if first is None:
        return False

    for predecessor in (record, *excluded):
        if any(not write.new and moment - SHIFT < write.time <= first.time for write in predecessor.writes):
            return True
    return False


def _was_leaving(record: Record, moment: datetime) -> bool:
    """Return True if a deletion that still waits was requested before a time."""
    leaving = record.leaving
    return leaving is not None and times.is_before(leaving.metadata.deletion_timestamp, moment)


def _find_reversal(record: Record, moment: datetime) -> Reversal | None:
    """Return the reversal that undoes a record's changes since a time, or None if nobody asked for any."""
    if _was_leaving(record, moment):
        return None
    found = Reversal(record, sum(write.time < moment for write in record.writes), unedits=True)
    while found.undone and _stays(found, moment):
        found = replace(found, start=found.start + 1)

    if found.undone:
        return replace(found, is_certain=_began_after(found, moment))
    if record.leaving:
        return _reverse_waiting_deletion(found, record.leaving, moment)
    if record.holder and record.has_pending_change:
        return _reverse_pending_change(found, record.holder, moment)
    return None


def _reverse_pending_change(found: Reversal, holder: RecordSet, moment: datetime) -> Reversal | None:
    """Return the reversal that undoes a creation or edit which has not reached the provider, unless that is older."""
    if times.is_before(times.find_request_time(holder), moment):
        return None
    pending_since = times.find_pending_since(holder)
    if pending_since and not times.is_before(pending_since, moment):
        return found

    # It may have waited at that time already, with a spec that a later edit has replaced.
    edits = times.count_edits_after(found.earlier, holder) if found.earlier else None
    is_only_edit = edits == 1 or holder.metadata.generation == 1
    is_dated = times.find_edit_time(holder) is not None
    return replace(found, is_certain=is_dated and (is_only_edit or not pending_since))


def within_a_pause(reversal: Reversal, moment: datetime) -> Reversal:
    """Mark an undo to a time when the Zone was paused as uncertain, if that time's RecordSet and spec are gone."""
    claim = reversal.record.holder or reversal.record.leaving
    existed = claim is not None and not claim.due_at and times.is_before(claim.metadata.creation_timestamp, moment)
    return reversal if existed or reversal.is_creation else replace(reversal, is_certain=False)


def without_drift(reversal: Reversal, zone_created: datetime | None) -> Reversal:
    """Make an undo restore the content that dnsapi last wrote, instead of drift that it found at the provider."""
    if not reversal.undone or reversal.undone[0].entry.cause is WriteCause.ADOPTED:
        return reversal
    first = reversal.undone[0]
    earlier = reversal.earlier
    if earlier is None or earlier.new is None or (zone_created and earlier.time < zone_created):
        return replace(reversal, is_certain=False) if first.entry.drifted else reversal
    may_have_failed = first.old is None and earlier.entry.unconfirmed
    if may_have_failed or looks_like(first.key.type, earlier.new, first.old):
        return reversal

    cause = WriteCause.EDITED if first.new else WriteCause.DELETED
    entry = first.entry.model_copy(update={"old": earlier.new, "cause": cause, "drifted": False})
    writes = list(reversal.record.writes)
    writes[reversal.start] = replace(first, entry=entry)
    # Another edit or RecordSet may have asked for the content that the provider had. That writes nothing.
    is_certain = reversal.is_certain and _is_only_change(earlier, first)
    return replace(reversal, record=replace(reversal.record, writes=writes), is_certain=is_certain)


def _stays(found: Reversal, moment: datetime) -> bool:
    """Return True if the first write to undo can stay: it only repaired drift, or was requested before `moment`."""
    first = found.undone[0]
    published = found.earlier.new if found.earlier else None
    if first.is_repair and (not published or looks_like(first.key.type, published, first.new)):
        return True
    return times.is_before(times.find_write_request_time(first, found.record.holder), moment)


def _began_after(found: Reversal, moment: datetime) -> bool:
    """Return True unless the first write to undo may include an edit that was already pending at `moment`."""
    first = found.undone[0]
    if times.is_before(first.old_record_set.deleted_at, moment):
        return False
    owners = first.record_set, first.old_record_set
    if not any(times.is_before(owner.pending_since, moment) for owner in owners):
        return True
    if found.earlier is None or not _is_only_change(found.earlier, first):
        return False
    return times.find_write_request_time(first, found.record.holder) is not None


def _is_only_change(earlier: Write, write: Write) -> bool:
    """Return True if just one edit, or just the deletion, of the same RecordSet lies between two writes."""
    before = earlier.record_set
    after = write.old_record_set
    edits = (after.generation or 0) - (before.generation or 0)
    return before.key == after.key and edits == int(write.has_own_edit)


def _reverse_waiting_deletion(found: Reversal, claim: RecordSet, moment: datetime) -> Reversal:
    """Return the reversal that undoes a deletion which has not reached the provider."""
    published = found.earlier.new if found.earlier else None
    if published is None:
        edited = times.find_edit_time(claim)
        return replace(found, is_certain=edited is None or times.is_before(edited, moment))
    if looks_like(found.record.key.type, published, content_of(claim)):
        return found
    was_pending = times.is_before(times.find_pending_since(claim), moment)
    return replace(found, is_certain=not claim.due_at and not was_pending)
