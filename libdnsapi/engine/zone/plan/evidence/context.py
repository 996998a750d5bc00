"""The common input of all decisions about the names of a zone. Pure."""

from collections.abc import Container, Hashable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from functools import cached_property
from itertools import chain

from libdnsapi.api.dns.fields.active_passive import OtherActive
from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.adapter import Dialect, RecordKey, RecordSet
from libdnsapi.engine.errors import ServiceError
from libdnsapi.engine.zone.model.active_passive_receipts import Inheritance
from libdnsapi.engine.zone.model.attempts import Attempt
from libdnsapi.engine.zone.model.dnssec import Chain
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.marker_index import MarkerIndex
from libdnsapi.engine.zone.model.name_records import NameRecords
from libdnsapi.engine.zone.model.record_sets import Seen, same_set
from libdnsapi.engine.zone.model.replaced import ReplacedRecord
from libdnsapi.engine.zone.model.tenancy import Tenancy
from libdnsapi.engine.zone.plan.evidence.ownership import own_records, owns
from libdnsapi.engine.zone.plan.evidence.record import RecordState
from libdnsapi.engine.zone.plan.evidence.surroundings import Surroundings
from libdnsapi.engine.zone.plan.evidence.writes import NO_EVIDENCE, Evidence
from libdnsapi.rules.ownership.unmanaged_names import Answer

_NO_ATTEMPT = Attempt()
_FEW = 8


@dataclass(frozen=True, slots=True)
class AdoptionRules:
    """The zone's rules for adopting other people's records."""

    allowed: bool = True
    """False in a shared zone, unless its owner allows adoption."""
    restored: frozenset[str] = frozenset()
    """Short hashes of the items that a restore may adopt if they match (annotation restore: adopt-matching)."""
    own_markers: Container[RecordKey] = field(default=frozenset(), compare=False)
    """The TXT record sets that come from RecordSets, so that a marker there proves nothing."""
    tenancy: Tenancy = field(default_factory=Tenancy)
    removable_tokens: frozenset[str] = frozenset()
    """The codes of other clients' ACME tokens that the Zone's owner calls left over."""
    ledger_uid: str = ""
    confirmed: frozenset[str] = frozenset()
    """The tokens of the takeovers that the Zone's owner has confirmed."""
    markers: MarkerIndex = field(default_factory=MarkerIndex)
    zone_namespace: str = ""
    """The namespace of the Zone, for the commands in messages."""
    inheritance: Inheritance | None = None
    """After a rebuild: the receipts of the lost cluster."""
    written_markers: Container[RecordKey] = field(default=frozenset(), kw_only=True, compare=False)
    """Those of `own_markers` that are certain, so that a marker there stops no adoption."""


