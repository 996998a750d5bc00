"""A record set with its writes and with the RecordSets that ask for it."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.undo import times
from kubectl_dns.commands.undo.manifests import looks_like
from kubectl_dns.objects import claims
from kubectl_dns.objects.contents import content_of
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.history.writes import History, RecordKey, Write
from libdnsapi.api.status.states import State, summarise
from libdnsapi.dns.record_set_key import RecordSetKey


@dataclass(frozen=True, slots=True)
class Record:
    """One record set: all its writes, oldest first, and the RecordSets that ask for it now."""

    key: RecordKey
    writes: list[Write] = field(default_factory=list)
    claims: list[RecordSet] = field(default_factory=list)

    @property
    def last_write(self) -> Write | None:
        """The newest write, if the history has any."""
        return self.writes[-1] if self.writes else None

    @property
    def published(self) -> Document | None:
        """The content that the last write left, or None if the history knows no record."""
        return self.writes[-1].new if self.writes else None

    @property
    def holder(self) -> RecordSet | None:
        """The RecordSet that has the record. One that is not yet accepted counts if the history names it."""
        staying = [claim for claim in self.claims if not claim.metadata.deleting]
        for claim in staying:
            if claims.has_name(claim):
                return claim
        last_writer = self.writes[-1].owner if self.writes else None
        return next((claim for claim in staying if claim.key == last_writer), None)

    @property
    def leaving(self) -> RecordSet | None:
        """The deleted RecordSet that still has the record, unless another has taken over."""
        if self.holder:
            return None
        return next((claim for claim in self.claims if claim.metadata.deleting and claims.has_name(claim)), None)

    @property
    def is_unmanaged(self) -> bool:
        """True if the last write left a record, and its RecordSet is gone."""
        return bool(self.published) and not (self.holder or self.leaving)

    @property
    def is_ahead(self) -> bool:
        """True if the record's RecordSet was edited after the last write."""
        holder = self.holder
        if holder is None or self.published is None or holder.child_key:
            return False
        is_edited = times.count_edits_after(self.writes[-1], holder) != 0 or times.was_never_live(holder)
        return is_edited and not looks_like(self.key.type, content_of(holder), self.published)

    @property
    def is_unwritten(self) -> bool:
        """True if its RecordSet is not live, and the history knows no record of it."""
        holder = self.holder
        if holder is None or self.published:
            return False
        return summarise(holder.document).state is not State.LIVE

    @property
    def has_pending_change(self) -> bool:
        """True if its RecordSet asks for something that no write has published."""
        return self.is_ahead or self.is_unwritten

    def find_waiting(self, namespace: str, content: Document, *, adopts: bool) -> RecordSet | None:
        """Return a RecordSet of a namespace that already asks for this content, such as one from an earlier undo."""
        for claim in self.claims:
            if claim.metadata.namespace != namespace or claim.metadata.deleting:
                continue
            if adopts and not (claim.spec.adoption or {}).get("enabled"):
                continue
            if looks_like(self.key.type, content_of(claim), content):
                return claim
        return None


@dataclass(frozen=True, slots=True)
class Reversal:
    """A record set, and the index of its first write to undo.

    An index past the last write means that only the RecordSet has changed.
    """

    record: Record
    start: int
    is_certain: bool = True
    """False if people may have wanted content that the history does not have."""
    unedits: bool = False
    """True if a deleted RecordSet comes back with its published content, not with its last."""

    @property
    def undone(self) -> Sequence[Write]:
        """The writes to undo."""
        return self.record.writes[self.start :]

    @property
    def is_creation(self) -> bool:
        """True if the change to undo created the record, as far as the history knows."""
        if self.undone:
            return self.undone[0].old is None and not (self.earlier and self.earlier.new)
        return self.record.is_unwritten

    @property
    def earlier(self) -> Write | None:
        """The record set's last write that is not undone, or None."""
        return self.record.writes[self.start - 1] if self.start else None


def collect_records(history: History, listed: Iterable[RecordSet]) -> list[Record]:
    """Return the record sets of a Zone's history and of its RecordSets. ACME tokens are never brought back."""
    writes = defaultdict[RecordKey, list[Write]](list)
    for write in history.writes():
        if not write.record_set.acme_tokens:
            writes[write.key].append(write)
    last_writes = [of_record[-1] for of_record in writes.values()]
    publishers = {write.owner for write in last_writes if write.new}
    wanted = index_claims(
        history, (claim for claim in listed if not claims.has_tokens(claim) or claim.key in publishers)
    )
    return [Record(key, writes[key], wanted.get(key, [])) for key in sorted({*writes, *wanted})]


def index_claims(history: History, listed: Iterable[RecordSet]) -> dict[RecordKey, list[RecordSet]]:
    """Return the RecordSets of a Zone by their record set."""
    found = defaultdict[RecordKey, list[RecordSet]](list)
    domains = {history.key: history.domain}
    for claim in listed:
        if claim.zone_key == history.key and not claims.is_preview(claim):
            name = claims.full_name(claim, domains)
            found[RecordKey(name, str(claim.spec.type), claim.spec.set_identifier or "")].append(claim)
    return found


def group_by_name(records: Iterable[Record]) -> dict[str, list[Record]]:
    """Return the record sets of each full name."""
    by_name: dict[str, list[Record]] = {}
    for record in records:
        by_name.setdefault(record.key.name, []).append(record)
    return by_name


def excludes(key: RecordKey, other: RecordKey) -> bool:
    """Return True if two different record sets of one name cannot both exist."""
    first = RecordSetKey(key.type, key.set_identifier)
    second = RecordSetKey(other.type, other.set_identifier)
    return first != second and first.conflicts_with(second)
