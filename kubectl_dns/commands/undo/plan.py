"""Puts the undo of a Zone together: manifests with free object names, and notes."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.undo import deletions, explanations, manifests, selection, spelling, times, unwritten, wishes
from kubectl_dns.commands.undo.decision import decide
from kubectl_dns.commands.undo.notes import Deletion, Note, Remark, Step
from kubectl_dns.commands.undo.records import Record, Reversal, collect_records, group_by_name, index_claims
from kubectl_dns.objects import claims, zone_facts
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.history.writes import History, Subject
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi.api.meta import ObjectKey

Result = Note | Deletion | Document


@dataclass(frozen=True, slots=True)
class Question:
    """What to undo. Without `since` it is the last change. With `deletions`, other changes stay."""

    subject: Subject
    now: datetime
    since: datetime | None = None
    deletions: bool = False


@dataclass(frozen=True, slots=True)
class UndoContext:
    """The RecordSets that exist, and the namespaces that are gone or terminating, or may not be listed."""

    record_sets: Sequence[RecordSet] = ()
    gone: frozenset[str] = frozenset()
    unseen: frozenset[str] = frozenset()
    waiting: Mapping[ObjectKey, Sequence[RecordSet]] = field(default_factory=dict)
    """The records that wait for their deletion, for each Zone whose ledger or ZoneGrant was read."""
    missing: frozenset[ObjectKey] = frozenset()
    """The Zones that are known not to exist."""
    reserved: Sequence[RecordSet] = ()
    """The records that `keep` has reserved."""
    taken: frozenset[ObjectKey] = frozenset()
    """The object names of the manifests for other Zones."""
    deleted: Sequence[datetime] = ()
    """Without a history: the times of the Events of the name's deleted RecordSets."""


@dataclass(slots=True)
class UndoPlan:
    """The manifests and steps of one Zone's undo. `is_relevant` is False if no requested record changed there."""

    manifests: list[Document] = field(default_factory=list)
    notes: list[Note] = field(default_factory=list)
    is_relevant: bool = False
    deletions: list[Deletion] = field(default_factory=list)

    @property
    def is_complete(self) -> bool:
        """True if the manifests alone bring everything back."""
        return not any(isinstance(note.kind, Step) for note in self.notes)


def plan_undo(history: History, question: Question, context: UndoContext) -> UndoPlan:
    """Return the manifests and steps that bring back the earlier state."""
    if not history.domain:  # named only by a misspelt zoneRef
        return UndoPlan()
    records = collect_records(history, [*context.record_sets, *context.waiting.get(history.key, ())])
    by_name = group_by_name(records)
    reversals = _select_reversals(history, records, question)
    found = _plan_reversals(history, reversals, by_name, question.now, context)

    subject = question.subject
    since = question.since
    if since is None:
        found.notes += explanations.list_doubts(reversals)
    elif not question.deletions:
        paused = unwritten.paused_since(history)
        found.notes += explanations.list_withdrawals(records, reversals, subject, since, paused)
        found.deletions += deletions.find_latecomers(by_name, reversals, since)
        found.notes += explanations.list_staying_writes(records, reversals, subject, since)
        found.notes += explanations.list_conflicts(records, reversals, subject, since)
        found.notes += _list_next_in_line(by_name, found, subject, since)

    found.deletions = deletions.select_distinct(found.deletions, found.notes)
    found.notes += deletions.spell_commands(history, found.deletions, found.manifests)
    found.manifests, guesses = spelling.spell_zone_references(history.key, found.manifests, context.record_sets)
    found.notes += guesses
    found.notes += _list_prerequisites(history, found, context)

    # The rest is what the history cannot tell.
    if start := since or _find_last_write_time(reversals):
        found.notes += (Note(Step.GAP, str(gap)) for gap in history.gaps(start))
    if since is not None:
        found.notes += _list_unmanaged(history, by_name, reversals, question, context)
        if not question.deletions and _has_unseen_deletions(history, context):
            found.notes.append(Note(Step.NO_LEDGER, str(history.key)))
    return found


def _select_reversals(history: History, records: Sequence[Record], question: Question) -> list[Reversal]:
    if question.since is None:
        found = selection.select_last_change(records, question.subject, question.now)
        if all(reversal.undone and reversal.undone[0].is_repair for reversal in found):
            return found  # to undo a repair is to ask for the overwritten content, such as an emergency fix
    elif question.deletions:
        deleted = selection.select_deletions(records, question.subject, question.since)
        found = [
            reversal for reversal in deleted if reversal.undone or not _is_of_earlier_zone(history, reversal.record)
        ]
    else:
        found = selection.select_since(records, question.subject, question.since)
        if times.is_before(unwritten.paused_since(history), question.since):
            found = [wishes.within_a_pause(reversal, question.since) for reversal in found]
    return [wishes.without_drift(reversal, history.zone_created) for reversal in found]


def _is_of_earlier_zone(history: History, record: Record) -> bool:
    """Return True if a record is unmanaged and older than the Zone. Deleting a whole zone leaves no entries."""
    created = history.zone_created
    return created is not None and record.is_unmanaged and record.writes[-1].time < created


