"""Calls Route 53 and STS with aiobotocore and implements the Protocols of `api`.

Each call checks that the credentials belong to the identity's account, waits for the account's budgets and is counted.
It is repeated only if `retries` allows it.
"""

import random as system_random
from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from itertools import zip_longest
from typing import TYPE_CHECKING

from libdnsapi.provider import (
    Allowance,
    Budgets,
    Clock,
    Failure,
    Network,
    NetworkAction,
    Priority,
    Random,
    RecordKey,
    ServiceError,
)
from route53_controller.aws import dnssec, retries, shapes, vpcs, wire
from route53_controller.aws.api import (
    ACCOUNT_WIDE,
    VPC_ACTIONS,
    ChangeInfo,
    CreatedHostedZone,
    Dnssec,
    DnssecChange,
    HostedZone,
    RecordPage,
    RecordSetChange,
)
from route53_controller.aws.connection import WHO_AM_I, AwsConnection
from route53_controller.aws.metrics import Meter
from route53_controller.aws.retries import RetryPolicy

if TYPE_CHECKING:
    from types_aiobotocore_route53 import Route53Client as SdkClient


TAGS_PER_CALL = 10
Permit = Callable[[], None]
"""Raises an error if this process may no longer send requests."""
HOSTED_ZONE_CHANGES = 2
"""The cost of creating or deleting a hosted zone in the budget of changes."""


def always() -> None:
    """Allow every request."""


def ignored() -> None:
    """Do nothing. This is the default for an optional callback."""


@dataclass(frozen=True, slots=True)
class AccountAccess:
    """The account for the calls: its id, its budgets, and the identity's metrics.

    `permit` is called right before each request. After a freeze, the process may have lost its lease, and its request
    could arrive after the next leader has read the zone.
    """

    id: str
    budgets: Budgets
    meter: Meter
    permit: Permit = always
    on_mismatch: Callable[[], None] = ignored
    """Called if the credentials belong to another account."""


@dataclass(frozen=True, slots=True)
class AwsCall:
    """The settings of one AWS call: its action, the hosted zone it is queued under, its priority and its retries."""

    action: str
    zone: str = ACCOUNT_WIDE
    priority: Priority = Priority.USER
    retry: RetryPolicy = retries.READ
    names: tuple[str, ...] = ()
    """The DNS names in the request. Messages may show them unchanged."""
    changes: int = 0
    """The cost of the call in the budget of changes."""
    reserved: bool = False
    """True if the first try was already reserved in the budgets."""
    surely: bool = False
    """True if STS must confirm the account first. In the wrong account, this call could do damage unnoticed."""


