"""The identities of the Cloudflare provider: reads and checks their tokens, and creates a service for each."""

from collections import defaultdict
from collections.abc import Awaitable
from datetime import datetime

import msgspec

from cloudflare_controller.api import call, pages
from cloudflare_controller.discovery import discover
from cloudflare_controller.service import CloudflareService, KnownZone
from cloudflare_controller.settings import CloudflareSettings
from cloudflare_controller.zones import Account, ApiZone
from libdnsapi.api.providers.cloudflare.identity import (
    AccessTokenStatus,
    CloudflareAccount,
    CloudflareIdentity,
    CloudflareIdentityStatus,
)
from libdnsapi.provider import (
    AdapterContext,
    ApiRequest,
    CheckedCredentials,
    Failure,
    Priority,
    Reason,
    RestClient,
    RestIdentities,
    ServiceError,
    Verdict,
    ready,
    unready,
)

ACTIVE = "active"
_REFUSALS = frozenset({Failure.ACCESS_DENIED, Failure.INVALID_REQUEST})
_UNKNOWN_HERE = "1000"
"""The code for a user's token at an account's endpoint, and the reverse. The other endpoint has the real cause."""


class Token(msgspec.Struct, frozen=True):
    """The status of the calling token at Cloudflare."""

    id: str
    status: str
    expires_on: datetime | None = None
    not_before: datetime | None = None


class CloudflareIdentities(RestIdentities[CloudflareIdentity]):
    """The engine's `IdentityAdapter`."""

    metrics_prefix = "cloudflare"

    def __init__(self, settings: CloudflareSettings, context: AdapterContext) -> None:
        """Start with no known zones, without calling Cloudflare."""
        super().__init__(settings, context)
        self._zones: defaultdict[str, KnownZone] = defaultdict(KnownZone)

    def service(self, identity: CloudflareIdentity, *, cleanup: bool = False) -> CloudflareService:
        """Return the service for this identity. Raises ServiceError if its token or account is unknown."""
        api = self.client(identity, identity.spec.access_token.secret_ref.key, cleanup=cleanup)
        if not identity.account:
            message = "the account is not known yet: see the status of the CloudflareIdentity"
            raise ServiceError(Failure.CREDENTIALS_UNAVAILABLE, message)
        return CloudflareService(api, identity.account, self._zones)

    async def check(self, identity: CloudflareIdentity) -> CheckedCredentials:
        """Ask Cloudflare about the token and its accounts."""
        api = self.client(identity, identity.spec.access_token.secret_ref.key)
        account = await _account(api, identity.spec.account_id)
        discovery, old = identity.spec.zone_discovery, identity.status
        kept = CloudflareIdentityStatus()
        if discovery is not None and discovery.enabled:  # A missing right does not mean that the zones are gone.
            kept = CloudflareIdentityStatus(zones=old.zones, zones_truncated=old.zones_truncated)
        if isinstance(account, Verdict):
            return CheckedCredentials(account, kept)
        token = await _verified(api, account.id)
        self.show_expiry(identity.key, token.expires_on)
        status = CloudflareIdentityStatus(
            account=CloudflareAccount(id=account.id, name=account.name or None, type=account.type),
            access_token=AccessTokenStatus(
                id=token.id, status=token.status, expires_on=token.expires_on, not_before=token.not_before
            ),
            zones=kept.zones,
            zones_truncated=kept.zones_truncated,
        )
        if token.status != ACTIVE:
            return CheckedCredentials(
                unready(Reason.PROVIDER_ACCESS_DENIED, f"The API token is {token.status}"), status
            )
        message = "The API token works"
        if discovery is not None and discovery.enabled:
            try:
                zones, more = await discover(api, account.id, discovery, {zone.id for zone in old.zones or ()})
            except ServiceError as error:
                message = f"{message}; zones could not be listed: {error.message}"
                return CheckedCredentials(ready(message), status, token.expires_on, listing_error=error)
            status = status.model_copy(update={"zones": zones, "zones_truncated": more or None})
        return CheckedCredentials(ready(message), status, token.expires_on)


async def _token(api: RestClient, path: str) -> Token:
    return (await call(api, ApiRequest("VerifyToken", "GET", path, priority=Priority.VERIFY), Token)).result


async def _as_user[ResultT](answer: Awaitable[ResultT]) -> ResultT | None:
    """Await a Cloudflare call that account-owned tokens may not make. Return None if it is refused."""
    try:
        return await answer
    except ServiceError as error:
        if error.failure not in _REFUSALS:
            raise
        return None


async def _account(api: RestClient, wanted: str | None) -> Account | Verdict:
    """Return the account to use, or why there is none. If accounts cannot be listed, find them through the zones."""
    listed = await _as_user(_listed_accounts(api, wanted))
    # A token that may not ask for accounts belongs to one, which any of its zones shows.
    by_id = listed or await _accounts_of_zones(api, all_pages=listed is not None and wanted is None)
    if wanted is not None:
        if wanted in by_id or not listed:
            return by_id.get(wanted, Account(wanted))
        return unready(Reason.ACCOUNT_MISMATCH, "The API token has no access to the account of spec.accountID")
    if len(by_id) == 1:
        return next(iter(by_id.values()))
    if by_id:
        text = f"The API token has access to {len(by_id)} accounts: choose one in spec.accountID"
        return unready(Reason.ACCOUNT_MISMATCH, text)
    text = "The API token sees neither an account nor a zone: set spec.accountID, or give the token a zone to read"
    return unready(Reason.PROVIDER_ACCESS_DENIED, text)


async def _listed_accounts(api: RestClient, wanted: str | None) -> dict[str, Account]:
    """Return the token's accounts by id, up to the page that has the wanted one."""
    found: dict[str, Account] = {}
    request = ApiRequest("ListAccounts", "GET", "/accounts", {"per_page": "50"}, priority=Priority.VERIFY)
    async for answer in pages(api, request, tuple[Account, ...]):
        found |= {account.id: account for account in answer.result}
        if wanted in found:
            break
    return found


async def _accounts_of_zones(api: RestClient, *, all_pages: bool) -> dict[str, Account]:
    """Return the accounts of the token's zones by id."""
    found: dict[str, Account] = {}
    request = ApiRequest("ListZones", "GET", "/zones", {"order": "name", "per_page": "50"}, priority=Priority.VERIFY)
    async for answer in pages(api, request, tuple[ApiZone, ...]):
        found |= {zone.account.id: zone.account for zone in answer.result}
        if not all_pages:
            break
    return found


async def _verified(api: RestClient, account_id: str) -> Token:
    """Verify the API token at Cloudflare, first as a user's token and then as an account's."""
    refusals = []
    for owner in ("/user", f"/accounts/{account_id}"):
        try:
            return await _token(api, f"{owner}/tokens/verify")
        except ServiceError as error:
            if error.failure not in _REFUSALS:
                raise
            refusals.append(error)
    raise min(refusals, key=lambda error: error.code == _UNKNOWN_HERE)