def _plan_reversals(
    history: History,
    reversals: Sequence[Reversal],
    by_name: Mapping[str, Sequence[Record]],
    now: datetime,
    context: UndoContext,
) -> UndoPlan:
    """Return the manifests, deletions and notes of each single record set."""
    found = UndoPlan(is_relevant=bool(reversals))
    taken = {claim.key for claim in context.record_sets} | context.taken
    for reversal in reversals:
        record = reversal.record
        last = record.last_write
        if last and last.record_set.namespace in context.unseen:
            found.notes.append(Note(Step.UNSEEN, last.record_set.namespace))
            continue
        results = list(decide(history, reversal, context.gone))
        if referral := _refer_to_original(history, record, results):
            found.notes.append(referral)
            continue

        if results:
            found.notes += explanations.list_undone_changes(reversal, now)
        for result in results:
            if isinstance(result, Note):
                found.notes.append(result)
            elif isinstance(result, Deletion):
                found.deletions.append(result)
            else:
                _add_manifest(found, result, record, taken)
        if any(isinstance(result, dict) for result in results):
            found.deletions += deletions.find_successors(record, by_name[record.key.name])
    return found


def _refer_to_original(history: History, record: Record, results: Sequence[Result]) -> Note | None:
    """Return the note that takes the place of a record set's results, if they would write or delete a copy."""
    leader = history.zone.leader_key if history.zone else None
    if leader is None:
        return None
    changed = [result.claim for result in results if isinstance(result, Deletion)]
    changed += [RecordSet.read(result) for result in results if isinstance(result, dict)]
    if not any(claim.has_copy_key for claim in changed):
        return None
    original = record.holder.original_key if record.holder else None
    subject = f"rset/{original}" if original else "NAME"
    return Note(Step.COPY, f"{record.key}: {spell_dns('undo', subject, zone=str(leader))}")


def _add_manifest(found: UndoPlan, manifest: Document, record: Record, taken: set[ObjectKey]) -> None:
    """Add a manifest. A new object cannot have the name of another: type and name of a RecordSet are immutable."""
    key = manifests.read_key(manifest)
    is_edit = record.holder is not None and record.holder.key == key
    if key in taken and not is_edit:
        name = manifests.find_free_name(manifest, taken)
        manifest = manifest | {"metadata": manifest["metadata"] | {"name": name}}
        found.notes.append(Note(Remark.RENAMED, f"{record.key}: {key.namespace}/{name}, not {key.name}"))
    taken.add(manifests.read_key(manifest))
    found.manifests.append(manifest)


def _list_next_in_line(
    by_name: Mapping[str, Sequence[Record]], found: UndoPlan, subject: Subject, since: datetime
) -> list[Note]:
    """Return the RecordSets that have changed while they wait for the name of a deleted one. They have no writes."""
    known = {deletion.claim.key for deletion in found.deletions}
    known |= {note.needed.key for note in found.notes if note.needed}
    notes = []
    for name, at_name in by_name.items():
        if not any(record.leaving for record in at_name):
            continue
        for record in at_name:
            for claim in record.claims:
                if claims.has_name(claim) or claim.key in known or not subject.has(name, claim.key):
                    continue
                if not times.is_before(times.find_edit_time(claim), since):
                    notes.append(Note(Step.UNCERTAIN, str(record.key)))
    return notes


def _list_prerequisites(history: History, found: UndoPlan, context: UndoContext) -> Iterator[Note]:
    zone = history.zone
    if zone and zone_facts.is_paused(zone) and (found.manifests or found.deletions):
        yield Note(Remark.PAUSED, spell_dns("resume", str(history.key)))
    is_zone_gone = zone.metadata.deleting if zone else history.key in context.missing
    if found.manifests and is_zone_gone:
        yield Note(Step.NO_ZONE, str(history.key))
    namespaces = {manifests.read_key(manifest).namespace for manifest in found.manifests}
    for namespace in sorted(namespaces & context.gone):
        yield Note(Step.NO_NAMESPACE, namespace)


def _find_last_write_time(reversals: Sequence[Reversal]) -> datetime | None:
    """Return the time of the last known write. A gap after it can hide a later one."""
    last_writes = (reversal.record.last_write for reversal in reversals)
    return max((write.time for write in last_writes if write), default=None)


def _list_unmanaged(
    history: History,
    by_name: Mapping[str, Sequence[Record]],
    reversals: Sequence[Reversal],
    question: Question,
    context: UndoContext,
) -> Iterator[Note]:
    """Yield the records that lost their RecordSet. That writes nothing, so its time is unknown.

    Such a record need not exist: there is no write either if somebody had deleted it at the provider before.
    """
    chosen = {reversal.record.key for reversal in reversals}
    kept = index_claims(history, context.reserved)
    for at_name in by_name.values():
        for record in at_name:
            if not record.is_unmanaged or record.key in chosen:
                continue
            last = record.writes[-1]
            if not question.subject.covers(last) or last.record_set.namespace in context.unseen:
                continue
            was_left_on_purpose = bool(last.record_set.deletion_policy) or record.key in kept
            was_replaced = question.since is not None and unwritten.was_replaced(record, at_name, question.since)
            is_explained = was_left_on_purpose or was_replaced or _is_of_earlier_zone(history, record)
            yield Note(Remark.UNMANAGED if question.deletions or is_explained else Step.VANISHED, str(record.key))


def _has_unseen_deletions(history: History, context: UndoContext) -> bool:
    """Return True if deletions wait in a Zone whose ledger was not read."""
    if history.zone is None or history.key in context.waiting:
        return False
    return zone_facts.waiting_deletions(history.zone) > 0
