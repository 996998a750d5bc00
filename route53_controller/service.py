"""The engine's `Service` for Route 53. It maps zones, pages, names and batches to the API's actions."""

from collections.abc import Callable, Collection, Hashable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Protocol

from libdnsapi.provider import (
    Allowance,
    CreatedZone,
    Failure,
    NameChange,
    Network,
    NetworkAction,
    Page,
    Priority,
    ProviderZone,
    RecordKey,
    RecordSet,
    Service,
    ServiceError,
    Signing,
)
from route53_controller.aws.api import ChangeAction, ChangeStatus, HostedZone, RecordSetChange, Route53, Sts
from route53_controller.aws.codes import DS_IN_PARENT, NO_SUCH_HEALTH_CHECK
from route53_controller.aws.errors import RefusedBatchError
from route53_controller.dnssec import signing_of, step_off, step_on
from route53_controller.member_refusals import health_check_refusals
from route53_controller.reading import PAGE, read_names
from route53_controller.refusals import read_refusals

_REFUSED = frozenset({Failure.BATCH_REFUSED, Failure.INVALID_REQUEST, Failure.LIMIT_EXCEEDED})
_ALREADY_GONE = frozenset({"VPCAssociationNotFound", "VPCAssociationAuthorizationNotFound"})


class AwsAccount(Route53, Sts, Protocol):
    """The Route 53 and STS clients of one identity."""


