"""What is known about the provider when a plan is made. Pure."""

from collections.abc import Mapping
from collections.abc import Set as AbstractSet
from dataclasses import dataclass, field
from datetime import datetime

from libdnsapi.api.dns.annotations import is_true
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import SHARED_TAG
from libdnsapi.engine.adapter import Network, ProviderZone, RecordSet
from libdnsapi.engine.errors import ServiceError
from libdnsapi.engine.zone.model.active_passive_receipts import ReceiptSurvey
from libdnsapi.engine.zone.model.attempts import Rejection, Repeat
from libdnsapi.engine.zone.model.capacity import ZoneCapacity
from libdnsapi.engine.zone.model.dnssec import ObservedSigning
from libdnsapi.engine.zone.model.hosts import HostIndex, Parents
from libdnsapi.engine.zone.model.marker_index import MarkerIndex
from libdnsapi.engine.zone.model.marker_survey import MarkerSurvey
from libdnsapi.engine.zone.model.name_index import NameIndex
from libdnsapi.engine.zone.model.resting import RestingNames
from libdnsapi.engine.zone.model.unowned import Unowned

LASTING = 3
"""After this many failed reads in a row, the status reports them. Fewer are not worth a write."""

DeletedTargets = Mapping[ObjectKey, tuple[str, ...] | None]
"""The targets of some items that give no answer. None: not known yet."""


@dataclass(frozen=True, slots=True)
class ObservedZone:
    """What is known about the zone at the provider. `same_name` is None before the zones were listed."""

    zone: ProviderZone | None = None
    missing: str = ""
    """The id of a zone that does not exist."""
    same_name: tuple[ProviderZone, ...] | None = None
    used_tokens: Mapping[str, datetime] = field(default_factory=dict)
    """Tokens that were already used to create a zone, each with the time when we learned that."""
    tried_at: datetime | None = None
    """The latest time at which a zone may have been created without our knowledge."""
    tags: Mapping[str, str] | None = None
    lost: str = field(default="", kw_only=True)
    """The id of the unit's own zone if that is missing. `zone` and `missing` may then be about its replacement."""
    looks: int = field(default=0, kw_only=True)
    """How often in a row the zone could not be used."""

    @property
    def is_shared(self) -> bool:
        """True if the zone's tag says that several clusters write to it."""
        return self.tags is not None and is_true(self.tags.get(SHARED_TAG))


@dataclass(frozen=True, slots=True)
class RetryAfter:
    """A failed call, and when calls of this kind may be tried again."""

    error: ServiceError
    until: datetime
    failures: int = field(default=1, kw_only=True)
    """How many calls have failed in a row."""


@dataclass(frozen=True, slots=True)
class ObservedNetworks:
    """What is known about the networks of a private zone, besides its associations."""

    authorized: frozenset[Network] | None = None
    """The networks that other accounts may associate. None: not read."""
    in_doubt: bool = False
    """True if the associations must be read again before a decision."""
    look_at: datetime | None = None
    """When to read the associations again, because another account may have associated its network."""
    reading: RetryAfter | None = None
    failures: Mapping[Network, RetryAfter] = field(default_factory=dict)
    """The last failed call for each network. It stays during the next try."""
    unanswered_until: datetime | None = None
    """Until when a call without an answer may still take effect. The associations are read again then."""


@dataclass(frozen=True, slots=True)
class ApexRead:
    """One read of the apex NS. `is_signed` is set only if servers are `wanted`."""

    records: RecordSet
    is_signed: bool
    wanted: frozenset[str]
    at: datetime


@dataclass(frozen=True, slots=True)
class ObservedApex:
    """What is known about the apex NS. `read` is None while a change propagates, or a read is due."""

    read: ApexRead | None = None
    is_open: bool = False
    """True while a call without a known result may still take effect."""
    failure: RetryAfter | None = None
    again_at: datetime | None = None
    is_signed: bool | None = None
    """As last read, also if no servers are wanted or the apex NS cannot be read."""


