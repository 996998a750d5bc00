"""The actions that a pass can plan. `apply` executes each with one write."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import timedelta

from core_controller.zoneunit.facts.quota_room import Request
from libdnsapi.api.conditions import Condition
from libdnsapi.api.dns.fields.notices import StatusWarning
from libdnsapi.api.dns.recordset import RecordSetStatus
from libdnsapi.api.dns.zone import Zone, ZoneStatus
from libdnsapi.api.dns.zoneunit import ZoneUnitSpec
from libdnsapi.api.meta import ObjectKey, ObjectMeta, ObjectReference, ResourceType
from libdnsapi.ledger.edits import EditLedger, LedgerRef


@dataclass(frozen=True, slots=True)
class EmitEvent:
    """Emit a Kubernetes Event about a change."""

    regarding: ObjectReference
    warning: bool
    reason: str
    message: str
    related: ObjectReference | None = None
    waits_for: Condition | StatusWarning | None = None
    """If set, the Event is delayed by some seconds and emitted only if the status still has this."""


@dataclass(frozen=True, slots=True)
class SetFinalizers:
    """Replace a claim's finalizers; the API server refuses it if the object changed since it was read."""

    resource: ResourceType
    key: ObjectKey
    finalizers: tuple[str, ...]
    resource_version: str
    uid: str
    unplaced: bool = False
    """True if the claim is released because the caches show no item or no ledger. The API server is checked first."""
    events: tuple[EmitEvent, ...] = ()
    """The Events to emit once the finalizers are written."""
    annotations: tuple[tuple[str, str], ...] = ()
    """The annotations to set in the same write as the finalizers."""
    untracked: bool = False
    """True to drop managedFields. That makes each later write cheaper, but server-side apply needs them."""


@dataclass(frozen=True, slots=True)
class CreateUnit:
    """Create the ZoneUnit."""

    metadata: ObjectMeta
    spec: ZoneUnitSpec


@dataclass(frozen=True, slots=True)
class DeleteLedger:
    """Ask for the deletion of a ledger object; its finalizers decide when it goes."""

    ref: LedgerRef
    uid: str
    resource_version: str


@dataclass(frozen=True, slots=True)
class WriteZoneStatus:
    """Replace a Zone's status."""

    key: ObjectKey
    uid: str
    status: ZoneStatus
    events: tuple[EmitEvent, ...] = ()
    """The Events to emit once the status is written."""


@dataclass(frozen=True, slots=True)
class WriteRecordSetStatus:
    """Replace a RecordSet's status."""

    key: ObjectKey
    uid: str
    status: RecordSetStatus
    urgent: bool
    """Whether a condition changed, not merely an observedGeneration, or a deleted claim has a new warning."""
    passing: bool = False
    """True if the status only says that the change is in progress. A result follows soon."""
    events: tuple[EmitEvent, ...] = ()
    """The Events to emit once the status is written."""
    zone: ObjectReference | None = None
    """The claim's Zone, if there is one."""
    under_way: bool = False
    """True if there is no result yet. In a bulk, such a status is delayed."""


Action = SetFinalizers | CreateUnit | EditLedger | DeleteLedger | WriteZoneStatus | WriteRecordSetStatus


@dataclass(frozen=True, slots=True)
class UnitPlan:
    """The actions of one pass, in the order in which they may depend on each other."""

    actions: tuple[Action, ...] = ()
    requeue_after: timedelta | None = None
    awaiting: tuple[str, ...] = ()
    """Owner names to process again at the unit's next watch event of any kind."""
    children: tuple[Zone, ...] = ()
    """Zones whose delegation or apex NS this pass changes. They are first compared with the live objects."""
    undelegated: Zone | None = None
    """The Zone whose ledger this pass deletes. The API server is first checked for a remaining delegation."""
    namespaces: tuple[str, ...] = ()
    """Namespaces to check at the API server first. If one is terminating, this pass must not delete its record."""
    left_waiting: Mapping[LedgerRef, set[ObjectKey]] = field(default_factory=dict)
    """The delayed items whose claims this pass releases. The live ledger is checked first."""
    final: frozenset[ObjectKey] = frozenset()
    """The claims that need no new decision when the ledger shows their item from this pass."""
    requests: Mapping[Request, bool] = field(default_factory=dict)
    """Who has asked for room in a quota, and whether it was granted."""