@dataclass(frozen=True, slots=True)
class Route53Service(Service):
    """One identity's Route 53."""

    aws: AwsAccount

    async def account(self) -> str:
        """Return the AWS account of the credentials."""
        return await self.aws.caller_account()

    async def zone(self, zone_id: str, *, priority: Priority = Priority.USER) -> ProviderZone:
        """Return a hosted zone with its name servers."""
        return _zone(await self.aws.get_hosted_zone(zone_id, priority=priority))

    async def zones_of(self, domain: str) -> tuple[ProviderZone, ...]:
        """Return all hosted zones of exactly this domain."""
        return tuple(map(_zone, await self.aws.list_hosted_zones_by_name(domain)))

    async def page(self, zone_id: str, start: Hashable = None, *, priority: Priority = Priority.USER) -> Page:
        """Return a page of all record sets."""
        key = start if isinstance(start, RecordKey) else None
        found = await self.aws.list_record_sets(zone_id, start=key, max_items=PAGE, priority=priority)
        return Page(found.record_sets, found.next)

    async def look_up(
        self, zone_id: str, names: Collection[str], known: int, goes_on: Callable[[], bool], priority: Priority
    ) -> Mapping[str, tuple[RecordSet, ...]]:
        """Return the record sets of these names. Neighbouring names share a call."""
        return await read_names(self.aws, zone_id, set(names), known, goes_on, priority)

    async def submit(self, zone_id: str, batch: Sequence[NameChange]) -> str:
        """Send one change batch.

        For each name, the deletions come first, with their exact content, then the creations.
        """
        changes = [change for name in batch for change in _changes(name)]
        try:
            return (await self.aws.change_record_sets(zone_id, changes)).id
        except ServiceError as error:
            if error.failure not in _REFUSED:
                raise
            if error.code == NO_SUCH_HEALTH_CHECK:
                raise replace(error, refusals=health_check_refusals(batch)) from None
            messages = error.messages if isinstance(error, RefusedBatchError) else ()
            refusals = read_refusals(batch, messages or (error.message,))
            blames_record = any(refusal.name or refusal.about_one for refusal in refusals)
            is_full = error.failure is Failure.LIMIT_EXCEEDED and not blames_record
            raise replace(error, refusals=refusals, zone_is_full=is_full) from None

    async def is_over(self, zone_id: str, change_id: str, *, priority: Priority = Priority.USER) -> bool:
        """Whether a change is INSYNC."""
        return (await self.aws.get_change(change_id, zone_id=zone_id, priority=priority)).status is ChangeStatus.INSYNC

    async def create_zone(self, domain: str, token: str) -> CreatedZone:
        """Create a public hosted zone; the token is its CallerReference."""
        created = await self.aws.create_hosted_zone(domain, token)
        return CreatedZone(_zone(created.zone), created.change.id)

    async def create_private_zone(self, domain: str, token: str, network: Network) -> CreatedZone:
        """Create a private hosted zone with its first VPC; the token is its CallerReference."""
        try:
            created = await self.aws.create_hosted_zone(domain, token, network)
        except ServiceError as error:
            message = f"the hosted zone could not be created with VPC {network.id} ({network.region}): {error.message}"
            raise replace(error, message=message) from None
        return CreatedZone(_zone(created.zone), created.change.id)

    async def change_network(self, zone_id: str, action: NetworkAction, network: Network) -> None:
        """Associate, disassociate, authorize or deauthorize a VPC."""
        try:
            await self.aws.change_vpc(zone_id, action, network)
        except ServiceError as error:
            if error.code not in _ALREADY_GONE:
                raise

    async def authorizations(self, zone_id: str) -> tuple[Network, ...]:
        """Return the VPCs that other accounts may associate."""
        return await self.aws.list_vpc_authorizations(zone_id)

    async def delete_zone(self, zone_id: str) -> str:
        """Delete a hosted zone that has only its apex NS and SOA."""
        return (await self.aws.delete_hosted_zone(zone_id)).id

    async def tags(self, zone_id: str, *, priority: Priority = Priority.USER) -> dict[str, str]:
        """Return a hosted zone's tags."""
        return await self.aws.list_tags(zone_id, priority=priority)

    async def change_tags(self, zone_id: str, add: Mapping[str, str], remove: Sequence[str]) -> None:
        """Set and remove tags."""
        await self.aws.change_tags(zone_id, dict(add), remove)

    async def signing(self, zone_id: str) -> Signing:
        """Return the signing of a public hosted zone."""
        return signing_of(await self.aws.get_dnssec(zone_id))

    async def set_signing(self, zone_id: str, key: str, *, signed: bool) -> str:
        """Make only the next step, so that the engine waits until each one is INSYNC."""
        found = await self.aws.get_dnssec(zone_id)
        step = step_on(found, key) if signed else step_off(found)
        try:
            return (await self.aws.change_dnssec(zone_id, step)).id if step else ""
        except ServiceError as error:
            if error.code != DS_IN_PARENT:
                raise
            # In the client, this kind of failure would count as throttling.
            raise replace(error, failure=Failure.PRIOR_REQUEST_NOT_COMPLETE, parent_has_ds=True) from None

    def allowance(self, zone_id: str, waiting: int) -> Allowance:
        """Return how many changes the account's budgets allow this hosted zone to send now."""
        return self.aws.allowance(zone_id, waiting)

    def reserve(self, zone_id: str, changes: int) -> bool:
        """Reserve one request and this number of changes in the account's budgets."""
        return self.aws.reserve(zone_id, changes)

    def give_back(self, zone_id: str) -> None:
        """Return a reservation that was not used."""
        self.aws.give_back(zone_id)

    def hurry(self, zone_id: str) -> None:
        """Give the waiting calls of this hosted zone the same priority as changes by users."""
        self.aws.hurry(zone_id)


def _zone(found: HostedZone) -> ProviderZone:
    return ProviderZone(
        id=found.id,
        domain=found.name,
        token=found.caller_reference,
        unfit=f"belongs to the AWS service {found.linked_service}" if found.linked_service else "",
        name_servers=found.name_servers,
        record_sets=found.record_set_count,
        private=found.private,
        networks=found.vpcs,
    )


def _changes(name: NameChange) -> list[RecordSetChange]:
    return [
        *(RecordSetChange(ChangeAction.DELETE, found) for found in name.before),
        *(RecordSetChange(ChangeAction.CREATE, found) for found in name.after),
    ]
