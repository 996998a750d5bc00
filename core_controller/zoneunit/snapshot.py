"""The immutable input of one pass over one unit: everything that the planner may use, including the time."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from enum import Enum, IntEnum
from functools import cached_property
from typing import NamedTuple

from core_controller.zoneunit.facts.acme_copies import WildcardCopy
from core_controller.zoneunit.facts.follower_partners import ServingPartner, ServingPartners
from core_controller.zoneunit.facts.object_usage import ObjectUsage
from core_controller.zoneunit.facts.placed_items import PlacedItem, is_item_of
from core_controller.zoneunit.facts.quota_room import QuotaFacts
from libdnsapi.api.deletions.chosen import is_chosen, read_choices
from libdnsapi.api.deletions.delay import IMMEDIATE, ended_until
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.fields.notices import HeldDeletions
from libdnsapi.api.dns.fields.protection import Protection
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.dns.zoneclass import ZoneClass
from libdnsapi.api.dns.zoneunit import RecordSetItem, ZoneUnit
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import END_DELAY_ANNOTATION
from libdnsapi.api.status.followers import copy_name
from libdnsapi.contract.conversion import ConversionOutcome
from libdnsapi.contract.versions import Contract
from libdnsapi.dns.visibility import Visibility
from libdnsapi.rules.warnings.advice import Advice


@dataclass(frozen=True, slots=True)
class PublishedClaim:
    """Presents a RecordSet's requested content, not the provider's, to `libdnsapi.dns.visibility`."""

    claim: RecordSet
    resolved: tuple[str, ...] = ()
    """With `ns.fromZone`: name servers that are newer than those in the claim's status."""

    @property
    def key(self) -> ObjectKey:
        """The RecordSet's key."""
        return self.claim.key

    @property
    def name(self) -> str:
        """The owner name relative to the zone."""
        return self.claim.spec.name

    @property
    def type(self) -> RecordType:
        """The record type."""
        return self.claim.spec.type

    @property
    def servers(self) -> tuple[str, ...]:
        """The name servers of a delegation."""
        return self.resolved or self.claim.name_servers


class OwnerState(Enum):
    """Whether the claim of an item still exists."""

    PRESENT = "present"
    """The claim exists and asks for this zone and record set."""
    MISSING = "missing"
    """There is no claim with that key. This alone never causes a deletion."""
    DELETED = "deleted"
    """The claim's finalizer came too late, or the claim with that key has another name or type, which are immutable."""


class PolicyMark(Enum):
    """Whether the annotation is true by which a RecordSet says that its pipeline never deletes."""

    CONFIRMED = "confirmed"
    REFUTED = "refuted"
    UNKNOWN = "unknown"


@dataclass(frozen=True, slots=True)
class ChildZone:
    """The Zone that a claim's `fromZone` refers to."""

    domain: str
    """The domain that the claim delegates."""
    zone: Zone | None
    """The named Zone, whatever its domain; None if the caches do not have it."""
    ends: bool = False
    """The Zone has this domain, is being deleted, and no RecordSet keeps its ledger any more."""
    serving_partners: ServingPartners = field(default_factory=ServingPartners)


@dataclass(frozen=True, slots=True)
class ParentClaim:
    """A claim with `fromZone` at the domain of a deleted or leaving Zone, or a follower's copy there."""

    key: ObjectKey
    claim: RecordSet | None
    """The delegating RecordSet, or None if only its ledger item is left and waits for deletion."""
    zone: Zone
    """The parent Zone."""
    placed: tuple[PlacedItem, ...]
    has_original: bool = False
    """For a copy: the leader's record stays."""


