"""The calls to Route 53 and STS that the controllers need, as Protocols with frozen values.

Names are canonical: lower case, no final dot, `*` for the wildcard label, no octal escapes. Hosted zone ids have no
`/hostedzone/` prefix, and change ids no `/change/` prefix. Source: Amazon Route 53 API Reference, Actions and Data
Types.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum
from typing import Protocol

from libdnsapi.provider import Allowance, Network, NetworkAction, Priority, RecordKey, RecordSet

ACCOUNT_WIDE = "*"
"""A placeholder hosted zone for account-wide calls, so that they take turns with the real hosted zones."""
VPC_ACTIONS = {
    NetworkAction.ASSOCIATE: "AssociateVPCWithHostedZone",
    NetworkAction.DISASSOCIATE: "DisassociateVPCFromHostedZone",
    NetworkAction.AUTHORIZE: "CreateVPCAssociationAuthorization",
    NetworkAction.REVOKE: "DeleteVPCAssociationAuthorization",
}


class ChangeAction(StrEnum):
    """The action of one change. UPSERT is not used, because it could overwrite records that we have not read."""

    CREATE = "CREATE"
    DELETE = "DELETE"


class ChangeStatus(StrEnum):
    """Whether Route 53 has propagated a change."""

    PENDING = "PENDING"
    INSYNC = "INSYNC"


@dataclass(frozen=True, slots=True)
class AliasRecord:
    """An alias target as Route 53 lists it. It is the `extra` of a record set. `dns_name` has no final dot."""

    dns_name: str
    hosted_zone_id: str
    evaluate_target_health: bool


def alias_of(record_set: RecordSet) -> AliasRecord | None:
    """Return the alias target of a record set, or None if it has values."""
    return record_set.extra if isinstance(record_set.extra, AliasRecord) else None


@dataclass(frozen=True, slots=True)
class RecordSetChange:
    """One element of a change batch."""

    action: ChangeAction
    record_set: RecordSet


@dataclass(frozen=True, slots=True)
class ChangeInfo:
    """A submitted change."""

    id: str
    status: ChangeStatus
    submitted_at: datetime | None = None


@dataclass(frozen=True, slots=True)
class HostedZone:
    """A hosted zone. Only get and create return its `name_servers` or, if it is private, its `vpcs`."""

    id: str
    name: str
    caller_reference: str
    private: bool
    record_set_count: int | None = None
    name_servers: tuple[str, ...] = ()
    vpcs: tuple[Network, ...] = ()
    linked_service: str = ""
    """Another AWS service that manages the hosted zone, such as servicediscovery.amazonaws.com."""


@dataclass(frozen=True, slots=True)
class CreatedHostedZone:
    """The answer to CreateHostedZone."""

    zone: HostedZone
    change: ChangeInfo


@dataclass(frozen=True, slots=True)
class RecordPage:
    """One page of ListResourceRecordSets. `next` is None on the last page."""

    record_sets: tuple[RecordSet, ...]
    next: RecordKey | None


class DnssecAction(StrEnum):
    """The calls that turn signing on and off."""

    CREATE = "CreateKeySigningKey"
    ACTIVATE = "ActivateKeySigningKey"
    ENABLE = "EnableHostedZoneDNSSEC"
    DISABLE = "DisableHostedZoneDNSSEC"
    DEACTIVATE = "DeactivateKeySigningKey"
    DELETE = "DeleteKeySigningKey"


@dataclass(frozen=True, slots=True)
class DnssecChange:
    """One such call, and the key that it is about."""

    action: DnssecAction
    name: str = ""
    kms_arn: str = field(default="", repr=False)


@dataclass(frozen=True, slots=True)
class SigningKey:
    """A key-signing key."""

    name: str
    status: str
    dnskey: str
    ds: str
    kms_arn: str = field(repr=False)


@dataclass(frozen=True, slots=True)
class Dnssec:
    """The answer to GetDNSSEC."""

    status: str
    keys: tuple[SigningKey, ...] = ()


class Route53(Protocol):
    """Route 53 with the credentials of one identity. Every method raises only `ServiceError`.

    Every call waits for the account's request budget, in the order of priorities. Changes also wait for the budget of
    changes.
    """

    async def get_hosted_zone(self, zone_id: str, *, priority: Priority = Priority.USER) -> HostedZone:
        """Return one hosted zone with its name servers."""
        ...

    async def list_hosted_zones_by_name(
        self, name: str, *, priority: Priority = Priority.USER
    ) -> tuple[HostedZone, ...]:
        """Return all hosted zones of exactly this name, public and private."""
        ...

    async def list_hosted_zones(self, *, limit: int, priority: Priority = Priority.DRIFT) -> tuple[HostedZone, ...]:
        """Return the account's hosted zones.

        With more than `limit`, return `limit` + 1 to show that some are missing.
        """
        ...

    async def create_hosted_zone(
        self, name: str, caller_reference: str, vpc: Network | None = None
    ) -> CreatedHostedZone:
        """Create a public hosted zone, or a private one for this VPC."""
        ...

    async def change_vpc(self, zone_id: str, action: NetworkAction, vpc: Network) -> None:
        """Associate, disassociate, authorize or deauthorize a VPC for a private hosted zone."""
        ...

    async def list_vpc_authorizations(self, zone_id: str) -> tuple[Network, ...]:
        """Return all VPCs that other accounts may associate with a private hosted zone."""
        ...

    async def get_dnssec(self, zone_id: str) -> Dnssec:
        """Return whether a public hosted zone is signed, and its keys."""
        ...

    async def change_dnssec(self, zone_id: str, step: DnssecChange) -> ChangeInfo:
        """Make one step of turning signing on or off."""
        ...

    async def delete_hosted_zone(self, zone_id: str) -> ChangeInfo:
        """Delete a hosted zone that has only its apex NS and SOA."""
        ...

    async def list_tags(self, zone_id: str, *, priority: Priority = Priority.USER) -> dict[str, str]:
        """Return a hosted zone's tags."""
        ...

    async def change_tags(self, zone_id: str, add: dict[str, str], remove: Sequence[str]) -> None:
        """Set and remove tags, ten per call (the API's limit)."""
        ...

    async def list_record_sets(
        self, zone_id: str, *, start: RecordKey | None = None, max_items: int = 300, priority: Priority = Priority.USER
    ) -> RecordPage:
        """Return one page of record sets in Route 53's order, beginning at `start`."""
        ...

    async def change_record_sets(self, zone_id: str, changes: Sequence[RecordSetChange]) -> ChangeInfo:
        """Send one atomic batch. Without a reservation, this waits for both budgets."""
        ...

    def allowance(self, zone_id: str, waiting: int) -> Allowance:
        """Return how many changes (elements of a batch) this hosted zone may send now. This uses no budget.

        The budgets remember for a while how many changes wait here, to share the budget between hosted zones. 0 means
        that none wait any more. Small numbers of changes may use the part that is reserved for them.
        """
        ...

    def reserve(self, zone_id: str, changes: int) -> bool:
        """Reserve one request and this number of changes for the next `change_record_sets`, which then does not wait.

        False: nothing was reserved. Call `allowance` again.
        """
        ...

    def give_back(self, zone_id: str) -> None:
        """Give an unused reservation back. Without a reservation, this does nothing."""
        ...

    async def get_change(
        self, change_id: str, *, zone_id: str = ACCOUNT_WIDE, priority: Priority = Priority.USER
    ) -> ChangeInfo:
        """Return whether a change has been propagated. For rate limiting, the call is queued under this hosted zone."""
        ...

    def hurry(self, zone_id: str) -> None:
        """Give the waiting calls of this hosted zone the same priority as changes by users."""
        ...


class Sts(Protocol):
    """STS with one set of credentials. Raises `ServiceError`."""

    async def caller_account(self) -> str:
        """Return the account id of the credentials (GetCallerIdentity)."""
        ...