@dataclass(frozen=True)
class ZoneContext:
    """The facts about the whole zone for one plan. `state_of` returns the facts about one item.

    A new field that a refusal depends on also belongs into `names.resting.describe_rules`.
    """

    now: datetime
    dialect: Dialect
    zone_id: str
    records: Mapping[str, Seen]
    """The provider's record sets by name. A missing name has none."""
    evidence: Mapping[ObjectKey, Evidence] = field(default_factory=dict)
    attempts: Mapping[ObjectKey, Attempt] = field(default_factory=dict)
    replaced: Mapping[ObjectKey, ReplacedRecord] = field(default_factory=dict)
    stale_names: frozenset[str] = frozenset()
    """Names that must be read again before a decision."""
    read_again: frozenset[str] = frozenset()
    """Names that were read a second time, because an earlier plan did not trust the first read."""
    leaving: frozenset[ObjectKey] = frozenset()
    """Items whose record sets are deleted with their zone, even if their RecordSets remain."""
    terminating: frozenset[str] = frozenset()
    """Namespaces that are being deleted."""
    zone_deleting: bool = False
    serving: bool = True
    """If False, only deletions are planned. Nothing is created or changed."""
    partial: bool = False
    """True if some items of the ledger are not visible. Nothing is deleted then, because one may own the record."""
    is_shared: bool = False
    """True if several clusters write to the zone."""
    other_active: OtherActive | None = field(default=None, kw_only=True)
    """The cluster that is active in the zone, while this Zone has no role."""
    adoption: AdoptionRules = AdoptionRules()
    denied: ServiceError | None = None
    """The error if the credentials do not allow reading the state of pending changes."""
    quiet: timedelta = timedelta()
    """A change is reported in the status only if it has been pending for this long."""
    in_bulk: frozenset[ObjectKey] = frozenset()
    """Pending items that get no status yet (see `sending.pacing`)."""
    chains: Mapping[str, Chain] = field(default_factory=dict, kw_only=True)
    """The delegations to child Zones that concern DNSSEC, by domain."""
    items: Mapping[str, Sequence[Item]] = field(default_factory=dict, kw_only=True)
    """All items of the names that are planned, also previews."""
    domain: str = field(default="", kw_only=True)
    surroundings: Surroundings | None = field(default=None, kw_only=True)

    @cached_property
    def aliases(self) -> Mapping[tuple[str, str], set[str]]:
        """The names of the zone's aliases, by the name and type of their target."""
        names: dict[tuple[str, str], set[str]] = {}
        for record_set in chain.from_iterable(self.records.values()):
            for target in () if record_set.values else self.dialect.targets(record_set):
                names.setdefault((target, record_set.key.type), set()).add(record_set.key.name)
        return names

    @cached_property
    def answers_by_view(self) -> dict[Hashable, dict[Answer, list[RecordSet]]]:
        """What `list_harmed` has found out about names in this plan."""
        return {}

    @cached_property
    def _owners_by_name(self) -> dict[str, list[RecordState]]:
        return {}

    def list_owners(self, name: str) -> Sequence[RecordState]:
        """Return the items that own their record sets at a name. Each item there asks, so they are found only once."""
        if name not in self._owners_by_name:
            states = [self.state_of(item) for item in self.items.get(name, ()) if not item.preview]
            self._owners_by_name[name] = [state for state in states if owns(state)]
        return self._owners_by_name[name]

    @cached_property
    def _records_by_name(self) -> dict[str, NameRecords]:
        return {}

    def index_records(self, name: str) -> NameRecords:
        """Return the record sets of a name. Each item there asks, so those of a group are indexed only once."""
        if name in self._records_by_name:
            return self._records_by_name[name]
        seen = self.records.get(name, ())
        items = self.items.get(name, ())
        index = NameRecords(seen, items)
        # A comparison plans all names of the zone. An index for each would take much memory, and save no time.
        if len(seen) + len(items) > _FEW:
            self._records_by_name[name] = index
        return index

    def list_near(self, item: Item) -> Seen:
        """Return the record sets at an item's name, without the other members of a group if it is one itself."""
        if not item.set_identifier:
            return self.records.get(item.name, ())
        return self.index_records(item.name).without_other_members(item.set_identifier)

    def attempt(self, key: ObjectKey) -> Attempt:
        """Return what became of the last tries to write an item, or to remove a marker."""
        return self.attempts.get(key, _NO_ATTEMPT)

    def state_of(self, item: Item) -> RecordState:
        """Return the state of an item's record set."""
        key = item.key
        seen = self.records.get(item.name, ())
        state = RecordState(
            item,
            self.evidence.get(key, NO_EVIDENCE),
            seen,
            same_set(item, self.list_near(item)),
            self.attempt(key),
            item.leaving or key in self.leaving,
            self.dialect,
            self.zone_id,
            self.is_shared,
            self.replaced.get(key),
            hides_values=self.adoption.tenancy.hides_from(item),
            has_other_active=self.other_active is not None,
        )
        return after_revocation(state) if item.revoked else state


def after_revocation(state: RecordState) -> RecordState:
    """Continue a revoked deletion if it was already sent, or if the item has no record to keep.

    Nothing is sent for it in either case. If the call turns out to have had no effect, the item stays after all.
    """
    write = state.evidence.open
    if (write is not None and write.deletes) or own_records(state) is None:
        return replace(state, item=replace(state.item, leaving=True), leaves=True)
    return state