@dataclass(frozen=True, slots=True)
class ObservedActiveRecord:
    """What is known about the record that names the active ledger. `found` is None until it is read."""

    found: tuple[RecordSet, ...] | None = None
    failure: RetryAfter | None = None
    is_awaited: bool = False
    """True while our last write may still appear."""


@dataclass(frozen=True, slots=True)
class ObservedReceipts:
    """The last survey of receipts, and what became of its changes."""

    survey: ReceiptSurvey | None = None
    goes_on: bool = False
    """True if a part of the survey's changes has just been sent, so that the rest follows."""
    write_at: datetime | None = None
    """Until when pages wait after the last write or failure. None: they do not."""
    budget_at: datetime | None = None
    """Until when they wait for the account's budget."""
    failure: RetryAfter | None = None
    """The last write, if it failed. It stays during the next try."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Observation:
    """What is known about the provider. `records` has all types by name. It is None before the first complete list.

    `stale_names` must be read again before a decision. `settled` are the refs of changes that are complete and whose
    names have been read since.
    """

    zone: ObservedZone
    records: Mapping[str, tuple[RecordSet, ...]] | None
    request: str | None
    """The reconcile request that the last complete list answers. None before the first list."""
    stale_names: frozenset[str]
    fresh: frozenset[str] | None
    """Names that were read since the last decision about records. None: all."""
    settled: frozenset[str]
    rejections: Mapping[ObjectKey, Rejection] | None
    repeats: Mapping[ObjectKey, Repeat] | None
    reading: RetryAfter | None
    """The error that stopped reading."""
    writing: RetryAfter | None
    """The error that currently prevents writing."""
    tagging: RetryAfter | None
    last_tagging: RetryAfter | None
    """The last change of tags, if it failed. Unlike `tagging`, it stays when the wait is over."""
    sent_at: datetime | None
    """When the last batch was sent."""
    next_read: datetime | None
    read_again: frozenset[str]
    """Names that a plan asked to have read again later, and that were read then."""
    edited_from: Mapping[ObjectKey, str]
    """For items with an edit that is not sent yet: the digest of what they had published, if this process saw it."""
    markers: MarkerSurvey | None
    """What the last decision about records knew about ExternalDNS's markers."""
    marker_index: MarkerIndex = field(compare=False)
    name_index: NameIndex = field(compare=False)
    resting: RestingNames = field(compare=False)
    suspects_first: bool
    """With `Traits.bulk`: True if it is the turn of the record sets from failed batches."""
    deleted_targets: Mapping[str, DeletedTargets] | None = None
    """The targets without an answer that the records of each DNS name point to; None if not known yet."""
    copies_asked_at: Mapping[str, datetime]
    """The names whose copies of a wildcard have just entered the ledger or begun to leave it."""
    members_edited_at: Mapping[str, datetime]
    """When the recent edits of a routing group's members began, by DNS name."""
    networks: ObservedNetworks
    compared_at: datetime | None
    """When the last complete list was read."""
    just_read: AbstractSet[str] | None
    """The recently read names. Unlike `fresh`, it covers all rounds of a read that edits have interrupted."""
    known_stale_names: frozenset[str]
    """The names that were stale at the last decision about records."""
    signing: ObservedSigning | None = None
    questions: frozenset[tuple[str, datetime]]
    """The domains and `askedAt` of the child Zones for which a new read was scheduled."""
    unowned: Unowned | None
    """What no item owned at the last decision about records."""
    hosts: HostIndex = field(compare=False)
    parents: Parents = field(compare=False)
    neighbours: frozenset[str]
    """The names whose warnings may have changed with the records of other names."""
    apex: ObservedApex
    repaired_twice: Mapping[ObjectKey, datetime]
    room: ZoneCapacity | None
    active_record: ObservedActiveRecord
    receipts: ObservedReceipts
