"""The content of `ZoneUnit.status.provider.state`: what the controller must remember after a crash. Pure.

A change of record sets identifies its items by hashes, so that ten thousand of them fit.
"""

from base64 import b64decode, b64encode
from collections.abc import Container, Iterable, Mapping
from datetime import datetime
from enum import Enum, StrEnum
from functools import cached_property, lru_cache
from hashlib import sha256
from struct import Struct
from typing import Self

from pydantic import Field, ValidationError, ValidationInfo, field_validator, model_validator

from libdnsapi.api.dns.fields.active_passive import OtherActive
from libdnsapi.api.meta import JsonObject, ObjectKey, WireModel
from libdnsapi.engine.zone.model.active_passive_roles import StoredRole, hash_ledger
from libdnsapi.engine.zone.model.replaced import ReplacedRecord
from libdnsapi.ledger.zone_size import Creations, SizeHistory

ACCOUNT_FORM = "1:"
"""The prefix of an account's digest. A digest with another prefix was calculated differently and is ignored."""


class Stage(StrEnum):
    """The progress of a change of record sets."""

    SUBMITTING = "SUBMITTING"
    """The intent is stored, and the call may have been made. The result is unknown."""
    PENDING = "PENDING"
    """The provider accepted the change. It may not have reached all name servers yet."""


ANSWERED = "answered"
"""The id of changes that were complete when the provider answered."""
PARTLY = "partly"
"""The id of refused changes that may have been applied in part. They prove ownership of that part and nothing else."""
WITHOUT_ID = frozenset({"", ANSWERED, PARTLY})


class Answer(Enum):
    """What the provider said to a call. It is stored as the id of the change."""

    NONE = ""
    REFUSED_AFTER_A_PART = PARTLY
    COMPLETE = ANSWERED
    WITH_ID = "an id of the provider, for asking whether the change is complete"

    @classmethod
    def of(cls, change_id: str) -> Answer:
        """Return the kind of provider answer that a stored change id stands for."""
        return cls(change_id) if change_id in WITHOUT_ID else cls.WITH_ID

    @property
    def accepts(self) -> bool:
        """True if the provider accepted the whole change."""
        return self in (Answer.COMPLETE, Answer.WITH_ID)


_ITEM = Struct("8s8s")
FINGERPRINT_SIZE = 5
_FINGERPRINT = Struct(f"4s{FINGERPRINT_SIZE}s")
STORED_ITEM = 22
"""The maximum size of an item in a stored change, in bytes."""
NAME_HASH_SIZE = 6
NOTHING = bytes(8)
"""The content of an item whose record set a change deletes."""
UNKNOWN = b"\xff" * 8
"""The content of an item if only its name was stored."""


def name_hash(name: str) -> bytes:
    """Return the bytes that identify an owner name."""
    return sha256(name.encode()).digest()[:NAME_HASH_SIZE]


@lru_cache(maxsize=16)
def _name_hashes(packed: str) -> frozenset[bytes]:
    raw = b64decode(packed)
    return frozenset(raw[start : start + NAME_HASH_SIZE] for start in range(0, len(raw), NAME_HASH_SIZE))


def item_hash(key: ObjectKey) -> bytes:
    """Return the eight bytes that identify an item."""
    return sha256(str(key).encode()).digest()[:8]


