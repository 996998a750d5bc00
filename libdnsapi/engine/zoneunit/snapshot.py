"""The frozen input of a plan: the ledger in short form, the objects it refers to, and the provider's data. Pure.

The data for each record set is small, because a unit may have ten thousand of them.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import cached_property
from typing import TYPE_CHECKING, NamedTuple

from libdnsapi.api.conditions import ConditionStatus, Verdict
from libdnsapi.api.dns._adoption import MarkerSettings
from libdnsapi.api.dns.annotations import is_true
from libdnsapi.api.dns.identity import Identity
from libdnsapi.api.dns.notices import StatusWarning
from libdnsapi.api.dns.zoneclass import ZoneClass
from libdnsapi.api.dns.zoneunit import ZoneUnit
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION, RECONCILE_REQUEST_ANNOTATION, SHARED_TAG
from libdnsapi.dns._record_set_key import RecordSetKey
from libdnsapi.dns._targets import Target
from libdnsapi.engine._pacing_limits import PENDING_QUIET
from libdnsapi.engine.adapter import Dialect, Network, ProviderZone, RecordSet, ZonePolicy
from libdnsapi.engine.errors import ServiceError
from libdnsapi.engine.zoneunit._marker_survey import MarkerSurvey
from libdnsapi.engine.zoneunit._restored import Restored
from libdnsapi.engine.zoneunit.state import UnitState, item_hash

_TRUE = ConditionStatus.TRUE.value
DeletedTargets = Mapping[ObjectKey, tuple[str, ...] | None]
"""The deleted targets of some items. None: not known yet."""


def earliest(*times: datetime | None) -> datetime | None:
    """Return the earliest of these times, or None if there is none."""
    return min((time for time in times if time is not None), default=None)


class ConditionValue(NamedTuple):
    """A condition without its time. If the facts are equal, the condition need not be written."""

    status: str
    reason: str
    message: str
    generation: int

    def says(self, other: "ConditionValue | None") -> bool:
        """Return True if `other` says the same, so that it need not be written.

        A condition that stays True is not written again only because its message is different.
        """
        if other is None or self == other:
            return other is not None
        return self.status == _TRUE and self._replace(message="") == other._replace(message="")


class AdjustedTtl(NamedTuple):
    """The TTL that an item asked for, and the other one that the provider stored. 0: none."""

    asked: int
    stored: int


@dataclass(frozen=True, slots=True)
class Mark:
    """The ownership mark: the record set that was programmed for an item. `record_name` has no final dot.

    It is stored in the item's `status.provider.state`. Once a change is complete, only the mark proves that the record
    set is ours. In a shared zone it also has the `digest` of the content. Marks of one record set are equal.
    """

    zone_id: str
    record_name: str
    record_type: str
    set_identifier: str = ""
    digest: str = field(default="", compare=False)
    ttl: AdjustedTtl | None = field(default=None, compare=False, kw_only=True)

    @property
    def set_key(self) -> RecordSetKey:
        """Identifies the record set among those of its name."""
        return RecordSetKey(self.record_type, self.set_identifier)


@dataclass(frozen=True, slots=True)
class ItemFacts:
    """The content of an item's status."""

    observed_generation: int = 0
    accepted: ConditionValue | None = None
    programmed: ConditionValue | None = None
    mark: Mark | None = None
    rejected: str = ""
    """The digest of content that the provider will never accept."""
    deletion_completed: bool = False
    data: JsonObject | None = None
    """The record set's public data."""
    warnings: tuple[StatusWarning, ...] = ()