@dataclass(frozen=True, slots=True)
class ClaimFacts:
    """One RecordSet of the Zone, with the facts that the planner needs to decide about it."""

    claim: RecordSet
    namespace_labels: Mapping[str, str] | None
    """Labels of the claim's namespace; None while the namespace is not known."""
    conversion: ConversionOutcome | None
    """The payload in the storage version; None if the Provider is not known or the claim is being deleted."""
    placed: tuple[PlacedItem, ...] = ()
    """Every place in the unit that has the claim's key, whatever the name there."""
    visibility: Visibility = field(default_factory=Visibility)
    """What resolvers see of the claim and of its neighbours."""
    namespace_deleting: bool = False
    child: ChildZone | None = None
    """The Zone that `fromZone` names. None if the field or the parent Zone is missing, or the child is forbidden."""
    has_lost_zone: bool = False
    """The claim delegates to a Zone whose hosted zone is gone."""
    has_wrong_ds: bool = False
    """The claim is a DS, and the Zone of its name has the warning DSMismatch."""
    comes_back: bool = False
    """True if a record of the RecordSet's namespace waits for deletion at the same DNS name."""
    originals: tuple[tuple[ObjectKey, RecordType], ...] = ()
    """For a team's RecordSet in a follower: the leader's RecordSets that have published a record at this name."""
    not_copied: tuple[Advice, ...] | None = ()
    """Why followers lack this RecordSet's record. None until they have been compared."""
    is_disposable: bool | None = None
    """Whether its namespace is disposable now, or for a copy its original. None if that or the Zone is missing."""
    namespace_deleted_at: datetime | None = None
    has_lost_heir: bool = False
    """True if the annotation `yields-to` names a namespace that no longer asks for this DNS name."""
    wildcard_copy: WildcardCopy | None = None
    """None unless the claim has the label of a wildcard's copy, and a wildcard that it may copy."""

    @property
    def own_places(self) -> tuple[PlacedItem, ...]:
        """The RecordSet's ledger items, without those of an earlier namesake that had another record set."""
        return tuple(place for place in self.placed if place.item is not None and is_item_of(place.item, self.claim))

    @property
    def delayed_places(self) -> tuple[PlacedItem, ...]:
        """The ledger items with this RecordSet's key whose deletion is delayed. They outlive their RecordSet."""
        return tuple(place for place in self.placed if place.item is not None and place.item.is_delayed)

    @property
    def neighbour(self) -> PublishedClaim:
        """The RecordSet in the form that the visibility checks of other records use."""
        return PublishedClaim(self.claim)


class AnsweringWildcard(NamedTuple):
    """The address records of the wildcard that reaches a name, and the warnings of their RecordSets about followers."""

    places: tuple[PlacedItem, ...]
    follower_warnings: tuple[Advice, ...]


@dataclass(frozen=True)
class NameGroup:
    """All claims and all items of one owner name."""

    name: str
    claims: tuple[ClaimFacts, ...]
    items: tuple[PlacedItem, ...]
    owners: Mapping[ObjectKey, OwnerState]
    unreadable: frozenset[ObjectKey] = frozenset()
    """Claims that count as missing only because they cannot be parsed."""
    ending: tuple[Zone, ...] = ()
    """If a delegation waits for its deletion here: the Zones of this domain whose ledger is deleted next."""
    at_leader: tuple[RecordSetItem, ...] = ()
    """In a follower with an override here: the leader's items that have a record, or are about to get one."""
    awaits_followers: bool = False
    """True for the moment in which a follower has yet to act on a completed deletion here."""
    wildcard: AnsweringWildcard | None = None
    """Only where a source object has no record."""

    def find_claim(self, key: ObjectKey | None) -> ClaimFacts | None:
        """Return the claim with this key. Any number of rivals may wait for a name, and each asks for its owner."""
        return self._claims_by_key.get(key)

    @cached_property
    def left_by_namespaces(self) -> list[RecordSetItem]:
        """The items that have outlived their namespace, and whose type no claim of the name has."""
        kept = [place.item for place in self.items if place.item is not None and place.item.kept]
        claimed = {facts.claim.spec.type for facts in self.claims} if kept else set()
        return [item for item in kept if not (item.reserved or item.is_leaving or item.type in claimed)]

    @cached_property
    def has_several_namespaces(self) -> bool:
        """True if the items are of several namespaces, or go to another. Each member of a routing group asks."""
        namespaces = set[str]()
        for place in self.items:
            if place.item is not None:
                namespaces |= {place.item.key.namespace, place.item.successor_namespace}
        return len(namespaces) > 1

    @cached_property
    def _claims_by_key(self) -> Mapping[ObjectKey | None, ClaimFacts]:
        return {facts.claim.key: facts for facts in self.claims}


@dataclass(frozen=True, slots=True)
class LedgerLimits:
    """How much one ledger object holds, according to core's settings."""

    inline: int | None = None
    """The maximum number of items in the ZoneUnit itself. None: it depends on the Zone's provider."""
    per_slice: int | None = None
    """The maximum number of items in one slice. None: it depends on the Zone's provider."""
    object_bytes: int = 256 * 1024
    """The maximum size of one ledger object, in bytes."""


@dataclass(frozen=True, slots=True)
class Refusals:
    """Ledger writes that the API server refuses, such as by a quota: messages for the claims that wait."""

    unit: str = ""
    """Why the ZoneUnit cannot be created; empty if it can."""
    claims: Mapping[ObjectKey, str] = field(default_factory=dict)
    """Why the items of these claims cannot be written."""


