"""A record set with its writes and with the RecordSets that ask for it."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field

from kubectl_dns.commands.undo import times
from kubectl_dns.commands.undo.manifests import looks_like
from kubectl_dns.objects import claims, members
from kubectl_dns.objects.claims import Document
from kubectl_dns.objects.contents import content_of
from kubectl_dns.shared.history.writes import History, RecordKey, Write, key_of
from libdnsapi.api.states import State, summarise


@dataclass(frozen=True, slots=True)
class Record:
    """One record set: all its writes, oldest first, and the RecordSets that ask for it now."""

    key: RecordKey
    writes: list[Write] = field(default_factory=list)
    claims: list[Document] = field(default_factory=list)

    @property
    def holder(self) -> Document | None:
        """The RecordSet that has the record. One that is not yet accepted counts if the history names it."""
        named = {key_of(one.record_set) for one in self.writes[-1:]}
        staying = [one for one in self.claims if not one["metadata"].get("deletionTimestamp")]
        return next(filter(claims.has_name, staying), next((c for c in staying if claims.key_of(c) in named), None))

    @property
    def leaving(self) -> Document | None:
        """The deleted RecordSet that still has the record, unless another has taken over."""
        deleted = (one for one in self.claims if one["metadata"].get("deletionTimestamp") and claims.has_name(one))
        return None if self.holder else next(deleted, None)

    @property
    def is_unmanaged(self) -> bool:
        """True if the last write left a record, and its RecordSet is gone."""
        return bool(self.writes and self.writes[-1].new) and not (self.holder or self.leaving)

    @property
    def is_ahead(self) -> bool:
        """True if the record's RecordSet was edited after the last write."""
        holder, last = self.holder, self.writes[-1] if self.writes else None
        if holder is None or last is None or last.new is None or claims.child_of(holder["spec"], ""):
            return False
        is_edited = times.edits_after(last, holder) != 0 or times.was_never_live(holder)
        return is_edited and not looks_like(self.key[1], content_of(holder), last.new)

    @property
    def is_unwritten(self) -> bool:
        """True if its RecordSet is not live, and the history knows no record of it."""
        holder, is_known = self.holder, bool(self.writes and self.writes[-1].new)
        return holder is not None and not is_known and summarise(holder).state is not State.LIVE

    def waiting(self, namespace: str, content: Document, *, adopts: bool) -> Document | None:
        """Return a RecordSet of a namespace that already asks for this content, such as one from an earlier undo."""
        own = (one for one in self.claims if one["metadata"]["namespace"] == namespace)
        staying = (one for one in own if not one["metadata"].get("deletionTimestamp"))
        able = (one for one in staying if not adopts or (one["spec"].get("adoption") or {}).get("enabled"))
        return next((one for one in able if looks_like(self.key[1], content_of(one), content)), None)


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


def records_of(history: History, listed: Iterable[Document]) -> list[Record]:
    """Return the record sets of a Zone's history and of its RecordSets. ACME tokens are never brought back."""
    writes = defaultdict[RecordKey, list[Write]](list)
    for write in (one for one in history.writes() if not one.record_set.get("acmeTokens")):
        writes[write.key].append(write)
    writers = {key_of(same[-1].record_set) for same in writes.values() if same[-1].new}
    wanted = asking(history, (one for one in listed if not claims.has_tokens(one) or claims.key_of(one) in writers))
    return [Record(key, writes[key], wanted.get(key, [])) for key in sorted({*writes, *wanted})]


def asking(history: History, listed: Iterable[Document]) -> dict[RecordKey, list[Document]]:
    """Return the RecordSets of a Zone by their record set."""
    found = defaultdict[RecordKey, list[Document]](list)
    domains = {history.key: history.domain}
    for claim in (one for one in listed if claims.zone_of(one) == history.key and not claims.is_preview(one)):
        spec = claim["spec"]
        found[claims.record(claim, domains).name, spec["type"], members.identifier(spec)].append(claim)
    return found


def excludes(one: RecordKey, other: RecordKey) -> bool:
    """Return True if two different record sets of one name cannot both exist."""
    return bool(one[2]) != bool(other[2]) if one[1] == other[1] else "CNAME" in {one[1], other[1]}
