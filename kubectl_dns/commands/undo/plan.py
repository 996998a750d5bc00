"""Puts the undo of a Zone together: manifests with free object names, and notes."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from itertools import groupby

from kubectl_dns.commands.undo import context, deletions, manifests, selection, spelling, times, unwritten, wishes
from kubectl_dns.commands.undo.decision import decide, title
from kubectl_dns.commands.undo.notes import Deletion, Note, Remark, Step
from kubectl_dns.commands.undo.records import Record, Reversal, asking, records_of
from kubectl_dns.objects import claims, followers, zone_facts
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.shared.history.writes import History, Subject, key_of, shown_gap
from kubectl_dns.terminal.commands import spell_dns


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
    """The records that wait for their deletion, for each Zone whose ledger or ZoneGrant was read."""
    missing: frozenset[ZoneKey] = frozenset()
    """The Zones that are known not to exist."""
    reserved: Sequence[Document] = ()
    """The records that `keep` has reserved in protected Zones."""
    taken: frozenset[ZoneKey] = frozenset()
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


def plan(history: History, question: Question, around: Surroundings) -> UndoPlan:
    """Return the manifests and steps that bring back the earlier state."""
    if not history.domain:  # named only by a misspelt zoneRef
        return UndoPlan()
    records = records_of(history, [*around.record_sets, *around.waiting.get(history.key, ())])
    reversals, taken = _selected(history, records, question), {*map(claims.key_of, around.record_sets), *around.taken}
    found = UndoPlan(is_relevant=bool(reversals))
    by_name = {name: list(group) for name, group in groupby(records, key=lambda one: one.key[0])}
    for reversal in reversals:
        if unseen := around.unseen & {key_of(write.record_set)[0] for write in reversal.record.writes[-1:]}:
            found.notes += [Note(Step.UNSEEN, namespace) for namespace in unseen]
            continue
        results = _without_copies(history, reversal, list(decide(history, reversal, around.gone)))
        found.notes += (
            context.changes(reversal, question.now) if results and not any(map(is_about_copy, results)) else ()
        )
        _collect(found, results, reversal, taken)
        if any(isinstance(one, dict) for one in results):
            found.deletions += deletions.successors(reversal.record, by_name[reversal.record.key[0]])
    found.notes += context.doubts(reversals) if question.since is None else ()
    if question.since and not question.deletions:
        paused = unwritten.paused_since(history)
        found.notes += context.withdrawals(records, reversals, question.subject, question.since, paused)
        found.deletions += deletions.latecomers(by_name, reversals, question.since)
        found.notes += context.staying(records, reversals, question.subject, question.since)
        found.notes += context.conflicts(records, reversals, question.subject, question.since)
        found.notes += list(_next_in_line(by_name, found, question.subject, question.since))
    found.deletions = deletions.distinct(found.deletions, found.notes)
    found.notes += deletions.commands(history, found.deletions, found.manifests)
    found.manifests, guesses = spelling.like_the_others(history.key, found.manifests, around.record_sets)
    found.notes += [*guesses, *_prerequisites(history, found, around)]
    if start := question.since or _start(reversals):
        found.notes += [Note(Step.GAP, shown_gap(gap)) for gap in history.gaps(start)]
    if question.since:
        found.notes += _unmanaged(history, by_name, reversals, question, around)
        found.notes += () if question.deletions else _unseen_deletions(history, around)
    return found


def is_about_copy(result: object) -> bool:
    """Return True for the note that sends the user from a copy to its original."""
    return isinstance(result, Note) and result.kind is Step.COPY


def _without_copies(
    history: History, reversal: Reversal, results: list[Note | Deletion | Document]
) -> list[Note | Deletion | Document]:
    """Replace the results for a record set by a note if they would write or delete a copy."""
    written = (one.claim if isinstance(one, Deletion) else one for one in results if not isinstance(one, Note))
    leader = followers.leader_of(history.zone)
    if leader is None or not any(followers.has_copy_key(one, history.zone) for one in written):
        return results
    original = followers.original(reversal.record.holder)
    subject = f"rset/{original}" if original else "NAME"
    return [Note(Step.COPY, f"{title(reversal)}: {spell_dns('undo', subject, zone='/'.join(leader))}")]


def _next_in_line(
    by_name: Mapping[str, Sequence[Record]], found: UndoPlan, subject: Subject, since: datetime
) -> Iterator[Note]:
    """Yield the RecordSets that have changed while they wait for the name of a deleted one. They have no writes."""
    known = {claims.key_of(one.claim) for one in found.deletions}
    known |= {claims.key_of(one.needed) for one in found.notes if one.needed}
    for record in (one for same in by_name.values() if any(each.leaving for each in same) for one in same):
        for claim in (one for one in record.claims if not claims.has_name(one) and claims.key_of(one) not in known):
            if subject.has(record.key[0], claims.key_of(claim)) and not times.is_before(times.edited(claim), since):
                yield Note(Step.UNCERTAIN, title(Reversal(record, 0)))


def _unseen_deletions(history: History, around: Surroundings) -> Iterator[Note]:
    if history.zone and zone_facts.waiting_deletions(history.zone) and history.key not in around.waiting:
        yield Note(Step.NO_LEDGER, "/".join(history.key))


def _selected(history: History, records: Sequence[Record], question: Question) -> list[Reversal]:
    created = times.of(history.zone["metadata"], "creationTimestamp") if history.zone else None
    if question.since is None:
        found = selection.last_change(records, question.subject, question.now)
        if all(one.undone and one.undone[0].entry["cause"] == "Restored" for one in found):
            return found  # to undo a repair is to ask for the overwritten content, such as an emergency fix
    elif question.deletions:
        deleted = selection.deletions(records, question.subject, question.since)
        found = [one for one in deleted if not _went_with_an_earlier_zone(history, one)]
    else:
        found = selection.since(records, question.subject, question.since)
        if times.is_before(unwritten.paused_since(history), question.since):
            found = [wishes.within_a_pause(one, question.since) for one in found]
    return [wishes.without_drift(one, created) for one in found]


def _went_with_an_earlier_zone(history: History, reversal: Reversal) -> bool:
    """Return True if an unmanaged record is older than the Zone. Deleting a whole zone leaves no entries."""
    created = history.zone and history.zone["metadata"].get("creationTimestamp")
    if not created or reversal.undone or not reversal.record.is_unmanaged:
        return False
    return reversal.record.writes[-1].time < datetime.fromisoformat(str(created))


def _collect(
    found: UndoPlan, results: Sequence[Note | Deletion | Document], reversal: Reversal, taken: set[ZoneKey]
) -> None:
    for result in results:
        if isinstance(result, Note):
            found.notes.append(result)
        elif isinstance(result, Deletion):
            found.deletions.append(result)
        else:
            _add(found, result, reversal, taken)


def _add(found: UndoPlan, manifest: Document, reversal: Reversal, taken: set[ZoneKey]) -> None:
    """Add a manifest. A new object cannot have the name of another: type and name of a RecordSet are immutable."""
    key, holder = claims.key_of(manifest), reversal.record.holder
    if key in taken and not (holder and claims.key_of(holder) == key):
        name = manifests.free_name(manifest, taken)
        manifest = manifest | {"metadata": manifest["metadata"] | {"name": name}}
        found.notes.append(Note(Remark.RENAMED, f"{title(reversal)}: {key[0]}/{name}, not {key[1]}"))
    taken.add(claims.key_of(manifest))
    found.manifests.append(manifest)


def _prerequisites(history: History, found: UndoPlan, around: Surroundings) -> Iterator[Note]:
    made = found.manifests
    if history.zone and zone_facts.is_paused(history.zone) and (made or found.deletions):
        yield Note(Remark.PAUSED, spell_dns("resume", "/".join(history.key)))
    if made and (history.zone["metadata"].get("deletionTimestamp") if history.zone else history.key in around.missing):
        yield Note(Step.NO_ZONE, "/".join(history.key))
    for namespace in sorted(around.gone & {one["metadata"]["namespace"] for one in made}):
        yield Note(Step.NO_NAMESPACE, namespace)


def _start(reversals: Sequence[Reversal]) -> datetime | None:
    """Return the time of the last known write. A gap after it can hide a later one."""
    return max((write.time for one in reversals for write in one.record.writes[-1:]), default=None)


def _unmanaged(
    history: History,
    by_name: Mapping[str, Sequence[Record]],
    reversals: Sequence[Reversal],
    question: Question,
    around: Surroundings,
) -> Iterator[Note]:
    """Yield the records that lost their RecordSet. That writes nothing, so its time is unknown.

    Such a record need not exist: there is no write either if somebody had deleted it at the provider before.
    """
    chosen = {one.record.key for one in reversals}
    kept = asking(history, around.reserved)
    for record in (one for same in by_name.values() for one in same if one.is_unmanaged and one.key not in chosen):
        last, whole = record.writes[-1], Reversal(record, len(record.writes))
        if question.subject.covers(last) and key_of(last.record_set)[0] not in around.unseen:
            is_explained = (
                last.record_set.get("deletionPolicy")
                or record.key in kept
                or _went_with_an_earlier_zone(history, whole)
                or (question.since and unwritten.was_replaced(record, by_name[record.key[0]], question.since))
            )
            yield Note(Remark.UNMANAGED if question.deletions or is_explained else Step.VANISHED, title(whole))