class PendingChange(WireModel):
    """A pending change of record sets. `id` is empty while the result is unknown."""

    id: str = ""
    status: Stage = Stage.PENDING
    operation: str = "UPSERT_BATCH"
    submitted_at: datetime
    items: str = ""
    """For each item its hash and the digest of its content after the change, eight bytes each, in base64."""
    fingerprints: str = ""
    """What the change replaces and writes: pairs of four bytes of an item's hash and a fingerprint, in base64."""

    @classmethod
    def pack(cls, contents: Iterable[tuple[bytes, bytes]]) -> str:
        """Return the value of `items` for these pairs of hash and content."""
        return b64encode(b"".join(map(b"".join, contents))).decode()

    @classmethod
    def pack_fingerprints(cls, fingerprints: Iterable[tuple[bytes, bytes]]) -> str:
        """Return the value of `fingerprints` for these pairs of an item's hash and one fingerprint."""
        return b64encode(b"".join(_FINGERPRINT.pack(*pair) for pair in fingerprints)).decode()

    def fingerprints_of(self, item: bytes) -> frozenset[bytes]:
        """Return the fingerprints of the item with this hash."""
        return frozenset(self._fingerprints.get(item[:4], ()))

    @cached_property
    def _fingerprints(self) -> Mapping[bytes, list[bytes]]:
        found: dict[bytes, list[bytes]] = {}
        for item, fingerprint in _FINGERPRINT.iter_unpack(b64decode(self.fingerprints)):
            found.setdefault(item, []).append(fingerprint)
        return found

    @cached_property
    def contents(self) -> Mapping[bytes, bytes]:
        """The content of each item after the change, by the item's hash."""
        return dict(_ITEM.iter_unpack(b64decode(self.items)))

    @property
    def answer(self) -> Answer:
        """What the provider said to the call."""
        return Answer.of(self.id)

    @property
    def is_confirmed_by_read(self) -> bool:
        """True if the answer was lost, and a read at `submitted_at` has shown the result."""
        return self.id == ANSWERED and self.status is Stage.SUBMITTING

    def confirmed_by_read(self, now: datetime) -> Self:
        """Return a copy of a change without an answer that counts as accepted now."""
        return self.model_copy(update={"id": ANSWERED, "status": Stage.SUBMITTING, "submitted_at": now})

    @property
    def ref(self) -> str:
        """Identifies this change among the pending ones."""
        return f"{self.submitted_at.isoformat()} {self.items[:16]}"

    def only(self, hashes: Container[bytes]) -> Self:
        """Return a copy of the change with only these items."""
        left = {key: content for key, content in self.contents.items() if key in hashes}
        fingerprints = self.pack_fingerprints(
            (key, fingerprint) for key in left for fingerprint in self._fingerprints.get(key[:4], ())
        )
        return type(self)(**{**self.model_dump(), "items": self.pack(left.items()), "fingerprints": fingerprints})

    def to_state(self) -> JsonObject:
        """Return the change in its stored form."""
        return self.model_dump(mode="json", by_alias=True, exclude=None if self.fingerprints else {"fingerprints"})

    @field_validator("items", "fingerprints")
    @classmethod
    def _is_packed(cls, items: str, info: ValidationInfo) -> str:
        if len(b64decode(items, validate=True)) % (_ITEM if info.field_name == "items" else _FINGERPRINT).size:
            raise ValueError("the data does not contain a whole number of items")
        return items

    @model_validator(mode="before")
    @classmethod
    def _from_names(cls, stored: object) -> object:
        """Read a change that lists its items by name."""
        # Older format: 0.1.0 stored lists of names and digests. Other implementations store only names.
        if not isinstance(stored, dict) or not isinstance(stored.get("affectedRecordSets"), list):
            return stored
        named = [entry for entry in stored["affectedRecordSets"] if isinstance(entry, dict)]
        creates = stored.get("operation", "UPSERT_BATCH") == "UPSERT_BATCH"
        missing = UNKNOWN if creates and not any(entry.get("digest") for entry in named) else NOTHING
        contents = (
            (
                item_hash(ObjectKey(str(entry.get("namespace")), str(entry.get("name")))),
                bytes.fromhex(str(entry.get("digest") or missing.hex())),
            )
            for entry in named
        )
        return {**stored, "items": cls.pack(contents)}


ZONE_CHANGE = "zone"
"""Identifies the change of the zone itself among the pending changes."""


def named(change_id: str) -> str:
    """Return "Change <id>" for the beginning of a message, or "The change" if there is no id."""
    return "The change" if change_id in WITHOUT_ID else f"Change {change_id}"


class PendingZoneChange(WireModel):
    """The pending creation or deletion of the zone. `id` is empty if the answer was lost."""

    id: str = ""
    status: str = "PENDING"
    operation: str
    submitted_at: datetime

    @property
    def answer(self) -> Answer:
        """What the provider said to the call."""
        return Answer.of(self.id)


class Removals(WireModel):
    """The number of record sets that were deleted at one time."""

    at: datetime
    count: int


class UnansweredRemovals(WireModel):
    """The record sets that one call without an answer may have deleted, as short hashes."""

    at: datetime
    record_sets: tuple[str, ...]


class DeletionGuard(SizeHistory):
    """The state of the guard against mass deletion."""

    managed: int = 0
    """The number of managed record sets when the counting period began."""
    removals: tuple[Removals, ...] = ()
    """The deletions in the counting period."""
    held_since: datetime | None = None
    """When the guard began to hold deletions, or None if it holds none."""
    held: tuple[str, ...] = ()
    """Short hashes of the items whose deletion is held."""
    deleted: int = 0
    """The number of deletions in the counting period when the hold began."""
    token: str = ""
    """Identifies the current set of held deletions. The owner confirms them with it."""
    token_since: datetime | None = None
    """When the set of held deletions last changed."""
    told_token: str = ""
    """The last confirmation token that was announced to the Zone's owner."""
    told_at: datetime | None = None
    """When the Zone's owner was notified of the held deletions."""
    within_limits: bool = False
    """True if only the Zone's protection or the end of its namespace causes the hold. Urgent deletions then pass it."""
    used_token: str = ""
    """The last token that was used. Each token works once."""
    unanswered: tuple[UnansweredRemovals, ...] = ()
    """Further deletions in the counting period, which may have been applied."""
    own_young: tuple[Creations, ...] = ()
    """The young record sets of the Zone's own namespace. Unlike `young`, every Zone has them, from its first minute."""


class Restore(WireModel):
    """The items that `adopt-matching` may still adopt, as short hashes."""

    covered: tuple[str, ...] = ()


class HistoryStamp(WireModel):
    """Lets the next process find out whether a crash has lost a part of the history."""

    since: datetime
    """The history had stored everything before this time when the last batch began."""
    last_batch: datetime
    """When the last batch began."""