@dataclass(frozen=True, slots=True)
class Item:
    """One accepted record set. `name` is the full canonical name.

    `places` are the ledger objects that contain the item. `digest` belongs to `desired` and is empty without it.
    `adopts` and `creates_missing` are `enabled` and `whenMissing: Create` of the adoption. `invalid_adoption` says why
    the adoption does not fit the schema; it is empty if it fits. `facts` is the content of the item's status.
    """

    key: ObjectKey
    generation: int
    name: str
    type: str
    desired: RecordSet | None
    """None if the provider cannot store this content. `problem` then says why."""
    digest: str
    places: tuple[ObjectKey, ...]
    set_identifier: str = field(default="", kw_only=True)
    targets: tuple[Target, ...] = field(default=(), kw_only=True)
    """The names that an alias, CNAME, MX or SRV points to."""
    problem: str = ""
    invalid_adoption: str = ""
    adopts: bool = False
    creates_missing: bool = False
    adopted_handles: tuple[str, ...] = ()
    """If set, only the record set with these handles may be taken over."""
    overwrites: bool = field(default=False, kw_only=True)
    """True if the adoption also takes over a record set that differs."""
    keeps_ttl: bool = field(default=False, kw_only=True)
    """True if it does not overwrite one that differs only in its TTL."""
    marker: MarkerSettings | None = field(default=None, kw_only=True)
    """If set, only a record set with this owner's marker may be taken over."""
    preview: bool = field(default=False, kw_only=True)
    """True if the item is only compared with the provider."""
    allowed: bool = True
    leaving: bool = False
    successor: ObjectKey | None = field(default=None, kw_only=True)
    """For an item that is being deleted: the item in another ledger object that replaces it."""
    yields_to: str = field(default="", kw_only=True)
    """For an item that is deleted only to make room: the namespace of its successors."""
    restored: Restored | None = field(default=None, kw_only=True)
    """Set while the item's proofs are those of a backup."""
    zones_own: bool = False
    """True for the zone's own NS records. They are never ours to delete, whatever the ledger says."""
    facts: ItemFacts = ItemFacts()
    hash: bytes = field(init=False, repr=False)
    """Identifies the item in stored changes."""

    def __post_init__(self) -> None:
        """Compute the hash once, because pending items are found by it."""
        object.__setattr__(self, "hash", item_hash(self.key))

    @property
    def set_key(self) -> RecordSetKey:
        """Identifies the record set among those of its name."""
        return RecordSetKey(self.type, self.set_identifier)

    @property
    def is_unconfirmed(self) -> bool:
        """True if only a backup asks for this item, or for its deletion."""
        return self.restored is not None and not self.restored.confirmed

    def mark_in(self, zone_id: str) -> Mark:
        """Return the ownership mark that the item gets in this zone when it is programmed."""
        return Mark(zone_id, self.name, self.type, self.set_identifier)

    @property
    def calm(self) -> bool:
        """True if the status shows that the record set is ours and programmed, and nothing else needs attention."""
        facts = self.facts
        if facts.mark is None or facts.rejected or facts.deletion_completed or self.leaving or not self.allowed:
            return False
        accepted, programmed = facts.accepted, facts.programmed
        if accepted is None or programmed is None or len(self.places) != 1 or self.restored:
            return False
        return programmed.status == accepted.status == _TRUE


@dataclass(frozen=True)
class LedgerObject:
    """The ZoneUnit or one of its slices. `stale` is True if the status has entries of removed items.

    `foreign` is True for a slice with items that belongs to another ZoneUnit of the same name, for example from a
    backup. Its items do not count, and it is not written, until core has assigned it to this ZoneUnit.

    The derived properties are computed once for each version of the object, because each pass needs them often.
    """

    key: ObjectKey
    generation: int
    observed_generation: int
    items: tuple[Item, ...]
    held: bool
    deleting: bool
    stale: bool
    foreign: bool = False
    from_backup: bool = field(default=False, kw_only=True)
    """True if it was restored, and core has not marked its items yet."""

    @cached_property
    def by_key(self) -> Mapping[ObjectKey, Item]:
        """The items by the keys of their RecordSets."""
        return {item.key: item for item in self.items}

    @cached_property
    def by_name(self) -> Mapping[str, tuple[Item, ...]]:
        """The items by owner name."""
        found: dict[str, tuple[Item, ...]] = {}
        for item in self.items:
            found[item.name] = (*found.get(item.name, ()), item)
        return found

    @cached_property
    def restless(self) -> tuple[ObjectKey, ...]:
        """The keys of items that are not `calm`."""
        return tuple(item.key for item in self.items if not item.calm)


