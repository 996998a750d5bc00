"""The RecordSets that an undo has to delete, and the commands for that."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.undo import manifests, times
from kubectl_dns.commands.undo.notes import Deletion, Note, Step
from kubectl_dns.commands.undo.records import Record, Reversal, excludes, index_claims
from kubectl_dns.objects import claims, zone_facts
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.history.writes import History, RecordKey
from kubectl_dns.terminal.commands import spell_dns


def find_successors(record: Record, neighbours: Sequence[Record]) -> Iterator[Deletion]:
    """Yield deletions for the successors of a deleted RecordSet. They would keep the restored one from its name."""
    if leaving := record.leaving:
        for claim in _find_rivals(record, neighbours):
            if claim.metadata.namespace == leaving.metadata.namespace:
                yield Deletion(Step.SUCCESSOR, claim)


def find_latecomers(
    by_name: Mapping[str, Sequence[Record]], reversals: Sequence[Reversal], since: datetime
) -> Iterator[Deletion]:
    """Yield the new RecordSets that wait for a name. One of them could get it during the undo."""
    for reversal in reversals:
        record = reversal.record
        for claim in _find_rivals(record, by_name[record.key.name]):
            created = claim.metadata.creation_timestamp
            is_new = created is not None and not times.is_before(created, since)
            if is_new and not claims.has_name(claim) and claim is not record.holder:
                yield Deletion(Step.SUCCESSOR, claim)


def select_distinct(found: Sequence[Deletion], notes: Sequence[Note]) -> list[Deletion]:
    """Return each deletion once, except those of RecordSets that the undo needs."""
    needed = {note.needed.key for note in notes if note.needed}
    by_key = {deletion.claim.key: deletion for deletion in found}
    return [deletion for key, deletion in by_key.items() if key not in needed]


def spell_commands(history: History, found: Sequence[Deletion], made: Sequence[Document]) -> Iterator[Note]:
    """Yield one command for each name, so that the members of a group go together.

    Without protection, a deleted RecordSet can stay until a later step, so kubectl must not wait for it.
    """
    is_protected = history.zone is not None and zone_facts.is_protected(history.zone)
    domains = claims.index_domains([history.zone] if history.zone else [])
    objects = defaultdict[tuple[Step, str, str], list[str]](list)
    for deletion in found:
        namespace, name = deletion.claim.key
        objects[deletion.kind, claims.full_name(deletion.claim, domains), namespace].append(name)
    for (kind, _, namespace), names in objects.items():
        yield Note(kind, manifests.delete_command(namespace, names, waits=is_protected))

    deleted = [deletion.claim for deletion in found if deletion.kind is Step.DELETE]
    if is_protected and deleted:
        yield from _spell_confirmations(history, deleted, [RecordSet.read(manifest) for manifest in made])


def _spell_confirmations(history: History, deleted: Sequence[RecordSet], made: Sequence[RecordSet]) -> Iterator[Note]:
    """Yield `confirm` commands for an undo's delayed deletions. A record that its namespace replaces needs none."""
    coming = defaultdict[tuple[str, str], list[RecordKey]](list)
    for key, (claim, *_) in index_claims(history, made).items():
        coming[key.name, claim.metadata.namespace].append(key)
    for key, (claim, *_) in index_claims(history, deleted).items():
        is_replaced = any(excludes(key, other) for other in coming[key.name, claim.metadata.namespace])
        if not is_replaced:
            yield Note(Step.DELAYED, spell_dns("confirm", str(history.key), key.name))


def _find_rivals(record: Record, neighbours: Sequence[Record]) -> Iterator[RecordSet]:
    """Yield the RecordSets that ask for a record set, or for one that excludes it."""
    for other in neighbours:
        if other.key == record.key or excludes(other.key, record.key):
            yield from (claim for claim in other.claims if not claim.metadata.deleting)
