"""Puts the undo of a Zone together: manifests with free object names, and notes."""

import shlex
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from itertools import groupby

from kubectl_dns.history.writes import History, Subject, key_of, shown_gap
from kubectl_dns.objects import claims, zone_facts
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.undo import context, manifests, selection, spelling
from kubectl_dns.undo.decision import decide, title
from kubectl_dns.undo.notes import Note, Remark, Step
from kubectl_dns.undo.records import Record, Reversal, excludes, records_of


@dataclass(frozen=True, slots=True)
class Question:
    """What to undo. Without `since` it is the last change. With `deletions`, other changes stay."""

    subject: Subject
    now: datetime
    since: datetime | None = None
    deletions: bool = False


@dataclass(frozen=True, slots=True)
class Surroundings:
    """The RecordSets that exist, and the namespaces that are gone or terminating, or may not be listed."""

    record_sets: Sequence[Document] = ()
    gone: frozenset[str] = frozenset()
    unseen: frozenset[str] = frozenset()
    waiting: Mapping[ZoneKey, Sequence[Document]] = field(default_factory=dict)
    """The records that wait for their deletion, for each Zone whose ledger was read."""


@dataclass(slots=True)
class UndoPlan:
    """The answer for one Zone. `is_relevant` is False if nothing that was asked about has changed there."""

    manifests: list[Document] = field(default_factory=list)
    notes: list[Note] = field(default_factory=list)
    is_relevant: bool = False

    @property
    def is_complete(self) -> bool:
        """True if the manifests alone bring everything back."""
        return not any(isinstance(note.kind, Step) for note in self.notes)


def plan(history: History, question: Question, around: Surroundings) -> UndoPlan:
    """Return the manifests and steps that bring back the earlier state."""
    if history.zone is None and not history.pages:  # named only by a misspelt zoneRef
        return UndoPlan()
    records = records_of(history, [*around.record_sets, *around.waiting.get(history.key, ())])
    reversals, taken = _selected(history, records, question), set(map(claims.key_of, around.record_sets))
    found = UndoPlan(is_relevant=bool(reversals))
    by_name = {name: list(group) for name, group in groupby(records, key=lambda one: one.key[0])}
    for reversal in reversals:
        if unseen := around.unseen & {key_of(write.record_set)[0] for write in reversal.record.writes[-1:]}:
            found.notes += [Note(Step.UNSEEN, namespace) for namespace in unseen]
            continue
        results = list(decide(history, reversal, around.gone))
        found.notes += context.changes(reversal, question.now) if results else ()
        found.notes += _delay(history, reversal, results)
        found.notes += context.doubts(reversal) if question.since is None else ()
        for result in results:
            if isinstance(result, Note):
                found.notes.append(result)
            else:
                _add(found, result, reversal, taken)
                found.notes += _successors(reversal.record, by_name[reversal.record.key[0]])
    found.manifests, guesses = spelling.like_the_others(history.key, found.manifests, around.record_sets)
    found.notes += [*guesses, *_prerequisites(history, found.manifests, around)]
    if start := question.since or _start(reversals):
        found.notes += [Note(Step.GAP, shown_gap(gap)) for gap in history.gaps(start)]
    if question.since:
        found.notes += _unmanaged(records, reversals, question.subject, around)
        found.notes += () if question.deletions else _unseen_deletions(history, around)
    return found


def _unseen_deletions(history: History, around: Surroundings) -> Iterator[Note]:
    if history.zone and zone_facts.waiting_deletions(history.zone) and history.key not in around.waiting:
        yield Note(Step.NO_LEDGER, "/".join(history.key))


def _delay(history: History, reversal: Reversal, results: Sequence[Note | Document]) -> Iterator[Note]:
    """Yield the command that ends the delay of a deletion that the undo asks for."""
    is_deleted = any(isinstance(one, Note) and one.kind is Step.DELETE for one in results)
    if is_deleted and history.zone and zone_facts.is_protected(history.zone):
        yield Note(Step.DELAYED, f"kubectl dns confirm {'/'.join(history.key)} {shlex.quote(reversal.record.key[0])}")


def _selected(history: History, records: Sequence[Record], question: Question) -> list[Reversal]:
    if question.since is None:
        return selection.last_change(records, question.subject)
    if not question.deletions:
        return list(selection.since(records, question.subject, question.since))
    found = selection.deletions(records, question.subject, question.since)
    return [one for one in found if not _went_with_an_earlier_zone(history, one)]


def _went_with_an_earlier_zone(history: History, reversal: Reversal) -> bool:
    """Return True if an unmanaged record is older than the Zone. Deleting a whole zone leaves no entries."""
    created = history.zone and history.zone["metadata"].get("creationTimestamp")
    if not created or reversal.undone or not reversal.record.is_unmanaged:
        return False
    return reversal.record.writes[-1].time < datetime.fromisoformat(str(created))


def _add(found: UndoPlan, manifest: Document, reversal: Reversal, taken: set[ZoneKey]) -> None:
    """Add a manifest. A new object cannot have the name of another: type and name of a RecordSet are immutable."""
    key, holder = claims.key_of(manifest), reversal.record.holder
    if key in taken and not (holder and claims.key_of(holder) == key):
        name = manifests.free_name(manifest, taken)
        manifest = manifest | {"metadata": manifest["metadata"] | {"name": name}}
        found.notes.append(Note(Remark.RENAMED, f"{title(reversal)}: {key[0]}/{name}, not {key[1]}"))
    taken.add(claims.key_of(manifest))
    found.manifests.append(manifest)


def _successors(record: Record, neighbours: Sequence[Record]) -> Iterator[Note]:
    """Yield the RecordSets for which a deleted one waits. They would keep its replacement from the name."""
    if leaving := record.leaving:
        for claim in (claim for one in neighbours if excludes(one.key, record.key) for claim in one.claims):
            metadata = claim["metadata"]
            if metadata["namespace"] == leaving["metadata"]["namespace"] and not metadata.get("deletionTimestamp"):
                yield Note(Step.SUCCESSOR, manifests.delete_command(claim))


def _prerequisites(history: History, made: Sequence[Document], around: Surroundings) -> Iterator[Note]:
    if made and (history.zone is None or history.zone["metadata"].get("deletionTimestamp")):
        yield Note(Step.NO_ZONE, "/".join(history.key))
    for namespace in sorted(around.gone & {one["metadata"]["namespace"] for one in made}):
        yield Note(Step.NO_NAMESPACE, namespace)


def _start(reversals: Sequence[Reversal]) -> datetime | None:
    """Return the time of the last known write. A gap after it can hide a later one."""
    return max((write.time for one in reversals for write in one.record.writes[-1:]), default=None)


def _unmanaged(
    records: Sequence[Record], reversals: Sequence[Reversal], subject: Subject, around: Surroundings
) -> Iterator[Note]:
    """Yield the records that lost their RecordSet. That writes nothing, so its time is unknown."""
    chosen = {one.record.key for one in reversals}
    for record in (one for one in records if one.is_unmanaged and one.key not in chosen):
        last = record.writes[-1]
        if subject.covers(last) and key_of(last.record_set)[0] not in around.unseen:
            yield Note(Remark.UNMANAGED, title(Reversal(record, 0)))
