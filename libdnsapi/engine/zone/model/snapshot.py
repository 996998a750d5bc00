"""The frozen input of a plan from the cluster: the ledger, and the objects that it refers to. Pure."""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from libdnsapi.api.conditions import Verdict
from libdnsapi.api.dns.annotations import is_true, listed_uids
from libdnsapi.api.dns.fields.child_report import ChildReport
from libdnsapi.api.dns.identity import Identity
from libdnsapi.api.dns.permitted_markers import PermittedMarkers, read_permitted_markers
from libdnsapi.api.dns.zoneclass import ZoneClass
from libdnsapi.api.dns.zoneunit import ZoneTargetStatus, ZoneUnit
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import (
    ALLOW_ADOPTION_ANNOTATION,
    CONFIRM_ADOPTIONS_ANNOTATION,
    RECONCILE_REQUEST_ANNOTATION,
    REMOVE_TOKENS_ANNOTATION,
)
from libdnsapi.api.status.active_passive import Role
from libdnsapi.engine.adapter import Dialect, ZonePolicy
from libdnsapi.engine.zone.model.active_passive_roles import FIRST_TURN, GroupZones, StoredRole, name_active_record
from libdnsapi.engine.zone.model.dnssec import RelatedZone
from libdnsapi.engine.zone.model.items import Item, LedgerObject, Mark
from libdnsapi.engine.zone.model.state import UnitState
from libdnsapi.engine.zone.model.tenancy import Tenancy
from libdnsapi.engine.zone.model.unsettled import ItemTest, matching, split
from libdnsapi.engine.zone.settings import ZoneUnitSettings


def earliest(*times: datetime | None) -> datetime | None:
    """Return the earliest of these times, or None if there is none."""
    return min((time for time in times if time is not None), default=None)


