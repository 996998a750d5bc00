"""The common input of all decisions about the names of a zone. Pure."""

from collections.abc import Container, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta

from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine._zone.model import outcomes
from libdnsapi.engine._zone.model.attempts import Rejection, Repeat
from libdnsapi.engine._zone.model.items import Item, Mark
from libdnsapi.engine._zone.model.outcomes import RecordOutcome, outcome
from libdnsapi.engine._zone.model.record_sets import Seen, same_set
from libdnsapi.engine._zone.model.state import PendingChange
from libdnsapi.engine._zone.model.ttls import adjusted
from libdnsapi.engine.adapter import Dialect, RecordKey, RecordSet
from libdnsapi.engine.errors import ServiceError


@dataclass(frozen=True, slots=True)
class NameContext:
    """The common input for decisions about the names of a zone.

    Items are identified by the keys of their RecordSets.
    """

    now: datetime
    dialect: Dialect
    zone_id: str
    records: Mapping[str, Seen]
    """The provider's record sets by name. A missing name has none."""
    doubtful: frozenset[str] = frozenset()
    """Names that must be read again before a decision."""
    in_flight: Mapping[ObjectKey, tuple[PendingChange, str]] = field(default_factory=dict)
    """For each item with a pending change: that change, and the digest of the content after it ("": deleted)."""
    intents: Mapping[ObjectKey, frozenset[str]] = field(default_factory=dict)
    """The digests that stored changes of an item contain, whether these are complete or not."""
    left: Mapping[ObjectKey, str] = field(default_factory=dict)
    """For each item, the digest after the last accepted change that is complete or listed, or "" if that deleted it."""
    rejections: Mapping[ObjectKey, Rejection] = field(default_factory=dict)
    repeats: Mapping[ObjectKey, Repeat] = field(default_factory=dict)
    """Contents that the provider accepted several times without showing them. They are not sent now."""
    covered: frozenset[str] = frozenset()
    """Short hashes of the items that a restore may adopt if they match (annotation restore: adopt-matching)."""
    leaving: frozenset[ObjectKey] = frozenset()
    """Items whose record sets are deleted with their zone, even if their RecordSets remain."""
    serving: bool = True
    """If False, only deletions are planned. Nothing is created or changed."""
    partial: bool = False
    """True if some items of the ledger are not visible.

    Nothing is deleted then, because another item may own the record.
    """
    denied: ServiceError | None = None
    """The error if the credentials do not allow reading the state of pending changes."""
    quiet: timedelta = timedelta()
    """A change is reported in the status only if it has been pending for this long."""
    in_bulk: frozenset[ObjectKey] = frozenset()
    """Pending items that get no status yet (see `_pacing`)."""
    written: Mapping[ObjectKey, frozenset[bytes]] = field(default_factory=dict)
    """The fingerprints of each item's stored changes since its last deletion."""
    deleted: Mapping[ObjectKey, frozenset[bytes]] = field(default_factory=dict)
    """For each item with a stored deletion: the fingerprints of those that may not have been applied."""
    read_again: frozenset[str] = frozenset()
    """Names that were read a second time, because an earlier plan did not trust the first read."""
    unseen: Mapping[ObjectKey, PendingChange] = field(default_factory=dict)
    """Each item's last change, if that is over but reads do not show it yet."""
    terminating: frozenset[str] = frozenset()
    """Namespaces that are being deleted."""
    zone_deleting: bool = False
    own_markers: Container[RecordKey] = frozenset()
    """The TXT record sets that come from RecordSets, so that a marker there proves nothing."""
    listed: Container[ObjectKey] = frozenset()
    """Items whose pending change was accepted and is already part of `records`."""
    is_shared: bool = False
    """True if several clusters write to the zone."""
    may_adopt: bool = True
    """False in a shared zone, unless its owner allows adoption."""
    edited_from: Mapping[ObjectKey, str] = field(default_factory=dict)
    """For items with an edit that is not sent yet: the digest of what they had published, if this process saw it."""
    shown: Mapping[ObjectKey, str] = field(default_factory=dict)
    """With `Traits.adjusts_ttl`: the digest of each item's last change, if reads show its values."""
    ignored: Mapping[ObjectKey, str] = field(default_factory=dict)
    """With `Traits.best_effort`: the digest of each item's last change, if it was accepted and had no effect."""

    def observed(self, item: Item) -> RecordSet | None:
        """Return the record set at the provider that can be this item's."""
        return same_set(item, self.records.get(item.name, ()))


def is_as_desired(item: Item, observed: RecordSet, context: NameContext) -> bool:
    """Return True if a record set is what the item asks for, or what the provider made of that request."""
    if item.desired is not None and context.dialect.matches(item.desired, observed):
        return True
    ttl, mark = adjusted(item, observed, context.dialect), item.facts.mark
    return ttl is not None and (context.shown.get(item.key) == item.digest or (mark is not None and mark.ttl == ttl))


def own_mark(item: Item, context: NameContext, observed: RecordSet | None = None) -> Mark:
    """Return the ownership mark that the item gets in this zone when `observed` is its record set."""
    mark = item.mark_in(context.zone_id)
    needs_content = context.is_shared or item.restored is not None
    return replace(mark, digest=context.dialect.digest(observed)) if observed and needs_content else mark


def programmed_outcome(item: Item, observed: RecordSet, context: NameContext) -> RecordOutcome:
    """Return the result for an item whose record set is `observed` and needs no change."""
    mark = replace(own_mark(item, context, observed), ttl=adjusted(item, observed, context.dialect))
    return outcome(item, outcomes.programmed(item), mark=mark, data=context.dialect.record_set_data(observed))
