"""Finds what people wanted of a record set at a time. The provider may have had something else."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import datetime

from kubectl_dns.commands.undo import times
from kubectl_dns.commands.undo.acts import SHIFT
from kubectl_dns.commands.undo.manifests import looks_like
from kubectl_dns.commands.undo.records import Record, Reversal, excludes
from kubectl_dns.objects.claimed_record import DUE_AT
from kubectl_dns.objects.claims import Document
from kubectl_dns.objects.contents import content_of
from kubectl_dns.shared.history.writes import Write, key_of


def of_name(records: Sequence[Record], moment: datetime) -> Iterator[Reversal]:
    """Yield the reversals that return the record sets of one name to their desired state at a past time."""
    found = [one for record in records if (one := _back_to(record, moment))]
    returning = [one.record.key for one in found if not one.is_creation]
    for one in found:
        is_free = one.is_creation and not any(excludes(key, one.record.key) for key in returning)
        yield replace(one, is_certain=False) if is_free and _may_have_waited(one, records, moment) else one


def _may_have_waited(creation: Reversal, neighbours: Sequence[Record], moment: datetime) -> bool:
    """Return True if a RecordSet may have existed at the time, while its predecessor's deletion was not complete."""
    key = creation.record.key
    replaced = (one.leaving for one in neighbours if excludes(one.key, key))
    if any(one and times.is_before(times.of(one["metadata"], "deletionTimestamp"), moment) for one in replaced):
        return True
    claim, first = creation.record.holder or creation.record.leaving, next(iter(creation.undone), None)
    if claim and DUE_AT not in claim and (first is None or times.edits_after(first, claim) is not None):
        return times.is_before(times.of(claim["metadata"], "creationTimestamp"), moment)
    writes = (write for one in neighbours if one.key == key or excludes(one.key, key) for write in one.writes)
    return first is not None and any(not one.new and moment - SHIFT < one.time <= first.time for one in writes)


def _back_to(record: Record, moment: datetime) -> Reversal | None:
    """Return the reversal that undoes a record's changes since a time, or None if nobody asked for any."""
    if record.leaving and times.is_before(times.of(record.leaving["metadata"], "deletionTimestamp"), moment):
        return None
    found = Reversal(record, sum(write.time < moment for write in record.writes), unedits=True)
    while found.undone and _stays(found, moment):
        found = replace(found, start=found.start + 1)
    if found.undone:
        return replace(found, is_certain=_began_after(found, moment))
    if record.leaving:
        return _deleted(found, record.leaving, moment)
    holder = record.holder
    if holder is None or not (record.is_ahead or record.is_unwritten) or times.is_before(times.asked(holder), moment):
        return None
    pending, is_dated = times.pending(holder), times.edited(holder) is not None
    if pending and not times.is_before(pending, moment):
        return found
    edits = times.edits_after(found.earlier, holder) if found.earlier else None
    is_only_edit = edits == 1 or holder["metadata"].get("generation") == 1
    return replace(found, is_certain=is_dated and (is_only_edit or not pending))


def within_a_pause(reversal: Reversal, moment: datetime) -> Reversal:
    """Mark an undo to a time when the Zone was paused as uncertain, if that time's RecordSet and spec are gone."""
    claim = reversal.record.holder or reversal.record.leaving
    existed = (
        claim and DUE_AT not in claim and times.is_before(times.of(claim["metadata"], "creationTimestamp"), moment)
    )
    return reversal if existed or reversal.is_creation else replace(reversal, is_certain=False)


def without_drift(reversal: Reversal, zone_created: datetime | None) -> Reversal:
    """Make an undo restore the content that dnsapi last wrote, instead of drift that it found at the provider."""
    if not reversal.undone or reversal.undone[0].entry["cause"] == "Adopted":
        return reversal
    first, earlier, record = reversal.undone[0], reversal.earlier, reversal.record
    if earlier is None or earlier.new is None or (zone_created and earlier.time < zone_created):
        return replace(reversal, is_certain=False) if first.entry.get("drifted") else reversal
    if looks_like(record.key[1], earlier.new, first.old) or (first.old is None and earlier.entry.get("unconfirmed")):
        return reversal
    cause = "Edited" if first.new else "Deleted"
    writes = list(record.writes)
    writes[reversal.start] = Write({**first.entry, "old": earlier.new, "cause": cause, "drifted": False}, first.page)
    # Another edit or RecordSet may have asked for the content that the provider had. That writes nothing.
    is_certain = reversal.is_certain and _is_only_change(earlier, first)
    return replace(reversal, record=replace(record, writes=writes), is_certain=is_certain)


def _stays(found: Reversal, moment: datetime) -> bool:
    """Return True if the first write to undo can stay: it only repaired drift, or was requested before `moment`."""
    first, earlier, holder = found.undone[0], found.earlier, found.record.holder
    is_known = not (earlier and earlier.new) or looks_like(first.key[1], earlier.new, first.new)
    return (first.entry["cause"] == "Restored" and is_known) or times.is_before(times.of_write(first, holder), moment)


def _began_after(found: Reversal, moment: datetime) -> bool:
    """Return True unless the first write to undo may include an edit that was already pending at `moment`."""
    first, earlier = found.undone[0], found.earlier
    if times.is_before(times.of(first.old_record_set, "deletedAt"), moment):
        return False
    if not any(
        times.is_before(times.of(one, "pendingSince"), moment) for one in (first.record_set, first.old_record_set)
    ):
        return True
    return bool(earlier and _is_only_change(earlier, first) and times.of_write(first, found.record.holder))


def _is_only_change(earlier: Write, write: Write) -> bool:
    """Return True if just one edit, or just the deletion, of the same RecordSet lies between two writes."""
    before, after = earlier.record_set, write.old_record_set
    edits = int(write.new is not None and "replaced" not in write.entry)
    return key_of(before) == key_of(after) and after.get("generation", 0) - before.get("generation", 0) == edits


def _deleted(found: Reversal, claim: Document, moment: datetime) -> Reversal:
    """Return the reversal that undoes a deletion which has not reached the provider."""
    published = found.earlier.new if found.earlier else None
    if published is None:
        edited = times.edited(claim)
        return replace(found, is_certain=edited is None or times.is_before(edited, moment))
    if looks_like(found.record.key[1], published, content_of(claim)):
        return found
    return replace(found, is_certain=DUE_AT not in claim and not times.is_before(times.pending(claim), moment))