class UnitState(WireModel):
    """The state that is stored for the whole unit."""

    zone_id: str = Field(default="", alias="hostedZoneID")
    """The id of the zone at the provider. The stored name comes from the first provider, Route 53."""
    zone_token: str = Field(default="", alias="callerReference")
    """The token for the creation of the zone."""
    private: bool = False
    """True if the zone is private, or the token is for a private one."""
    account: str = ""
    """A digest of the account that the zone is in. The status never contains account ids."""
    pending_zone_change: PendingZoneChange | None = Field(default=None, alias="pendingHostedZoneChange")
    pending_record_set_changes: tuple[PendingChange, ...] = ()
    replaced_records: tuple[ReplacedRecord, ...] = ()
    tag_keys: tuple[str, ...] = ()
    """The keys of tags that we have set. Only these tags are ever removed."""
    networks: tuple[str, ...] = ()
    """The keys of networks that we have associated or authorized. Only these networks are ever removed."""
    authorizations: tuple[str, ...] = ()
    """The keys of networks whose authorizations we have created."""
    deletion_guard: DeletionGuard = DeletionGuard()
    restore: Restore | None = None
    recreated_from: str = ""
    """The token that confirmed the last recreation of the zone."""
    own_markers: str = ""
    """The hashes of the names where RecordSets have written TXT records that look like ExternalDNS's, in base64."""
    history: HistoryStamp | None = None
    restored_at: datetime | None = None
    """The last restore for which the confirmations of deletions were dropped."""
    added_servers: tuple[str, ...] = ()
    """The name servers that we have added to the apex NS, or are about to. Only these are ever removed."""
    role: StoredRole | None = None
    was_passive: bool = False
    """True if the Zone lost `spec.activePassive` while another cluster was active."""
    other_active: OtherActive | None = None
    """Without `spec.activePassive`: the cluster that the zone's records name as active. Plans follow only this copy."""
    own_active_values: tuple[str, ...] = ()
    """The digests of the records that seem to name an active cluster, but were written by RecordSets."""
    new_ledger: str = ""
    """The hash of the ZoneUnit's uid, while it has no role and has always had `activation: Automatic`."""
    unfit_receipts: int | None = None
    """After a rebuild: how many of the lost cluster's receipts fitted no record. None until they are counted."""
    role_read_for: datetime | None = None
    """The last `GroupZones.asked_at` after which this ledger has read that it is still active."""

    @classmethod
    def parse(cls, stored: JsonObject | None) -> Self:
        """Read the stored state. Fields that cannot be read are left out, and all others are kept."""
        document = dict(stored or {})
        if not str(document.get("account", "")).startswith(ACCOUNT_FORM):
            document.pop("account", None)
        # Older format: other implementations store one pending change, and no list.
        single = document.pop("pendingRecordSetChange", None)
        if isinstance(single, dict) and "pendingRecordSetChanges" not in document:
            document["pendingRecordSetChanges"] = [single]
        try:
            return cls.model_validate(document)
        except ValidationError as error:
            unreadable = {str(problem["loc"][0]) for problem in error.errors()}
            return cls.model_validate({name: value for name, value in document.items() if name not in unreadable})

    def to_state(self) -> JsonObject:
        """Return the state in its stored form. Defaults are left out, except within pending changes."""
        stored: JsonObject = self.model_dump(mode="json", by_alias=True, exclude_defaults=True)
        if self.pending_record_set_changes:
            stored["pendingRecordSetChanges"] = [change.to_state() for change in self.pending_record_set_changes]
        if self.pending_zone_change is not None:
            stored["pendingHostedZoneChange"] = self.pending_zone_change.model_dump(mode="json", by_alias=True)
        return stored

    def find_role(self, uid: str) -> StoredRole | None:
        """Return the stored role, unless it came with the backup of another ZoneUnit than this."""
        return self.role if self.role is not None and self.role.ledger == hash_ledger(uid) else None

    def with_changes(self, changes: tuple[PendingChange, ...]) -> Self:
        """Return a copy of the state with these pending changes of record sets."""
        return self.model_copy(update={"pending_record_set_changes": changes})

    def with_own_markers(self, hashes: Iterable[bytes]) -> Self:
        """Return a copy of the state with these name hashes of the ExternalDNS markers that RecordSets wrote."""
        return self.model_copy(update={"own_markers": b64encode(b"".join(hashes)).decode()})

    @property
    def own_marker_hashes(self) -> frozenset[bytes]:
        """The single hashes in `own_markers`."""
        return _name_hashes(self.own_markers)

    @property
    def changing(self) -> frozenset[bytes]:
        """The hashes of all items in stored changes."""
        return frozenset[bytes]().union(*(change.contents for change in self.pending_record_set_changes))

    @property
    def deleting(self) -> frozenset[bytes]:
        """The hashes of the items whose record sets a stored change deletes."""
        changes = self.pending_record_set_changes
        return frozenset(key for change in changes for key, content in change.contents.items() if content == NOTHING)

    @property
    def has_external(self) -> bool:
        """True if the provider may have a zone or records of this unit."""
        return bool(self.zone_id or self.zone_token)