@dataclass(frozen=True, slots=True)
class ZoneUnitSettings:
    """The settings of the controller."""

    controller_name: str
    """This controller manages the ZoneClasses with this controllerName."""
    provider_name: str
    """The Provider that this controller implements."""
    drift_interval: timedelta = timedelta(minutes=10)
    """The time between two complete lists of a zone.

    It also limits the wait after failures that somebody must solve.
    """
    version_interval: timedelta = timedelta(seconds=30)
    """The time between two checks of a zone's version, if the provider has versions.

    A new version causes a complete list.
    """
    drift_jitter: float = 0.2
    """The maximum random part added to `drift_interval`, so that zones are not all listed at the same time."""
    change_poll_first: timedelta = timedelta(seconds=2)
    """The time from sending a change to the first poll of its state. Later waits are longer."""
    change_poll_limit: timedelta = timedelta(seconds=15)
    """The longest time between two polls of a pending change."""
    pending_quiet: timedelta = PENDING_QUIET
    """A change is reported in slices only if it has been pending for this long."""
    unconfirmed_wait: timedelta = timedelta(seconds=30)
    """How long a call without an answer may still take effect."""
    longest_call: timedelta = field(default=timedelta(), kw_only=True)
    """The timeout of calls, if it can exceed `unconfirmed_wait`. A crashed process may have just begun one."""
    read_lag: timedelta = field(default=timedelta(minutes=10), kw_only=True)
    """How long reads may show the state before a change, as a secondary DNS server does."""
    restore_lull: timedelta = timedelta(seconds=10)
    """A restored ledger counts as complete if nothing new has arrived for this long."""
    propagation: timedelta = timedelta(seconds=60)
    """The maximum time until a new zone reaches all name servers, if the provider cannot be asked about it."""
    retry_first: timedelta = timedelta(seconds=2)
    """The first wait after a failure that may pass soon (`Recovery.SOON`). It doubles with each further failure."""
    retry_limit: timedelta = timedelta(minutes=1)
    """The longest wait after such failures."""
    later_first: timedelta = timedelta(minutes=1)
    """The first wait after other failures (`Recovery.LATER`). It doubles up to `drift_interval`."""
    deletion_window: timedelta = timedelta(minutes=10)
    """The period in which the guard against mass deletion counts."""
    max_delete_count: int = 100
    """The number of deletions in this period above which further ones may be held. 0 turns the guard off."""
    max_delete_percent: int = 50
    """The percentage of managed record sets that must also be exceeded before deletions are held.

    0 turns the guard off.
    """
    state_limit: int = 512 * 1024
    """The maximum size of the pending changes in the ZoneUnit, in bytes.

    It is enough for more than 15,000 record sets.
    """