@dataclass(frozen=True, slots=True, kw_only=True)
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
    """The items of the ZoneUnit and its slices, by the keys of their RecordSets.

    An item that moves between two objects is here once.
    """
    unsettled_items: Mapping[ObjectKey, Item]
    """The items that are not programmed, or need attention for another reason."""
    zone_class: ZoneClass | None
    parameters: ZonePolicy | Verdict
    """The rules of the class for zones. If there are none, the Accepted condition for the zone."""
    parameters_retry: bool
    """True if the parameters may become readable without any event."""
    namespace_labels: Mapping[str, str]
    """The labels of the unit's namespace. Empty if the namespace is not known."""
    identity: Identity | None
    identity_kind: str
    """The name of the identity's kind in messages."""
    unserved: str
    """Why this process does not serve the identity. Empty if it does."""
    child_domains: tuple[str, ...]
    """The domains of the Zones below this one."""
    children: Mapping[str, Sequence[RelatedZone]]
    """These Zones, by domain."""
    parents: tuple[ChildReport, ...]
    """What the Zones above report about this domain's DS."""
    passive_parents: Mapping[ObjectKey, ChildReport]
    """For a deleted unit: the delegations in Zones that another cluster publishes, so core cannot withdraw them."""
    cluster_role: Role | None
    """The role of the other Zones in this namespace and group, if they agree. Set only until the unit has its own."""
    group_zones: GroupZones
    is_cluster_replaced: bool
    """With `spec.activePassive`: True if another cluster has replaced this one, here or in another Zone."""
    holder: ObjectKey | None
    """Another, older unit that manages the zone that this unit wants."""
    rival: ObjectKey | None
    """Another unit that has priority for a zone of this name in this account: it has one, or is about to create one."""
    namesakes: frozenset[ObjectKey]
    """The other units of this domain. Set only if this unit has no zone yet."""
    namesake_zones: Mapping[str, ObjectKey]
    """The followed namesakes by the ids of their zones. With `Traits.names_zones` all: a name shows no `holder`."""
    holder_marks: frozenset[Mark]
    """The ownership marks of `holder`."""
    zone_deleting: bool
    """True if the Zone is being deleted. Its ledger may still exist normally."""
    namespace_deleting: bool
    """True if the Zone's own namespace is being deleted. The Zone may still exist normally."""
    kind_removed: bool = False
    """True if the ZoneUnit or its claims are being removed with their CRD. The provider's zone then always stays."""
    unit_stays: bool = False
    """True if the unit's CRD is being deleted, and the Zone still needs the unit."""
    live_claims: frozenset[ObjectKey]
    """Items whose RecordSet exists, so that core decides about their records. Set only if the unit is being deleted."""
    arrived_at: datetime | None
    """When the ledger's spec last changed."""
    open_names: frozenset[str] | None
    """Owner names that were not settled at the last decision, or whose items have changed since. None: all names."""
    terminating: frozenset[str]
    """Namespaces that are being deleted and have a leaving item."""
    doomed: frozenset[ObjectKey]
    """The items of terminating namespaces, except those whose RecordSets keep their records."""

    @property
    def zone_key(self) -> ObjectKey:
        """The key of the Zone that this ledger belongs to."""
        return self.unit.spec.zone.ref.key

    @property
    def is_ending(self) -> bool:
        """True if the ledger is being deleted, or will be with its namespace. Its Secret may be gone already."""
        return self.unit.metadata.deleting or self.namespace_deleting

    @property
    def zone_status(self) -> ZoneTargetStatus:
        """The stored result for the zone itself."""
        return self.unit.status.zone or ZoneTargetStatus()

    @property
    def propagation(self) -> timedelta:
        """How long name servers may still give old answers after the provider shows a change."""
        return self.settings.propagation if self.dialect.traits.propagates else timedelta()

    @property
    def wants_private(self) -> bool:
        """True if the class is for private zones."""
        return isinstance(self.parameters, ZonePolicy) and self.parameters.private

    @property
    def zone_generation(self) -> int:
        """The Zone's generation that this ledger was written for. The zone's conditions refer to it. 0 if unknown."""
        return self.unit.spec.zone.observed_generation or 0

    def select_unsettled(self, said: Iterable[ObjectKey], test: ItemTest | None = None) -> Mapping[ObjectKey, Item]:
        """Return the items that need attention and pass `test`, and those whose keys are in `said`."""
        found = (
            self.unsettled_items if test is None else {item.key: item for item in matching(self.unsettled_items, test)}
        )
        return {**found, **{key: self.items[key] for key in said}}

    def split_unsettled[T](
        self, said: Collection[ObjectKey], others: frozenset[ObjectKey], summarise: Callable[[Collection[Item]], T]
    ) -> tuple[dict[ObjectKey, Item], list[T]]:
        """Return the items to look at one by one, and summaries of the rest that need attention.

        Among the former are all that have a new result (`said`), and those of the `others` that need attention.
        """
        changed, unchanged = split(self.unsettled_items, others.union(said), summarise)
        changed.update((key, self.items[key]) for key in said)
        return changed, unchanged

    @property
    def foreign(self) -> tuple[ObjectKey, ...]:
        """The slices that do not count yet, because they belong to another ZoneUnit.

        They may contain items of this unit.
        """
        return tuple(sorted(key for key, ledger_object in self.objects.items() if ledger_object.foreign))

    @property
    def allows_adoption(self) -> bool:
        """True if the Zone's owner allows adoptions by teams, and in a shared zone."""
        return is_true(self.unit.metadata.annotations.get(ALLOW_ADOPTION_ANNOTATION))

    @property
    def permitted_markers(self) -> PermittedMarkers:
        """The marker settings by which items may adopt for teams, and in a shared zone."""
        return read_permitted_markers(self.unit.metadata.annotations)

    @property
    def removable_tokens(self) -> frozenset[str]:
        """The codes of the left-over ACME tokens that the Zone's owner lets Challenges replace."""
        return frozenset(self.unit.metadata.annotations.get(REMOVE_TOKENS_ANNOTATION, "").replace(",", " ").split())

    @property
    def confirmed_adoptions(self) -> frozenset[str]:
        """The tokens of the takeovers that the Zone's owner has confirmed."""
        return listed_uids(self.unit.metadata.annotations.get(CONFIRM_ADOPTIONS_ANNOTATION, ""))

    @property
    def tenancy(self) -> Tenancy:
        """Who may see and adopt the records that no RecordSet owns."""
        return Tenancy(self.unit.spec.zone.ref.namespace, self.allows_adoption, self.permitted_markers)

    @property
    def reconcile_request(self) -> str:
        """The value of the annotation with which the owner asks for a new comparison."""
        return self.unit.metadata.annotations.get(RECONCILE_REQUEST_ANNOTATION, "")

    @property
    def role(self) -> StoredRole | None:
        """The stored role among clusters that replace each other."""
        return self.state.find_role(self.unit.metadata.uid)

    @property
    def is_active(self) -> bool:
        """True if the stored role is Active, and the last read of the role's record supported it."""
        return (role := self.role) is not None and role.effective is Role.ACTIVE

    @property
    def is_passive(self) -> bool:
        """True if the ledger leaves the zone and its common records to another cluster."""
        return (role := self.role) is not None and role.role is Role.PASSIVE

    @property
    def group(self) -> str:
        """The group of `spec.activePassive`, or "". It outlasts that field until the ledger has left the group."""
        source = role if (role := self.role) and role.group else self.unit.spec.zone.active_passive
        return source.group if source else ""

    @property
    def activates_itself(self) -> bool:
        """True if the Zone asks for `activation: Automatic` in the group that the ledger is in."""
        spec = self.unit.spec.zone.active_passive
        return spec is not None and spec.is_automatic and spec.group == self.group

    @property
    def inherits(self) -> bool:
        """True if the ledger has succeeded a lost one by itself, so that the receipts of that one count."""
        role = self.role
        if role is None or role.effective is not Role.ACTIVE:
            return False
        # The first cluster has no predecessor. Pages that it finds may be a RecordSet's.
        return self.activates_itself and role.own_turn > FIRST_TURN

    @property
    def role_asked_at(self) -> datetime | None:
        """The last time after which a new Zone of the group needed a read of this ledger's record."""
        return max(filter(None, (self.group_zones.asked_at, self.state.role_read_for)), default=None)

    @property
    def active_record_name(self) -> str:
        """The name of the TXT record that names the group's active ledger, or ""."""
        return self.group and name_active_record(self.group, self.unit.spec.zone.domain_name)