@dataclass(frozen=True, slots=True)
class WebhookState:
    """Whether the API server can call the webhook."""

    unreachable: str = ""
    """The name of the webhook that it cannot call; empty if no outage is known."""
    is_unknown: bool = False
    """True if core has just asked, and got no answer."""
    namespaces: Mapping[str, str] = field(default_factory=dict)
    """By namespace: somebody else's webhook for RecordSets that it cannot call."""
    unanswered: frozenset[str] = frozenset()
    """The namespaces in which core has just asked, and has no answer yet."""
    resumed_at: datetime | None = None
    """When a time without a leader ended. Nobody knows whether the API server admitted anything in it."""


@dataclass(frozen=True, slots=True)
class CopyProgress:
    """How a follower's records compare with those in its leader's ledger."""

    equal: int = 0
    differing: int = 0
    examples: tuple[str, ...] = ()
    is_under_way: bool = False
    """True while some copy has no result."""
    frozen: str = ""
    """Why nothing is copied or compared."""


class NameUse(IntEnum):
    """What uses a name. A warning names the lowest first."""

    WILDCARD = 0
    """A wildcard in the place of a placeholder, whoever has it."""
    MANAGED = 1
    UNMANAGED = 2


class NameInUse(NamedTuple):
    """A name that is in use, and that a placeholder in the Zone's rules gives to another team."""

    use: NameUse
    name: str