@dataclass(frozen=True, slots=True)
class ZoneSnapshot:
    """One unit and everything that it refers to, read from the caches at one moment."""

    now: datetime
    settings: ZoneUnitSettings
    dialect: Dialect
    unit: ZoneUnit
    state: UnitState
    objects: Mapping[ObjectKey, LedgerObject]
    """The ZoneUnit and its slices."""
    items: Mapping[ObjectKey, Item]
    """The items of all these objects, by the keys of their RecordSets.

    An item that moves between two objects is here once.
    """
    restless: Mapping[ObjectKey, Item]
    """The items that are not `calm`."""
    zone_class: ZoneClass | None
    parameters: ZonePolicy | Verdict
    """The rules of the class for zones. If there are none, the Accepted condition for the zone."""
    parameters_retry: bool = field(default=False, kw_only=True)
    """True if the parameters may become readable without any event."""
    namespace_labels: Mapping[str, str]
    """The labels of the unit's namespace. Empty if the namespace is not known."""
    identity: Identity | None
    identity_kind: str = "Identity"
    """The name of the identity's kind in messages."""
    unserved: str = field(default="", kw_only=True)
    """Why this process does not serve the identity. Empty if it does."""
    child_domains: tuple[str, ...] = field(default=(), kw_only=True)
    """The domains of the Zones below this one."""
    holder: ObjectKey | None = None
    """Another, older unit that manages the zone that this unit wants."""
    rival: ObjectKey | None = None
    """Another unit that has priority for a zone of this name in this account: it has one, or is about to create one."""
    namesakes: frozenset[ObjectKey] = frozenset()
    """The other units of this domain. Set only if this unit has no zone yet."""
    namesake_zones: Mapping[str, ObjectKey] = field(default_factory=dict, kw_only=True)
    """With `Traits.names_zones`: the namesakes by the ids of their zones. A name does not show the `holder`."""
    holder_marks: frozenset[Mark] = frozenset()
    """The ownership marks of `holder`."""
    zone_deleting: bool = False
    """True if the Zone is being deleted. Its ledger may still exist normally."""
    kind_removed: bool = field(default=False, kw_only=True)
    """True if the unit or its claims go with their CRD. The zone then stays, whatever the class says."""
    unit_stays: bool = field(default=False, kw_only=True)
    """True if the unit's CRD is being deleted, and the Zone still needs the unit."""
    live_claims: frozenset[ObjectKey] = frozenset()
    """Items whose RecordSet stays, or leaves its record behind. Set only if the unit is being deleted."""
    arrived_at: datetime | None = None
    """When the ledger's spec last changed."""
    open_names: frozenset[str] | None = None
    """Owner names that were not settled at the last decision, or whose items have changed since. None: all names."""
    terminating: frozenset[str] = frozenset()
    """Namespaces that are being deleted and have a leaving item."""
    doomed: frozenset[ObjectKey] = frozenset()
    """The items of these namespaces, except those whose RecordSets keep their records."""

    @property
    def zone_key(self) -> ObjectKey:
        """The key of the Zone that this ledger belongs to."""
        return self.unit.spec.zone.ref.key

    @property
    def wants_private(self) -> bool:
        """True if the class is for private zones."""
        return isinstance(self.parameters, ZonePolicy) and self.parameters.private

    @property
    def zone_generation(self) -> int:
        """The Zone's generation that this ledger was written for. The zone's conditions refer to it. 0 if unknown."""
        return self.unit.spec.zone.observed_generation or 0

    def unsteady(self, said: Iterable[ObjectKey]) -> Mapping[ObjectKey, Item]:
        """Return the items that are not `calm` and those in `said`. All other items are programmed."""
        return {**self.restless, **{key: self.items[key] for key in said if key not in self.restless}}

    @property
    def foreign(self) -> tuple[ObjectKey, ...]:
        """The slices that do not count yet, because they belong to another ZoneUnit.

        They may contain items of this unit.
        """
        return tuple(sorted(key for key, ledger_object in self.objects.items() if ledger_object.foreign))

    @property
    def allows_adoption(self) -> bool:
        """True if the Zone's owner allows adoptions although the zone is shared."""
        return is_true(self.unit.metadata.annotations.get(ALLOW_ADOPTION_ANNOTATION))

    @property
    def reconcile_request(self) -> str:
        """The value of the annotation with which the owner asks for a new comparison."""
        return self.unit.metadata.annotations.get(RECONCILE_REQUEST_ANNOTATION, "")


@dataclass(frozen=True, slots=True)
class ZoneSight:
    """What is known about the zone at the provider. `same_name` is None before the zones were listed."""

    zone: ProviderZone | None = None
    missing: str = ""
    """The id of a zone that does not exist."""
    same_name: tuple[ProviderZone, ...] | None = None
    burned: Mapping[str, datetime] = field(default_factory=dict)
    """Tokens that were already used to create a zone, each with the time when we learned that."""
    tried_at: datetime | None = None
    """The latest time at which a zone may have been created without our knowledge."""
    tags: Mapping[str, str] | None = None
    lost: str = field(default="", kw_only=True)
    """The id of the unit's own zone if that is missing. `zone` and `missing` may then be about its replacement."""

    @property
    def is_shared(self) -> bool:
        """True if the zone's tag says that several clusters write to it."""
        return self.tags is not None and is_true(self.tags.get(SHARED_TAG))