@dataclass(frozen=True, slots=True)
class AwsClient:
    """Route 53 and STS for one identity: `api.Route53` and `api.Sts`."""

    connection: AwsConnection
    account: AccountAccess
    clock: Clock
    random: Random = field(default=system_random.random)

    async def caller_account(self) -> str:
        """Ask STS which account the credentials belong to now."""
        with self.account.meter.counted(WHO_AM_I):
            return await self._ask_account(fresh=True)

    async def _ask_account(self, *, fresh: bool) -> str:
        try:
            account = await self.connection.account(fresh=fresh)
        except ServiceError as error:
            self.account.meter.note_failure(WHO_AM_I, error)
            raise
        self.account.meter.note_caller(self.connection.caller)
        return account

    async def get_hosted_zone(self, zone_id: str, *, priority: Priority = Priority.USER) -> HostedZone:
        """Return one hosted zone with its name servers."""
        call = AwsCall("GetHostedZone", zone_id, priority)

        async def send(sdk: SdkClient) -> HostedZone:
            answer = await sdk.get_hosted_zone(Id=zone_id)
            delegation: Mapping[str, object] = answer.get("DelegationSet") or {}
            zone = shapes.hosted_zone(answer["HostedZone"], shapes.texts(delegation.get("NameServers")))
            return replace(zone, vpcs=vpcs.networks(answer.get("VPCs", ())))

        return await self._send(call, send)

    async def list_hosted_zones_by_name(
        self, name: str, *, priority: Priority = Priority.USER
    ) -> tuple[HostedZone, ...]:
        """Return all hosted zones of exactly this name, public and private."""
        call = AwsCall("ListHostedZonesByName", ACCOUNT_WIDE, priority, retries.PAGE)
        found: list[HostedZone] = []
        start: dict[str, str] = {"DNSName": wire.name_to_wire(name)}
        while True:

            async def send(sdk: SdkClient, start: Mapping[str, str] = start) -> shapes.ZonePage:
                return shapes.named_zone_page(await sdk.list_hosted_zones_by_name(**start))

            page = await self._send(call, send)
            found += [zone for zone in page.zones if zone.name == name]
            if page.next_name != name:
                return tuple(found)
            start = {"DNSName": wire.name_to_wire(name), "HostedZoneId": page.next_id}

    async def list_hosted_zones(
        self,
        *,
        limit: int,
        priority: Priority = Priority.DRIFT,
        matching: Callable[[HostedZone], bool] | None = None,
    ) -> tuple[HostedZone, ...]:
        """Return the account's hosted zones that match. With more than `limit`, return `limit` + 1.

        The additional one shows that some are missing.
        """
        call = AwsCall("ListHostedZones", ACCOUNT_WIDE, priority, retries.PAGE)
        found: list[HostedZone] = []
        marker = ""
        while True:

            async def send(sdk: SdkClient, marker: str = marker) -> shapes.ZonePage:
                return shapes.zone_page(
                    await (sdk.list_hosted_zones(Marker=marker) if marker else sdk.list_hosted_zones())
                )

            page = await self._send(call, send)
            found += [zone for zone in page.zones if matching is None or matching(zone)]
            if not page.next_id or len(found) > limit:
                return tuple(found[: limit + 1])
            marker = page.next_id

    async def create_hosted_zone(
        self, name: str, caller_reference: str, vpc: Network | None = None
    ) -> CreatedHostedZone:
        """Create a public hosted zone, or a private one for this VPC."""
        request = vpcs.creation_request(wire.name_to_wire(name), caller_reference, vpc)

        async def send(sdk: SdkClient) -> CreatedHostedZone:
            answer = await sdk.create_hosted_zone(**request)
            if vpc is None:
                zone = shapes.hosted_zone(answer["HostedZone"], answer["DelegationSet"]["NameServers"])
            else:
                zone = replace(shapes.hosted_zone(answer["HostedZone"]), vpcs=(vpc,))
            return CreatedHostedZone(zone, shapes.change_info(answer["ChangeInfo"]))

        call = AwsCall(
            "CreateHostedZone",
            name,
            retry=retries.WRITE,
            names=(name,),
            changes=HOSTED_ZONE_CHANGES,
            surely=True,
        )
        return await self._send(call, send)

    async def change_vpc(self, zone_id: str, action: NetworkAction, vpc: Network) -> None:
        """Associate, disassociate, authorize or deauthorize a VPC for a private hosted zone."""
        call = AwsCall(VPC_ACTIONS[action], zone_id, retry=retries.WRITE)
        await self._send(call, lambda sdk: vpcs.change(sdk, zone_id, action, vpc))

    async def list_vpc_authorizations(self, zone_id: str) -> tuple[Network, ...]:
        """Return all VPCs that other accounts may associate with a private hosted zone."""
        call = AwsCall("ListVPCAssociationAuthorizations", zone_id)
        found, token = await self._send(call, partial(vpcs.authorizations, zone_id=zone_id))
        while token:
            more, token = await self._send(call, partial(vpcs.authorizations, zone_id=zone_id, token=token))
            found += more
        return found

    async def get_dnssec(self, zone_id: str) -> Dnssec:
        """Return whether a public hosted zone is signed, and its keys."""
        return await self._send(AwsCall("GetDNSSEC", zone_id, Priority.VERIFY), lambda sdk: dnssec.read(sdk, zone_id))

    async def change_dnssec(self, zone_id: str, step: DnssecChange) -> ChangeInfo:
        """Make one step of turning signing on or off."""
        call = AwsCall(step.action.value, zone_id, Priority.VERIFY, retries.WRITE)
        return await self._send(call, lambda sdk: dnssec.change(sdk, zone_id, step))

    async def delete_hosted_zone(self, zone_id: str) -> ChangeInfo:
        """Delete a hosted zone that has only its apex NS and SOA."""

        async def send(sdk: SdkClient) -> ChangeInfo:
            return shapes.change_info((await sdk.delete_hosted_zone(Id=zone_id))["ChangeInfo"])

        call = AwsCall("DeleteHostedZone", zone_id, retry=retries.WRITE, changes=HOSTED_ZONE_CHANGES)
        return await self._send(call, send)

    async def list_tags(self, zone_id: str, *, priority: Priority = Priority.USER) -> dict[str, str]:
        """Return a hosted zone's tags."""

        async def send(sdk: SdkClient) -> dict[str, str]:
            answer = await sdk.list_tags_for_resource(ResourceType="hostedzone", ResourceId=zone_id)
            return {tag["Key"]: tag.get("Value", "") for tag in answer["ResourceTagSet"].get("Tags", ())}

        return await self._send(AwsCall("ListTagsForResource", zone_id, priority), send)

    async def change_tags(self, zone_id: str, add: dict[str, str], remove: Sequence[str]) -> None:
        """Set and remove tags, ten per call (the API's limit)."""
        chunks = zip_longest(_chunks(list(add.items())), _chunks(list(remove)))
        for added, removed in chunks:
            await self._change_tags(zone_id, added or (), removed or ())

    async def list_record_sets(
        self, zone_id: str, *, start: RecordKey | None = None, max_items: int = 300, priority: Priority = Priority.USER
    ) -> RecordPage:
        """Return one page of record sets in Route 53's order, beginning at `start`."""
        request = shapes.page_request(zone_id, start, max_items)

        async def send(sdk: SdkClient) -> RecordPage:
            return shapes.record_page(await sdk.list_resource_record_sets(**request))

        return await self._send(AwsCall("ListResourceRecordSets", zone_id, priority, retries.PAGE), send)

    async def change_record_sets(self, zone_id: str, changes: Sequence[RecordSetChange]) -> ChangeInfo:
        """Send one atomic batch. Without a reservation, this waits for both budgets."""
        batch = [shapes.change_shape(change) for change in changes]

        async def send(sdk: SdkClient) -> ChangeInfo:
            answer = await sdk.change_resource_record_sets(HostedZoneId=zone_id, ChangeBatch={"Changes": batch})
            return shapes.change_info(answer["ChangeInfo"])

        call = AwsCall(
            "ChangeResourceRecordSets",
            zone_id,
            retry=retries.WRITE,
            names=shapes.sent_names(changes),
            changes=len(batch),
            reserved=self.account.budgets.redeem(zone_id, len(batch)),
        )
        return await self._send(call, send)

    def allowance(self, zone_id: str, waiting: int) -> Allowance:
        """Return how many changes this hosted zone may send now. This uses no budget."""
        return self.account.budgets.allowance(zone_id, waiting)

    def reserve(self, zone_id: str, changes: int) -> bool:
        """Reserve one request and this number of changes for the next batch of this hosted zone.

        Return False if not possible.
        """
        return self.account.budgets.reserve(zone_id, changes)

    def give_back(self, zone_id: str) -> None:
        """Give an unused reservation back."""
        self.account.budgets.give_back(zone_id)

    async def get_change(
        self, change_id: str, *, zone_id: str = ACCOUNT_WIDE, priority: Priority = Priority.USER
    ) -> ChangeInfo:
        """Return whether a change has been propagated. For rate limiting, the call is queued under this hosted zone."""

        async def send(sdk: SdkClient) -> ChangeInfo:
            return shapes.change_info((await sdk.get_change(Id=change_id))["ChangeInfo"])

        return await self._send(AwsCall("GetChange", zone_id, priority), send)

    def hurry(self, zone_id: str) -> None:
        """Give the waiting calls of this hosted zone the same priority as changes by users."""
        self.account.budgets.hurry(zone_id)

    async def _change_tags(self, zone_id: str, add: Sequence[tuple[str, str]], remove: Sequence[str]) -> None:
        request = shapes.tags_request(zone_id, add, remove)

        async def send(sdk: SdkClient) -> None:
            await sdk.change_tags_for_resource(**request)

        await self._send(AwsCall("ChangeTagsForResource", zone_id, retry=retries.WRITE), send)

    async def _send[R](self, call: AwsCall, send: Callable[[SdkClient], Awaitable[R]]) -> R:
        """Make a call, with retries if its policy allows them. Each try uses the budget."""
        failures = 0
        while True:
            await self._confirm_account(surely=call.surely)
            if failures or not call.reserved:
                await self.account.budgets.acquire(call.priority, call.zone, call.changes)
            self.account.permit()
            try:
                return await self._attempt(call, send)
            except ServiceError as error:
                if not call.retry.allows(error.failure, failures):
                    raise
                pause = retries.pause(error.failure, failures, self.random)
            await self.clock.sleep(pause)
            failures += 1

    async def _attempt[R](self, call: AwsCall, send: Callable[[SdkClient], Awaitable[R]]) -> R:
        """Make a call once, count it, and adjust the budgets after the answer."""
        try:
            with self.account.meter.counted(call.action) as counted:
                async with self.connection.use(f"route53:{call.action}", call.names) as clients:
                    return await send(clients.route53)
        finally:
            self.account.budgets.answered(call.changes, counted.outcome)

    async def _confirm_account(self, *, surely: bool) -> None:
        """Refuse the call if the credentials belong to another account.

        STS is asked only if the account is uncertain.
        """
        account = await self.caller_account() if surely else await self._ask_account(fresh=False)
        if account != self.account.id:
            self.connection.doubt()
            self.account.on_mismatch()
            raise ServiceError(Failure.CREDENTIALS_UNAVAILABLE, "the credentials belong to another AWS account")


def _chunks[R](items: list[R]) -> list[list[R]]:
    return [items[start : start + TAGS_PER_CALL] for start in range(0, len(items), TAGS_PER_CALL)]
