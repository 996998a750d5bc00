"""The ledger in short form. The data for each record set is small, because a unit may have ten thousand. Pure."""

from collections import Counter
from collections.abc import Hashable, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from functools import cached_property
from typing import NamedTuple

from libdnsapi.api.conditions import ConditionStatus
from libdnsapi.api.deletions.delay import is_acme_challenge
from libdnsapi.api.dns.fields.adoptable import Adoptable
from libdnsapi.api.dns.fields.adoption import MarkerSettings
from libdnsapi.api.dns.fields.notices import StatusWarning
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.dns.record_set_key import RecordSetKey
from libdnsapi.dns.targets import Target
from libdnsapi.engine.adapter import RecordKey, RecordSet
from libdnsapi.engine.zone.model.active_passive_receipts import hash_record, make_receipt
from libdnsapi.engine.zone.model.restored import Restored
from libdnsapi.engine.zone.model.state import item_hash
from libdnsapi.ledger.zone_size import record_hash

_TRUE = ConditionStatus.TRUE.value


@dataclass(frozen=True, slots=True)
class ConditionValue:
    """A condition without its timestamp, for deciding whether a status must be written."""

    status: str
    reason: str
    message: str
    generation: int
    cause: WaitCause | None = field(default=None, compare=False)
    """What the condition waits for. Comparisons ignore it, so it is never the only reason for a write."""

    def says(self, other: ConditionValue | None) -> bool:
        """Return True if another condition is equivalent to this one, so that no status write is needed.

        A condition that stays True is not written again only because its message is different.
        """
        if other is None:
            return False
        if (self.status, self.reason, self.generation) != (other.status, other.reason, other.generation):
            return False
        return self.status == _TRUE or self.message == other.message

    def because(self, cause: WaitCause | None) -> ConditionValue:
        """Return an equal condition with this cause."""
        return ConditionValue(self.status, self.reason, self.message, self.generation, cause)


class AdjustedTtl(NamedTuple):
    """The TTL that an item asked for, and the other one that the provider stored. 0: none."""

    asked: int
    stored: int


@dataclass(frozen=True, slots=True)
class Mark:
    """The ownership mark: the record set that was programmed for an item. `record_name` has no final dot.

    It is stored in the item's `status.provider.state`. Once a change is complete, only the mark proves that the record
    set is ours. `digest` is of the content that we wrote or adopted last. Marks of one record set are equal.
    """

    zone_id: str
    record_name: str
    record_type: str
    set_identifier: str
    digest: str = field(default="", compare=False)
    ttl: AdjustedTtl | None = field(default=None, compare=False, kw_only=True)
    records: str = field(default="", compare=False, kw_only=True)
    """Where each value has an id: their fingerprints. They prove what is left if somebody deletes one."""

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
    pending_since: datetime | None = field(default=None, compare=False, kw_only=True)
    """Since when a condition is not True. Only the history uses it."""
    adoptable: Adoptable | None = field(default=None, kw_only=True)


