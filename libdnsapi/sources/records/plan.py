"""The input and the result of planning one name: its snapshot, the actions, and their order. Pure."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.sources.objects.annotations import SourceFinding
from libdnsapi.sources.objects.endpoints import HostKey, SourceEndpoint, SourceKey
from libdnsapi.sources.objects.waits import Wait
from libdnsapi.sources.pipelines.model import Pipeline, PipelineTable
from libdnsapi.sources.records.recordsets import DesiredRecordSet
from libdnsapi.sources.records.withholding import Held


@dataclass(frozen=True, slots=True)
class HostSnapshot:
    """The planner's input for one host name: its endpoints, its RecordSets and the pipelines.

    `endpoints` are those of objects that are not held; `existing` are our RecordSets of the name. `unseen` are
    contributors of `existing` that are held or cannot be seen, `ages` the creation times of those that exist;
    `complete` says that every source has been read and evaluated once; `lapsed` for whom the grace time of a cause is
    over; `naming` is the hash of the settings that decide about names; `waited` are the waits that are over.
    """

    host: HostKey
    endpoints: tuple[SourceEndpoint, ...]
    table: PipelineTable
    existing: tuple[RecordSet, ...] = ()
    unseen: frozenset[str] = frozenset()
    ages: Mapping[str, datetime] = field(default_factory=dict)
    complete: bool = True
    lapsed: frozenset[Held] = frozenset()
    naming: str = ""
    waited: frozenset[Wait] = frozenset()
    rivals: tuple[RecordSet, ...] = ()
    """Our RecordSets of this name in other namespaces whose objects still ask for it, if none here does."""
    deleted: tuple[RecordSet, ...] = ()
    """Our former members, and public RecordSets of private names, whose records wait for their deletion."""
    may_wait_in: frozenset[ObjectKey] = frozenset()
    """If the name is new here: the Zones in which its record may have waited since before the sources started."""
    keeps_addresses: bool = False
    """True if protected Zones keep the last address of a load balancer."""
    written_members: tuple[RecordSet, ...] = ()
    """The members of this name that people wrote."""
    preview_owners: tuple[RecordSet, ...] = ()
    """Our RecordSets of this name, in any namespace, that core may have accepted only as previews so far."""
    foreign_wildcards: tuple[RecordSet, ...] = ()
    """If the name needs a marker query: its RecordSets in other namespaces, apart from such queries."""


@dataclass(frozen=True, slots=True)
class Create:
    """Create a RecordSet."""

    desired: DesiredRecordSet
    finalizers: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Update:
    """Apply a merge patch to one of our RecordSets, if it still has this version."""

    key: ObjectKey
    patch: JsonObject
    resource_version: str
    desired: DesiredRecordSet


@dataclass(frozen=True, slots=True)
class Orphan:
    """Mark a RecordSet whose pipeline is gone; it stays."""

    key: ObjectKey
    resource_version: str


@dataclass(frozen=True, slots=True)
class Mark:
    """Change labels or annotations of one of our RecordSets, if it still has this version."""

    key: ObjectKey
    metadata: JsonObject
    resource_version: str


@dataclass(frozen=True, slots=True)
class Delete:
    """Delete one of our RecordSets if it still has this uid and version, and its `successors` still exist."""

    key: ObjectKey
    uid: str
    resource_version: str
    contributors: tuple[str, ...]
    pipeline: Pipeline
    type: RecordType
    hostname: str = ""
    why: str = ""
    successors: tuple[ObjectKey, ...] = ()
    identifier: str = ""
    yields_to: str = ""
    """If set, core is told first that the record may only be replaced, by a RecordSet of this namespace."""
    grace_spent: timedelta = timedelta()
    """If set, core is told first that the record has already stayed this long."""
    is_kept_public: bool = False
    """True for the public RecordSet of a private name."""

    @property
    def rests_on_absence(self) -> bool:
        """False for a replacement in the same namespace, and for previews and duplicates, which have no `hostname`."""
        return bool(self.hostname) and not any(key.namespace == self.key.namespace for key in self.successors)


Action = Create | Update | Orphan | Mark | Delete


@dataclass(slots=True)
class HostPlan:
    """Actions in their order, and findings; `held` are the objects for which records stay for the grace time.

    The records of `frozen` objects stay until their Zone is clear, or their routing policy can be published.
    """

    actions: list[Action] = field(default_factory=list)
    findings: list[tuple[SourceKey, SourceFinding]] = field(default_factory=list)
    held: set[Held] = field(default_factory=set)
    frozen: set[SourceKey] = field(default_factory=set)
    waits: set[Wait] = field(default_factory=set)
    successors: dict[SourceKey, Wait] = field(default_factory=dict)
    """The objects for which the record of another object stays."""
    without_address: set[ObjectKey] = field(default_factory=set)
    """The pipelines that keep an address which no load balancer reports."""
    kept_for: dict[ObjectKey, set[SourceKey]] = field(default_factory=dict)
    """The RecordSets that keep such an address, with the objects that lack one."""
    awaits_switch: bool = False
    """True if a preview cannot end before that of another namespace has."""
    wanted: list[DesiredRecordSet] = field(default_factory=list)
    """What the objects ask for, also if it exists already or must wait."""


def in_order(actions: Iterable[Action]) -> list[Action]:
    """Return the actions in the order in which they are carried out."""
    return sorted(actions, key=_order)


def _order(action: Action) -> tuple[int, bool, ObjectKey]:
    """Return the sort key of an action. The A record is deleted last, because a CNAME takes over after it.

    Each deletion is a separate write, and clients that query IPv6 also query IPv4.
    """
    match action:
        case Create():
            return 0, False, action.desired.key
        case Update():
            return 1, False, action.key
        case Orphan() | Mark():
            return 2, False, action.key
        case Delete(is_kept_public=True):
            # After a crash, a private RecordSet without this one would mean that a person has withdrawn the name.
            return 4, action.type is RecordType.A, action.key
        case Delete():
            return 3, action.type is RecordType.A, action.key
