"""The parts of a plan: a status to write, actions at the provider, Events to emit, and when to plan again."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Literal

from libdnsapi.api.dns.fields.active_passive import ActivePassiveStatus
from libdnsapi.api.dns.fields.adoptable import Adoptable
from libdnsapi.api.dns.fields.child_report import ChildReport
from libdnsapi.api.dns.fields.dnssec import SigningReport
from libdnsapi.api.dns.fields.followers import ApexServers, UnmanagedRecords, ZoneAnswers
from libdnsapi.api.dns.fields.notices import HeldDeletions
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.engine.adapter import NameChange, Network, NetworkAction, RecordSet
from libdnsapi.engine.zone.model.active_passive_receipts import ReceiptSurvey
from libdnsapi.engine.zone.model.changes import ChangeGroup
from libdnsapi.engine.zone.model.dnssec import SigningCall
from libdnsapi.engine.zone.model.items import ConditionValue
from libdnsapi.engine.zone.model.marker_survey import MarkerSurvey
from libdnsapi.engine.zone.model.outcomes import RecordOutcome
from libdnsapi.engine.zone.model.resting import RestingUpdate
from libdnsapi.engine.zone.model.state import UnitState
from libdnsapi.engine.zone.model.unowned import Unowned


@dataclass(frozen=True, slots=True)
class CreateProviderZone:
    """Create the zone. Its token is already stored. With a `network`, the zone is private."""

    domain: str
    reference: str
    network: Network | None


@dataclass(frozen=True, slots=True)
class ChangeNetwork:
    """Add or remove a network of the private zone. A network that is added is already stored."""

    zone_id: str
    action: NetworkAction
    network: Network


@dataclass(frozen=True, slots=True)
class ChangeApex:
    """Replace the apex NS. The servers that it adds are already stored."""

    zone_id: str
    before: RecordSet
    after: RecordSet


@dataclass(frozen=True, slots=True)
class ChangeActiveRecord:
    """Create, replace or delete the record that names the active ledger."""

    before: tuple[RecordSet, ...]
    after: tuple[RecordSet, ...]


@dataclass(frozen=True, slots=True)
class ChangeReceiptPages:
    """Create, replace or delete some pages of receipts, with one call."""

    changes: tuple[NameChange, ...]
    interval: timedelta
    """How long the changes of the next survey wait afterwards."""


@dataclass(frozen=True, slots=True)
class ChangeTags:
    """Add and remove tags of the zone. Afterwards `tag_keys` are the keys that we own."""

    zone_id: str
    add: Mapping[str, str]
    remove: tuple[str, ...]
    tag_keys: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class SubmitChanges:
    """Send this batch. Its intent is already stored."""

    zone_id: str
    batch: tuple[ChangeGroup, ...]
    managed: int
    """The number of managed record sets, for the deletion guard."""


@dataclass(frozen=True, slots=True)
class Waiting:
    """The next batch, to be sent if the account's budgets allow it. Small changes come first.

    `changes` is the number of all waiting changes.
    """

    zone_id: str
    batch: tuple[ChangeGroup, ...]
    changes: int
    outside_floods: int
    """The number of waiting changes from namespaces that do not flood the zone. It includes `few`."""
    few: int
    """The number of waiting changes from namespaces with only a few. They can go before the rest."""
    managed: int
    notices: Mapping[str, Notice] = field(default_factory=dict, kw_only=True)
    """By name: the Event to emit when its change is sent."""


@dataclass(frozen=True, slots=True)
class DeleteProviderZone:
    """Delete the zone. It must be empty except for its own NS and SOA."""

    zone_id: str


@dataclass(frozen=True, slots=True)
class Release:
    """Remove our finalizers from the ledger: from the slices first, from the ZoneUnit last."""


ProviderCall = (
    CreateProviderZone
    | ChangeTags
    | ChangeNetwork
    | ChangeApex
    | ChangeActiveRecord
    | ChangeReceiptPages
    | SubmitChanges
    | DeleteProviderZone
)
Action = ProviderCall | Release


@dataclass(frozen=True, slots=True)
class Notice:
    """An Event about a Zone or RecordSet, identified by kind and key."""

    kind: Literal["Zone", "RecordSet"]
    key: ObjectKey
    reason: str
    note: str
    action: str
    type: Literal["Normal", "Warning"] = "Normal"
    progress: bool = False
    """True if the Event only reports the progress of a change."""


@dataclass(frozen=True, slots=True)
class ZoneOutcome:
    """The new status of the zone. None leaves a part unchanged."""

    accepted: ConditionValue
    programmed: ConditionValue | None = None
    name_servers: tuple[str, ...] | None = None
    data: JsonObject | None = None
    """The zone's public data."""
    has_news: bool = False
    """True if the message of `programmed` must be written even if the condition stays True.

    It then names held deletions, or tells whether the provider can be read.
    """
    private: bool | None = None
    expires: str | None = field(default=None, kw_only=True)
    shared: bool | None = field(default=None, kw_only=True)
    children: tuple[ChildReport, ...] | None = field(default=None, kw_only=True)
    adoptable: Adoptable | None = field(default=None, kw_only=True)
    """What the Zone's owner can confirm. None removes it."""
    signing: SigningReport | None = field(default=None, kw_only=True)
    """None removes it."""
    apex: ApexServers | None = field(default=None, kw_only=True)
    answers: ZoneAnswers | None = field(default=None, kw_only=True)
    unmanaged: UnmanagedRecords | None = field(default=None, kw_only=True)
    role: ActivePassiveStatus | None = field(default=None, kw_only=True)
    """None removes it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class StatusPlan:
    """The new status of the whole unit."""

    state: UnitState
    zone: ZoneOutcome
    items: Mapping[ObjectKey, RecordOutcome]
    aggregate: ConditionValue
    held: HeldDeletions | None
    """Deletions that wait for a confirmation, if this plan checked them."""
    request: str | None
    """The reconcile request that was answered. None: not known yet."""
    in_bulk: frozenset[ObjectKey]
    """Pending items that get no status yet (see `sending.pacing`)."""
    markers: MarkerSurvey | None
    """The answer to a request about markers, if this plan has one."""
    unowned: Unowned | None
    """What the next plan continues from, if the zone is followed."""


@dataclass(frozen=True, slots=True)
class ReadAgain:
    """Names to read again after a pause, because the last read may have shown old or wrong data."""

    lagging: frozenset[str] = frozenset()
    """Names that do not show an accepted change yet."""
    pause: timedelta = timedelta()
    absent: frozenset[str] = frozenset()
    """Names that lack a record set that we did not delete. They are read after `unconfirmed_wait`."""
    occupied: tuple[tuple[str, timedelta], ...] = ()
    """Names at which an ACME token waits for somebody else's to go, each with its own pause."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Plan:
    """The statuses, actions and Events of one round of a zone's reconcile."""

    status: StatusPlan
    actions: tuple[Action, ...]
    """The actions, in order."""
    notices: tuple[Notice, ...]
    wake_at: datetime | None
    """When to plan again if no event comes first."""
    again: bool
    """True if the state changed, so that another round must follow at once."""
    waiting: Waiting | None
    """The batch that may be sent now."""
    open_names: frozenset[str] | None
    """The owner names that are not settled. None: there was no decision about records."""
    resting: RestingUpdate | None = field(default=None, compare=False)
    """Which names rest from now on. They are not among `open_names`."""
    read_again: ReadAgain
    left_markers: frozenset[str] = frozenset()
    """The names of the markers that deleted records have left, and that are still to be removed."""
    signing: SigningCall | None = None
    """A call to make once the status is stored. No record waits for it."""
    settles_role: bool = False
    """True if the stored role may be wrong, so that nothing else is decided."""
    receipts: ReceiptSurvey | None
    """The survey of receipts that the next plan continues from."""

    @property
    def writes_outside(self) -> bool:
        """True if the plan writes to the provider. Finalizers must then be set first."""
        return any(not isinstance(action, Release) for action in self.actions)