@dataclass(frozen=True, slots=True, kw_only=True)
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
    """The wanted record set, or None if the provider cannot store it. `problem` then says why."""
    digest: str
    places: tuple[ObjectKey, ...]
    set_identifier: str
    targets: tuple[Target, ...]
    """The names that an alias, CNAME, MX or SRV points to."""
    problem: str
    invalid_adoption: str
    adopts: bool
    creates_missing: bool
    adopted_handles: tuple[str, ...]
    """If set, only the record set with these handles may be taken over."""
    overwrites: bool
    """True if the adoption also takes over a record set that differs."""
    keeps_ttl: bool
    """True if the item does not overwrite a record set that differs only in its TTL."""
    marker: MarkerSettings | None
    """If set, only a record set with this owner's marker may be taken over."""
    adoption_permitted: bool
    """True if the record set's former owner has moved it to this item."""
    preview: bool
    """True if the item is only compared with the provider."""
    passive: bool = False
    """True if the item is a preview only because of the ledger's role."""
    over_quota: bool
    """True if the item is a preview only because a quota is full."""
    reserved: bool
    """True if the Zone's owner has kept the record set of a deleted RecordSet."""
    allowed: bool
    leaving: bool
    revoked: bool
    """True if core has taken back its request to delete."""
    successor: ObjectKey | None
    """For an item that is being deleted: the item in another ledger object that replaces it."""
    yields_to: str
    """For an item that is deleted only to make room: the namespace of its successors."""
    restored: Restored | None
    """The item's state from a backup. Set while its proofs of ownership come from that backup."""
    due_at: datetime | None
    """When the delayed deletion in a protected Zone is due. Only core requests that deletion."""
    waiting_since: datetime | None
    """When the item's deletion delay began. Set only together with `due_at`."""
    skips_delay: str
    """Why the item's deletion has no delay in a protected Zone: `Immediate` or `Withdrawal`."""
    moved_from: ObjectKey | None
    """The key under which a waiting item had its mark."""
    returned: bool
    """True if the item's deleted RecordSet was created again, and core has not seen it programmed since."""
    acme_tokens: bool
    """True if the item's RecordSet is made from cert-manager's Challenges."""
    copies_wildcard: bool
    """True if the item is made from Challenges but has no tokens: it repeats a wildcard that a token would end."""
    disposable: bool
    """True if the item's namespace has been disposable since the record was created."""
    zones_own: bool
    """True for the zone's own NS records. They are never ours to delete, whatever the ledger says."""
    facts: ItemFacts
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
    def waiting(self) -> bool:
        """True if the item's RecordSet was deleted, and its record must stay unchanged until the deletion is due."""
        return self.due_at is not None and not self.leaving

    @property
    def was_unattended(self) -> bool:
        """True if the item's RecordSet was deleted in a protected Zone, until a recreated one is programmed.

        Different content at the provider then counts as somebody else's record, not as drift.
        """
        return self.due_at is not None or self.returned

    @property
    def is_unconfirmed(self) -> bool:
        """True if this item, or its deletion request, was restored from a backup and is not confirmed yet."""
        return self.restored is not None and not self.restored.confirmed

    @property
    def short_hash(self) -> str:
        """Identifies the item in the deletion guard's lists. It is `short_hash(key)`, but faster."""
        return self.hash[:4].hex()

    @property
    def record_hash(self) -> str:
        """Identifies the record set in the zone, whichever item owns it."""
        return record_hash(self.name, self.type, self.set_identifier)

    @property
    def gets_receipt(self) -> bool:
        """False for the items of ACME Challenges, which belong to one cluster alone."""
        return not (self.acme_tokens or self.zones_own)

    @property
    def has_tokens(self) -> bool:
        """True if the item has the tokens of cert-manager's Challenges."""
        return self.acme_tokens and not self.copies_wildcard

    @property
    def is_challenge(self) -> bool:
        """True for the records of an ACME challenge."""
        return self.acme_tokens or is_acme_challenge(self.name, self.type)

    @property
    def is_transient(self) -> bool:
        """True if the record set does not count toward the size of a protected Zone."""
        return self.disposable or self.is_challenge

    def mark_in(self, zone_id: str) -> Mark:
        """Return the ownership mark that the item gets in this zone when it is programmed."""
        return Mark(zone_id, self.name, self.type, self.set_identifier)

    @property
    def is_settled(self) -> bool:
        """True if the status shows that the record set is ours and programmed, and nothing else needs attention."""
        facts = self.facts
        if facts.mark is None or facts.rejected or facts.deletion_completed or self.leaving or not self.allowed:
            return False
        accepted, programmed = facts.accepted, facts.programmed
        if accepted is None or programmed is None or len(self.places) != 1 or self.restored or self.returned:
            return False
        return programmed.status == accepted.status == _TRUE and not self.is_edited and not self.passive

    @property
    def is_edited(self) -> bool:
        """True if the status says that an earlier generation is programmed."""
        programmed = self.facts.programmed
        return programmed is not None and programmed.generation < self.generation and programmed.status == _TRUE

    @property
    def needs_observed_generation(self) -> bool:
        """True if core can change the item without a new generation of its RecordSet.

        Core then waits for the observed generation of the ledger object.
        """
        is_marked = self.leaving or self.revoked or self.was_unattended or self.restored is not None
        return is_marked or not self.allowed or self.type == "NS"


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
    """True if the ledger object comes from a backup, and core has not yet marked its items as restored."""
    removed: tuple[ObjectKey, ...] = field(default=(), kw_only=True)
    """The keys of the entries whose items core has removed."""
    item_versions: bytes = field(default=b"", kw_only=True, compare=False, repr=False)
    """Tells which items the next version of the object can reuse."""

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
    def published(self) -> frozenset[str]:
        """The hashes of the record sets that are ours, without ACME challenges and disposable ones."""
        return frozenset(item.record_hash for item in self.items if item.facts.mark and not item.is_transient)

    @cached_property
    def receipts(self) -> Mapping[bytes, Item]:
        """The items that own a record set, by its receipt."""
        found = {}
        for item in self.items:
            mark = item.facts.mark
            if mark is None or not item.gets_receipt:
                continue
            # Older format: a mark up to 0.3.0 may have no digest. It covers the declared content once that is
            # programmed.
            digest = mark.digest or (item.digest if item.is_settled else "")
            if digest:
                key = RecordKey(mark.record_name, mark.record_type, mark.set_identifier)
                found[make_receipt(hash_record(mark.zone_id, key, digest), item.key.namespace)] = item
        return found

    @cached_property
    def owned_by_namespace(self) -> Mapping[str, int]:
        """How many record sets each namespace has at the provider."""
        return Counter(item.key.namespace for item in self.items if item.facts.mark)

    @cached_property
    def token_sets(self) -> frozenset[ObjectKey]:
        """The keys of the items that are made from Challenges, or are disposable. They add to no Zone's size."""
        return frozenset(item.key for item in self.items if item.acme_tokens or item.disposable)

    @cached_property
    def unsettled_keys(self) -> tuple[ObjectKey, ...]:
        """The keys of the items that are not programmed, or need attention for another reason."""
        return tuple(item.key for item in self.items if not item.is_settled)

    @cached_property
    def unsettled_by_key(self) -> Mapping[ObjectKey, Item]:
        """The items that `unsettled_keys` names."""
        return {key: self.by_key[key] for key in self.unsettled_keys}

    @cached_property
    def findings(self) -> dict[Hashable, object]:
        """The results of searches in the items, by the function that searched."""
        return {}
