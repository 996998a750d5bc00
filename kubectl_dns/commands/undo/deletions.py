"""The RecordSets that an undo has to delete, and the commands for that."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime

from kubectl_dns.commands.undo import manifests, times
from kubectl_dns.commands.undo.notes import Deletion, Note, Step
from kubectl_dns.commands.undo.records import Record, Reversal, asking, excludes
from kubectl_dns.objects import claims, zone_facts
from kubectl_dns.objects.claims import Document
from kubectl_dns.shared.history.writes import History, RecordKey
from kubectl_dns.terminal.commands import spell_dns


def successors(record: Record, neighbours: Sequence[Record]) -> Iterator[Deletion]:
    """Yield deletions for the successors of a deleted RecordSet. They would keep the restored one from its name."""
    if leaving := record.leaving:
        for claim in _rivals(record, neighbours):
            if claim["metadata"]["namespace"] == leaving["metadata"]["namespace"]:
                yield Deletion(Step.SUCCESSOR, claim)


def latecomers(
    by_name: Mapping[str, Sequence[Record]], reversals: Sequence[Reversal], since: datetime
) -> Iterator[Deletion]:
    """Yield the new RecordSets that wait for a name. One of them could get it during the undo."""
    for record in (one.record for one in reversals):
        for claim in _rivals(record, by_name[record.key[0]]):
            created = times.of(claim["metadata"], "creationTimestamp")
            if (
                created
                and not times.is_before(created, since)
                and not claims.has_name(claim)
                and claim != record.holder
            ):
                yield Deletion(Step.SUCCESSOR, claim)


def distinct(found: Sequence[Deletion], notes: Sequence[Note]) -> list[Deletion]:
    """Return each deletion once, except those of RecordSets that the undo needs."""
    needed = {claims.key_of(note.needed) for note in notes if note.needed}
    by_key = {claims.key_of(one.claim): one for one in found}
    return [one for key, one in by_key.items() if key not in needed]


def commands(history: History, found: Sequence[Deletion], made: Sequence[Document]) -> Iterator[Note]:
    """Yield one command for each name, so that the members of a group go together.

    Without protection, a deleted RecordSet can stay until a later step, so kubectl must not wait for it.
    """
    is_protected = history.zone is not None and zone_facts.is_protected(history.zone)
    domains = claims.domains(filter(None, [history.zone]))
    objects = defaultdict[tuple[Step, str, str], list[str]](list)
    for one in found:
        record = claims.record(one.claim, domains)
        objects[one.kind, record.name, record.owner[0]].append(record.owner[1])
    for (kind, _, namespace), names in objects.items():
        yield Note(kind, manifests.delete_command(namespace, names, waits=is_protected))
    if is_protected:
        yield from _confirmations(history, [one.claim for one in found if one.kind is Step.DELETE], made)


def _confirmations(history: History, deleted: Sequence[Document], made: Sequence[Document]) -> Iterator[Note]:
    """Yield `confirm` commands for an undo's delayed deletions. A record that its namespace replaces needs none."""
    coming = defaultdict[tuple[str, str], list[RecordKey]](list)
    for key, (manifest, *_) in asking(history, made).items():
        coming[key[0], manifest["metadata"]["namespace"]].append(key)
    for key, (claim, *_) in asking(history, deleted).items():
        if not any(excludes(key, other) for other in coming[key[0], claim["metadata"]["namespace"]]):
            yield Note(Step.DELAYED, spell_dns("confirm", "/".join(history.key), key[0]))


def _rivals(record: Record, neighbours: Sequence[Record]) -> Iterator[Document]:
    near = (one for one in neighbours if one.key == record.key or excludes(one.key, record.key))
    return (claim for one in near for claim in one.claims if not claim["metadata"].get("deletionTimestamp"))