@dataclass(frozen=True, slots=True)
class Rejection:
    """A record set that was removed from its batch. If `retry_at` is None, only an edit can help."""

    digest: str
    reason: str
    message: str
    retry_at: datetime | None
    failures: int = 1
    suspects: tuple[tuple[ObjectKey, str], ...] = ()
    """The items and digests that were refused together. An edit or deletion of one of them ends the wait of all."""
    batch_limit: int = field(default=0, kw_only=True)
    """With `Traits.bulk`: the size of the largest batch that may contain it next. 0: any."""


@dataclass(frozen=True, slots=True)
class Repeat:
    """The provider accepted the same content again, because it had not appeared or had disappeared."""

    digest: str
    count: int
    retry_at: datetime
    """The content is not sent again before this time."""
    forget_at: datetime


@dataclass(frozen=True, slots=True)
class RetryAfter:
    """A failed call, and when calls of this kind may be tried again."""

    error: ServiceError
    until: datetime
    failures: int = field(default=1, kw_only=True)
    """How many calls have failed in a row."""


@dataclass(frozen=True, slots=True)
class NetworkSight:
    """What is known about the networks of a private zone, besides its associations."""

    authorized: frozenset[Network] | None = None
    """The networks that other accounts may associate. None: not read."""
    in_doubt: bool = False
    """True if the associations must be read again before a decision."""
    look_at: datetime | None = None
    """When they are read again, because another account may have associated its network."""
    reading: RetryAfter | None = None
    failures: Mapping[Network, RetryAfter] = field(default_factory=dict)
    """The last failed call for each network. It stays during the next try."""
    unanswered_until: datetime | None = None
    """Until when a call without an answer may still take effect. The associations are read again then."""


@dataclass(frozen=True, slots=True)
class Observation:
    """What is known about the provider. `records` has all types by name. It is None before the first complete list.

    `doubtful` names must be read again before a decision. `settled` are the refs of changes that are complete and whose
    names have been read since.
    """

    zone: ZoneSight = ZoneSight()
    records: Mapping[str, tuple[RecordSet, ...]] | None = None
    request: str | None = None
    """The reconcile request that the last complete list answers. None before the first list."""
    doubtful: frozenset[str] = frozenset()
    fresh: frozenset[str] | None = None
    """Names that were read since the last decision about records. None: all."""
    settled: frozenset[str] = frozenset()
    rejections: Mapping[ObjectKey, Rejection] | None = None
    repeats: Mapping[ObjectKey, Repeat] | None = None
    reading: RetryAfter | None = None
    """The error that stopped reading."""
    writing: RetryAfter | None = None
    """The error that currently prevents writing."""
    tagging: RetryAfter | None = None
    sent_at: datetime | None = None
    """When the last batch was sent."""
    next_read: datetime | None = None
    read_again: frozenset[str] = frozenset()
    """Names that a plan asked to have read again later, and that were read then."""
    edited_from: Mapping[ObjectKey, str] = field(default_factory=dict, kw_only=True)
    """For items with an edit that is not sent yet: the digest of what they had published, if this process saw it."""
    markers: MarkerSurvey | None = None
    """What the last decision about records knew about ExternalDNS's markers."""
    suspects_first: bool = field(default=False, kw_only=True)
    """With `Traits.bulk`: True if it is the turn of the record sets from failed batches."""
    deleted_targets: Mapping[str, DeletedTargets] | None = field(default=None, kw_only=True)
    """By owner name. None: not known yet."""
    members_edited_at: Mapping[str, datetime] = field(default_factory=dict, kw_only=True)
    """For names whose members have just changed in the ledger: when that began."""
    networks: NetworkSight = field(default_factory=NetworkSight, kw_only=True)
    compared_at: datetime | None = field(default=None, kw_only=True)
    """When the last complete list was read."""


if TYPE_CHECKING:  # earlier names, which libdnsapi.moved serves at run time
    Fact = ConditionValue
    Hold = RetryAfter
