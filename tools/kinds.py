"""What a CustomResourceDefinition says beside its schema: names, printer columns, whether there is a status.

Short names: `rs` is taken by ReplicaSet, `prov`-like words by other operators' Providers, `dnsprovider` by
the kind DNSProvider, hence these. Columns
with priority 1 are shown by `kubectl get -o wide` only.
"""

from dataclasses import dataclass, field

from libdnsapi.api.dns.provider import PROVIDERS, Provider
from libdnsapi.api.dns.recordset import RECORD_SETS, RecordSet
from libdnsapi.api.dns.zone import ZONES, Zone
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES, ZoneClass
from libdnsapi.api.dns.zonegrant import ZONE_GRANTS, ZoneGrant
from libdnsapi.api.dns.zonehistory import ZONE_HISTORIES, ZoneHistory
from libdnsapi.api.dns.zoneinventory import ZONE_INVENTORIES, ZoneInventory
from libdnsapi.api.dns.zoneunit import ZONE_UNITS, ZoneUnit
from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES, ZoneUnitSlice
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS, DNS_PROVIDERS, ClusterDNSProvider, DNSProvider
from libdnsapi.api.meta import KubernetesObject, ResourceType
from libdnsapi.ledger.lifecycle import UNCLAIMED_FIELDS, ItemState
from tools.providers.package import PACKAGES, ProviderPackage


@dataclass(frozen=True)
class Column:
    """One printer column; `wide` ones need `-o wide`.

    A `date` is shown as the time since then; the API server shows one that is still to come as `<invalid>`.
    """

    name: str
    path: str
    type: str = "string"
    wide: bool = False
    description: str = ""


@dataclass(frozen=True)
class Kind:
    """One kind and how kubectl names and shows it."""

    resource: ResourceType
    model: type[KubernetesObject]
    short_names: tuple[str, ...]
    columns: tuple[Column, ...] = field(default=())
    has_status: bool = True
    ledger: bool = False
    """True if it holds copies of accepted records. It has none of the rules that only claims carry."""
    tenants: bool = False
    """Whether those who may only view a namespace may read it."""
    optional: bool = False
    """True if it is in no category: the chart can leave out the right to read it, or it is too large to list."""
    selectable: tuple[str, ...] = ()
    """The paths that `--field-selector` accepts. An absent field equals "". Kubernetes has this on since 1.31."""

    @property
    def categories(self) -> tuple[str, ...]:
        """Return what `kubectl get` may ask for instead of kinds.

        kubectl prints an error for each kind that the user may not read. So each category belongs to one role.
        """
        if self.optional:
            return ()
        return ("dns", "dns-platform") if self.tenants else ("dns-platform",)


AGE = Column("Age", ".metadata.creationTimestamp", "date")


def _condition(type_: str, member: str) -> str:
    return f'.status.conditions[?(@.type=="{type_}")].{member}'


def _first_item_in(state: ItemState) -> Column:
    """Return a column by which the plugin finds the slices that it needs."""
    field_name = UNCLAIMED_FIELDS[state]
    path = f".spec.recordSets[?(@.{field_name})].recordSetName"
    return Column(state.value, path, wide=True, description=f"The first item with {field_name}.")


def _status(type_: str) -> Column:
    return Column(type_, _condition(type_, "status"), description=f"Status of the condition {type_}.")


def _reason(name: str, type_: str, *, wide: bool = False) -> Column:
    return Column(name, _condition(type_, "reason"), wide=wide, description=f"Reason of the condition {type_}.")


def _message(name: str, type_: str) -> Column:
    return Column(name, _condition(type_, "message"), wide=True, description=f"Message of the condition {type_}.")


PROBLEM = Column(
    "Reason",
    '.status.conditions[?(@.status!="True")].reason',
    description="Reason of the first condition that is not True: what is wrong, or waited for.",
)
"""Acceptance stands first, so a refusal is shown and not what came of an earlier acceptance."""

WARNING = Column(
    "Warning",
    ".status.warnings[0].reason",
    description="What no condition says and you may not have meant; the status has the message.",
)
"""True, True and no reason may still hide a pause, deletions that wait, or a name that nobody can see."""
WARNING_MESSAGE = Column("Warning-Message", ".status.warnings[0].message", wide=True, description="Its message.")
PAUSED = Column(
    "Paused",
    ".status.paused.since",
    "date",
    wide=True,
    description="Since when a pause is in force: nothing is written at the provider.",
)
HELD = Column(
    "Held-Deletions",
    ".status.heldDeletions.count",
    "integer",
    wide=True,
    description="Deletions that wait for the confirmation of the Zone's owner.",
)

PIPELINE_COLUMNS = (
    Column("Type", ".spec.type"),
    _status("Ready"),
    _reason("Reason", "Ready"),
    Column("Records", ".status.records", "integer"),
    AGE,
    Column("Policy", ".spec.policy", wide=True),
    _message("Message", "Ready"),
)

CLAIM_COLUMNS = (
    _status("Accepted"),
    _status("Programmed"),
    PROBLEM,
    WARNING,
    AGE,
    _reason("Accepted-Reason", "Accepted", wide=True),
    _message("Accepted-Message", "Accepted"),
    _message("Message", "Programmed"),
    WARNING_MESSAGE,
)