@dataclass(frozen=True, slots=True)
class UnitSnapshot:
    """Everything that one pass may use about one unit."""

    key: ObjectKey
    now: datetime
    zone: Zone | None
    zone_class: ZoneClass | None = None
    zone_namespace_labels: Mapping[str, str] | None = None
    contract: Contract | None = None
    """The compiled Provider that the Zone (or, without it, the ZoneUnit) names."""
    zone_conversion: ConversionOutcome | None = None
    unit: ZoneUnit | None = None
    usages: tuple[ObjectUsage, ...] = ()
    """Every ledger object of the unit, the ZoneUnit first."""
    waiting_by_namespace: Mapping[str, int] = field(default_factory=dict)
    """How many records wait for their delayed deletion, in all these objects."""
    groups: tuple[NameGroup, ...] = ()
    """The owner names that this pass decides about."""
    holders: tuple[ObjectKey, ...] = ()
    """While the Zone or the unit is being deleted: claims that still have an item."""
    orphans: tuple[PlacedItem, ...] = ()
    """While the unit is being deleted: items without a claim."""
    parents: tuple[ParentClaim, ...] = ()
    """While the Zone is being deleted or is Leaving: claims of other Zones that may delegate to it."""
    limits: LedgerLimits = field(default_factory=LedgerLimits)
    refusals: Refusals = field(default_factory=Refusals)
    """The writes that the API server refused in the first plan from this snapshot."""
    unwritable: Mapping[ObjectKey, str] = field(default_factory=dict)
    """Claims whose finalizer or item could not be written in earlier passes: the API server's reason, in one word."""
    other_zones: Mapping[ObjectKey, Zone] = field(default_factory=dict)
    """Zones below this one that the claims' visibility refers to."""
    zones_above: tuple[Zone, ...] = ()
    """The Zones of the domains above this one, the nearest first."""
    renews: bool = False
    """True if this pass adds the fields that an earlier release did not write to settled statuses."""
    zone_unwritable: str = ""
    """Why the Zone's finalizer could not be written; empty if the write did not fail."""
    removed: frozenset[str] = frozenset()
    """The uids of the objects that are deleted because their CRD is."""
    compared: frozenset[ObjectKey] = frozenset()
    """The items for which the caches were just compared with the API server. Only they can be due."""
    webhook: WebhookState = field(default_factory=WebhookState)
    leader: Zone | None = None
    """The Zone that this one follows, if it exists."""
    leader_unit: ZoneUnit | None = None
    followers: tuple[Zone, ...] = ()
    progress: CopyProgress | None = None
    """None until this generation of a follower has been compared with its leader."""
    same_domain: tuple[Zone, ...] = ()
    """The other Zones of this domain, in any namespace."""
    serving_partners: ServingPartners = field(default_factory=ServingPartners)
    quotas: QuotaFacts = field(default_factory=QuotaFacts)
    policy_marks: Mapping[ObjectKey, PolicyMark] = field(default_factory=dict)
    """For each claim that asks to outlive its namespace."""
    lacks_record_sets: bool = False
    """True if a successor has gone while the CRD of RecordSets is being removed."""
    unaddressed_servers: tuple[str, ...] = ()
    """Under Together: the name servers of both Zones that need an address in the leader, and have none."""
    names_in_use: tuple[NameInUse, ...] = ()
    """The first few of the whole Zone, whatever names this pass decides about."""
    may_rely_on_wildcard: bool = False
    """True if the Zone has a wildcard and refuses a source object's host, whatever names this pass decides about."""

    @property
    def own_partner(self) -> ServingPartner | None:
        """The Zone among its twins."""
        return self.serving_partners.zones.get(self.key.name)

    @property
    def is_equal(self) -> bool:
        """Whether a follower is known to have all records of its leader's zone."""
        progress = self.progress
        leader = self.leader_unit.status.zone if self.leader_unit is not None else None
        if progress is None or leader is None or leader.unmanaged is None:
            return False
        return not (progress.frozen or progress.is_under_way or progress.differing or leader.unmanaged.count)

    @property
    def protection(self) -> Protection | None:
        """The Zone's protection settings, or else the copy that the ledger still has."""
        asked = self.zone.spec.protection if self.zone is not None else None
        return asked or (self.unit.spec.zone.protection if self.unit is not None else None)

    @property
    def zone_deleting(self) -> bool:
        """Whether the Zone exists and is being deleted."""
        return self.zone is not None and self.zone.metadata.deleting

    @property
    def waiting(self) -> int:
        """The number of records that have outlived their claims and are not deleted yet."""
        return sum(usage.delays.summary.count for usage in self.usages if usage.delays.summary is not None)

    @property
    def ended_waits(self) -> str:
        """The Zone's annotation `end-deletion-delay`."""
        return self.zone.metadata.annotations.get(END_DELAY_ANNOTATION, "") if self.zone is not None else ""

    def holds_deletions(self, item: RecordSetItem | None = None) -> bool:
        """Return True while deletions wait for a confirmation, unless the guard ignores this item."""
        if item is not None and item.disposable:
            # The mark does not cover a deletion from a backup, or the deletion of the whole Zone.
            is_ending = self.zone_deleting or (self.unit is not None and self.unit.metadata.deleting)
            if not item.is_unconfirmed and not is_ending:
                return False
        target = self.unit.status.zone if self.unit is not None else None
        return target is not None and target.held_deletions is not None

    @property
    def namespace_hold(self) -> HeldDeletions | None:
        """The held deletions, if the Zone's own namespace is being deleted."""
        target = self.unit.status.zone if self.unit is not None else None
        held = target.held_deletions if target is not None else None
        return held if held is not None and held.with_namespace else None

    def ends_wait_of(self, item: RecordSetItem) -> bool:
        """Return True if the Zone's owner has ended an item's delay."""
        # A released deletion is chosen too, but only a confirmed one skips its delay.
        if item.skips_delay and self.zone is not None:
            choices = read_choices(self.zone.metadata.annotations)
            if is_chosen(item.waiting_since, choices, unconfirmed=item.is_unconfirmed):
                return True

        # A confirmation covers no deletion that began after it.
        ended = ended_until(self.ended_waits, item.name)
        return ended is not None and item.waiting_since is not None and item.waiting_since <= ended

    def has_no_delay(self, item: RecordSetItem) -> bool:
        """Return True if a waiting record has no delay, or the Zone's owner has ended it."""
        return bool(item.skips_delay) or self.ends_wait_of(item)

    def waits_only_for_successor(self, item: RecordSetItem) -> bool:
        """Return True if a waiting record stays only for a successor, because its Zone has no protection."""
        return self.protection is None and item.skips_delay == IMMEDIATE

    def waiting_in(self, namespace: str) -> int:
        """Return how many records of a namespace wait for their delayed deletion."""
        return self.waiting_by_namespace.get(namespace, 0)

    def is_followers_copy(self, item: RecordSetItem) -> bool:
        """Return True if the Zone follows another, and the item is the copy of a record there."""
        if self.zone is None or self.zone.spec.follows is None:
            return False
        return item.key == (self.key.namespace, copy_name(self.key.name, item.name, item.type, item.set_identifier))

    def is_removed(self, found: RecordSet | Zone | ZoneUnit | None) -> bool:
        """Return whether an object is deleted because its CRD is."""
        return found is not None and found.metadata.uid in self.removed

    @property
    def slices(self) -> tuple[ObjectUsage, ...]:
        """The unit's slices."""
        return tuple(usage for usage in self.usages if usage.ref.is_slice)
