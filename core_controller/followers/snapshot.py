"""The input for the decision about one owner name of a follower."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import NamedTuple

from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.plan.acceptance.deletion_policy import Outcome
from libdnsapi.api.deletions.delay import object_name
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.recordset import RecordSet, RecordSetSpec
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.followers import ALIAS_TYPE_ANNOTATION, FollowerState
from libdnsapi.contract.follower_copies import Original, ZonePair
from libdnsapi.contract.record_sets import ZonePairRules
from libdnsapi.contract.versions import VersionContract
from libdnsapi.dns.record_set_key import RecordSetKey


class Entry(NamedTuple):
    """The newest ledger item of a RecordSet, with the provider's result."""

    item: RecordSetItem
    place: PlacedItem

    @property
    def ends(self) -> bool:
        """True if the record waits for its deletion."""
        return self.item.is_leaving or self.item.is_delayed

    @property
    def is_live(self) -> bool:
        """True if the provider has exactly this content."""
        return self.place.is_reported and self.place.is_programmed


class Ending(NamedTuple):
    """Evidence of what became of an original's record."""

    original: ObjectKey
    outcome: Outcome | None
    """None: the RecordSet was deleted, but owned no record at that time."""


@dataclass(frozen=True, slots=True)
class PairFacts:
    """A follower whose leader can be read."""

    pair: ZonePair
    version: VersionContract
    """The Provider version of the copies."""
    rules: ZonePairRules
    adopts: bool
    """True if a copy may adopt an equal record."""
    frozen: str = ""
    """Why nothing new is copied. Deleted copies still come back."""

    @property
    def is_serving(self) -> bool:
        """True if resolvers ask the follower as well as the leader."""
        seen = self.pair.follower.status.following
        return seen is not None and (bool(seen.name_servers) or seen.state is FollowerState.LEAVING)


@dataclass(frozen=True, slots=True)
class NameFacts:
    """One owner name in both Zones."""

    name: str
    originals: tuple[Entry, ...] = ()
    """The leader's items, without previews and completed deletions."""
    entries: Mapping[ObjectKey, Entry] = field(default_factory=dict)
    """The same of the follower."""
    claims: tuple[RecordSet, ...] = ()
    """The follower's RecordSets."""
    retaining: frozenset[ObjectKey] = frozenset()
    """The originals whose deletion would retain their records."""
    endings: Mapping[RecordSetKey, Ending] = field(default_factory=dict)
    completed: frozenset[ObjectKey] = frozenset()
    """The leader's items whose deletion is complete."""
    released: frozenset[RecordSetKey] = frozenset()
    """Records that stayed at the follower when somebody deleted their copies."""


def set_key(record_set: Original) -> RecordSetKey:
    """Return what tells a record set from the others of its name."""
    return RecordSetKey(record_set.type.value, record_set.set_identifier or "")


def owner_of(item: RecordSetItem) -> ObjectKey:
    """Return the key of the RecordSet that an item came from, also after the item has moved to another key."""
    return ObjectKey(item.key.namespace, item.moved_from or object_name(item.key.name))


def as_original(copy: RecordSet) -> RecordSetSpec:
    """Return a copy's spec with the type of its original. Only evidence about that record set can end the copy."""
    type_ = copy.metadata.annotations.get(ALIAS_TYPE_ANNOTATION, "")
    is_alias = copy.spec.type is RecordType.CNAME and type_ in (RecordType.A, RecordType.AAAA)
    return copy.spec.model_copy(update={"type": RecordType(type_)}) if is_alias else copy.spec