WIDE_IDENTITY_COLUMNS = (
    Column("Last-Check", ".status.lastCredentialCheckTime", "date", wide=True),
    Column("Next-Check", ".status.nextCredentialCheckTime", wide=True),
    _reason("Accepted-Reason", "Accepted", wide=True),
    _message("Accepted-Message", "Accepted"),
    _message("Message", "Ready"),
)


def identity_kind(package: ProviderPackage) -> Kind:
    """Return the kind of a provider's identities."""
    packaging, identities = package.packaging, package.controller.identities
    columns = (
        *(Column(name, path) for name, path in packaging.columns.items()),
        *(_status("Accepted"), _status("Ready"), PROBLEM, AGE),
        *(Column(name, path, wide=True) for name, path in packaging.wide_columns.items() if path),
        *(column for column in WIDE_IDENTITY_COLUMNS if column.name not in packaging.wide_columns),
    )
    return Kind(identities.resource, identities.model, (packaging.short_name or f"{package.row.name}id",), columns)


KINDS = (
    Kind(
        PROVIDERS,
        Provider,
        ("dnscontract",),
        (
            Column("Display", ".spec.display.name"),
            Column("Storage", ".spec.versions[?(@.storage==true)].name", description="The storage version."),
            AGE,
        ),
        has_status=False,
    ),
    Kind(
        ZONE_CLASSES,
        ZoneClass,
        ("zclass",),
        (
            Column("Provider", ".spec.provider.name"),
            _status("Accepted"),
            _reason("Reason", "Accepted"),
            AGE,
            Column("Identity", ".spec.identityRef.name", wide=True),
            Column("Controller", ".spec.controllerName", wide=True),
            _message("Message", "Accepted"),
        ),
        tenants=True,
    ),
    Kind(
        ZONES,
        Zone,
        ("dnszone",),
        (
            Column("Domain", ".spec.domainName"),
            Column("Class", ".spec.zoneClassRef.name"),
            *CLAIM_COLUMNS,
            HELD,
            PAUSED,
            Column("Follows", ".spec.follows.name", wide=True, description="The leader of a follower."),
            Column("Following", ".status.following.state", wide=True, description="How far the follower is."),
        ),
        tenants=True,
    ),
    Kind(
        RECORD_SETS,
        RecordSet,
        ("rset",),
        (
            Column("Zone", ".spec.zoneRef.name"),
            Column("Type", ".spec.type"),
            Column("Record", ".spec.name", description="The owner name relative to the zone."),
            Column("FQDN", ".status.fqdn", description="The full DNS name."),
            *CLAIM_COLUMNS,
            Column("TTL", ".spec.ttl", "integer", wide=True),
            Column("Set", ".spec.setIdentifier", wide=True, description="The set identifier of a member of a group."),
            Column("Values", ".status.shortValues", description="The values of the spec, shortened."),
        ),
        tenants=True,
        selectable=(".spec.zoneRef.name", ".spec.zoneRef.namespace", ".spec.name", ".status.fqdn"),
    ),
    Kind(
        ZONE_UNITS,
        ZoneUnit,
        ("zu",),
        (
            Column("Provider", ".spec.provider.name"),
            Column("Zone", ".spec.zone.domainName"),
            _status("Programmed"),
            _reason("Reason", "Programmed"),
            AGE,
            _message("Message", "Programmed"),
        ),
        ledger=True,
    ),
    Kind(
        ZONE_UNIT_SLICES,
        ZoneUnitSlice,
        ("zus",),
        (Column("Unit", ".spec.zoneUnitRef.name"), AGE, *map(_first_item_in, UNCLAIMED_FIELDS)),
        ledger=True,
    ),
    Kind(
        ZONE_GRANTS,
        ZoneGrant,
        ("zgrant",),
        (
            Column("Domain", ".spec.domainName"),
            Column("Visibility", ".spec.visibility"),
            Column("Provider", ".spec.provider.name"),
            AGE,
        ),
        has_status=False,
        ledger=True,
        optional=True,
    ),
    Kind(
        ZONE_HISTORIES,
        ZoneHistory,
        ("zhist",),
        (
            Column("Zone", ".spec.zoneRef.name"),
            Column("Page", ".spec.sequence", "integer"),
            Column("Since", ".spec.since"),
            Column("Until", ".spec.until"),
            AGE,
        ),
        has_status=False,
        optional=True,
    ),
    Kind(
        ZONE_INVENTORIES,
        ZoneInventory,
        ("zinv",),
        (
            Column("Zone", ".spec.zoneRef.name"),
            Column("Page", ".spec.page", "integer"),
            Column("Pages", ".spec.pages", "integer"),
            AGE,
        ),
        has_status=False,
        optional=True,
    ),
    *map(identity_kind, PACKAGES),
    Kind(DNS_PROVIDERS, DNSProvider, ("edp",), PIPELINE_COLUMNS, tenants=True),
    Kind(CLUSTER_DNS_PROVIDERS, ClusterDNSProvider, ("cedp",), PIPELINE_COLUMNS),
)
