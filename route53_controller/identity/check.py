"""Tests an identity's credentials with STS, and lists the account's hosted zones if discovery is enabled."""

from collections.abc import Callable
from typing import Protocol

from libdnsapi.api.providers.route53.identity import (
    DiscoveredHostedZone,
    HostedZoneDiscovery,
    Route53Identity,
    Route53IdentityStatus,
)
from libdnsapi.provider import MAX_DISCOVERED, CheckedCredentials, Priority, Reason, ServiceError, ready, unready
from route53_controller.aws.api import HostedZone

_LONGEST_NAME = 255
"""The longest zone name that fits the status. Only names with escapes are longer, and no Zone can have those."""


class IdentityClient(Protocol):
    """The AWS calls that the check needs."""

    async def caller_account(self) -> str:
        """Return the account id of the credentials."""
        ...

    async def list_hosted_zones(
        self,
        *,
        limit: int,
        priority: Priority = Priority.DRIFT,
        matching: Callable[[HostedZone], bool] | None = None,
    ) -> tuple[HostedZone, ...]:
        """Return hosted zones, at most `limit` + 1 that match."""
        ...


async def checked(identity: Route53Identity, client: IdentityClient) -> CheckedCredentials:
    """Test the credentials of an identity. Raises ServiceError if AWS does not return their account."""
    account = await client.caller_account()
    status = Route53IdentityStatus(account_id=account)
    if account != identity.account:
        message = "The credentials belong to a different account than spec.accountID; see status.accountID"
        return CheckedCredentials(unready(Reason.ACCOUNT_MISMATCH, message), status)
    message = "The credentials work and belong to spec.accountID"
    discovery = identity.spec.zone_discovery
    if discovery is None or not discovery.enabled:
        return CheckedCredentials(ready(message), status)
    try:
        listed = await _discovered(client, discovery)
    except ServiceError as error:
        last = identity.status.model_copy(update={"account_id": account})
        message = f"{message}; hosted zones could not be listed: {error.message}"
        return CheckedCredentials(ready(message), last, listing_error=error)
    return CheckedCredentials(ready(message), listed.model_copy(update={"account_id": account}))


async def _discovered(client: IdentityClient, discovery: HostedZoneDiscovery) -> Route53IdentityStatus:
    """List the hosted zones once. Private ones that are not wanted are noted, but do not count towards the limit."""
    private: list[HostedZone] = []

    def is_wanted(zone: HostedZone) -> bool:
        is_included = len(zone.name) <= _LONGEST_NAME and discovery.includes(zone.name)
        has_type = discovery.includes_type(private=zone.private)
        if is_included and zone.private and not has_type:
            private.append(zone)
        return is_included and has_type

    found = await client.list_hosted_zones(limit=MAX_DISCOVERED, matching=is_wanted)
    return Route53IdentityStatus(
        hosted_zones=_listed(found),
        hosted_zones_truncated=len(found) > MAX_DISCOVERED or None,
        private_hosted_zones=_listed(tuple(private)) or None,
    )


def _listed(found: tuple[HostedZone, ...]) -> tuple[DiscoveredHostedZone, ...]:
    zones = sorted(found[:MAX_DISCOVERED], key=lambda zone: (zone.name, zone.id))
    return tuple(
        DiscoveredHostedZone(
            id=zone.id, name=zone.name, record_set_count=zone.record_set_count, private=zone.private or None
        )
        for zone in zones
    )
