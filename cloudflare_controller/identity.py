"""The identities of the Cloudflare provider: their tokens, the check of these, and services that act with them."""

from collections import defaultdict
from dataclasses import dataclass, replace
from datetime import datetime
from hashlib import sha256

import aiohttp
import msgspec

from cloudflare_controller.api import Api, ApiRequest
from cloudflare_controller.budget import TokenBudget
from cloudflare_controller.discovery import discover
from cloudflare_controller.listing import KnownZone
from cloudflare_controller.metrics import CloudflareMetrics
from cloudflare_controller.service import CloudflareService
from cloudflare_controller.settings import CloudflareSettings
from cloudflare_controller.zones import ApiZone
from libdnsapi.api.cloudflare.identity import (
    AccessTokenStatus,
    CloudflareAccount,
    CloudflareIdentity,
    CloudflareIdentityStatus,
)
from libdnsapi.api.conditions import Verdict
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.api.verdicts import ready, unready
from libdnsapi.engine.adapter import Priority
from libdnsapi.engine.context import AdapterContext
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.identity.adapter import CheckedCredentials

ACTIVE = "active"
_PAGE = {"per_page": "50"}
_REFUSED = frozenset({Failure.ACCESS_DENIED, Failure.INVALID_REQUEST})


class Account(msgspec.Struct, frozen=True):
    """An account as it is listed; of a zone's account only id and name are known."""

    id: str = ""
    name: str | None = None
    type: str | None = None


class Token(msgspec.Struct, frozen=True):
    """What Cloudflare says of the token that asks."""

    id: str
    status: str
    expires_on: datetime | None = None
    not_before: datetime | None = None


@dataclass(frozen=True, slots=True)
class _Found:
    accounts: tuple[Account, ...]
    whole: bool
    """Whether the list names all accounts of the token, also those without a zone."""


class CloudflareIdentities:
    """The engine's `IdentityAdapter`: one for the process, with one budget for each token."""

    def __init__(self, settings: CloudflareSettings, context: AdapterContext) -> None:
        """Call nobody yet."""
        self._settings = settings
        self._context = context
        self._metrics = CloudflareMetrics(context.registry)
        self._session: aiohttp.ClientSession | None = None
        self._budgets: dict[str, TokenBudget] = {}
        self._zones: defaultdict[str, KnownZone] = defaultdict(KnownZone)

    def refusal(self, identity: CloudflareIdentity) -> Verdict | None:
        """Return None: the schema says all that is wrong with a spec alone."""
        del identity
        return None

    def service(self, identity: CloudflareIdentity, *, cleanup: bool = False) -> CloudflareService:
        """Return Cloudflare as this identity sees it; raises ServiceError where token or account are not known."""
        api = self._api(identity, cleanup=cleanup)
        if not identity.account:
            message = "the account is not known yet: see the status of the CloudflareIdentity"
            raise ServiceError(Failure.CREDENTIALS_UNAVAILABLE, message)
        return CloudflareService(api, identity.account, self._zones)

    async def check(self, identity: CloudflareIdentity) -> CheckedCredentials:
        """Ask Cloudflare about the token and its accounts."""
        api = self._api(identity, cleanup=False)
        found = await _accounts(api)
        account = _chosen(identity.spec.account_id, found)
        if isinstance(account, Verdict):
            return CheckedCredentials(account, CloudflareIdentityStatus())
        token = await _verified(api, account.id)
        self._note_end(identity.key, token.expires_on)
        status = CloudflareIdentityStatus(
            account=CloudflareAccount(id=account.id, name=account.name, type=account.type),
            access_token=AccessTokenStatus(
                id=token.id, status=token.status, expires_on=token.expires_on, not_before=token.not_before
            ),
        )
        if token.status != ACTIVE:
            return CheckedCredentials(
                unready(Reason.PROVIDER_ACCESS_DENIED, f"The API token is {token.status}"), status
            )
        message, discovery = "The API token works", identity.spec.zone_discovery
        if discovery is not None and discovery.enabled:
            try:
                zones, more = await discover(api, account.id, discovery)
            except ServiceError as error:
                zones, more = identity.status.zones or (), bool(identity.status.zones_truncated)
                message = f"{message}; zones could not be listed: {error.message}"
            status = status.model_copy(update={"zones": zones, "zones_truncated": more or None})
        return CheckedCredentials(ready(message), status, token.expires_on)

    def release(self, identity: ObjectKey) -> None:
        """Forget an identity that is gone."""
        self._note_end(identity, None)

    async def aclose(self) -> None:
        """Close the connections."""
        if self._session is not None:
            await self._session.close()

    def _api(self, identity: CloudflareIdentity, *, cleanup: bool) -> Api:
        key = identity.spec.access_token.secret_ref.key
        token = self._context.secrets.read(identity, (key,), cleanup=cleanup)[key]
        if self._session is None:
            timeout = aiohttp.ClientTimeout(total=self._settings.api_timeout.total_seconds(), connect=5)
            self._session = aiohttp.ClientSession(timeout=timeout, trust_env=True)
        return Api(
            str(identity.key),
            self._session,
            self._settings.api_url,
            token,
            self._budget(token, identity.key),
            self._metrics,
            self._context.permit,
        )

    def _budget(self, token: str, identity: ObjectKey) -> TokenBudget:
        """Return the budget that all identities with this token share."""
        name = sha256(token.encode()).hexdigest()
        if name not in self._budgets:
            gauges = self._metrics.budgets.of(str(identity))
            self._budgets[name] = TokenBudget(self._settings.pace, self._context.clock, gauges)
        return self._budgets[name]

    def _note_end(self, identity: ObjectKey, moment: datetime | None) -> None:
        if moment is not None:
            self._metrics.token_ends.labels(str(identity)).set(moment.timestamp())
        else:
            self._metrics.token_ends.remove_by_labels({"identity": str(identity)})


async def _accounts(api: Api) -> _Found:
    """Return the accounts of a token: as they are listed, else those of the zones that it sees.

    A token that belongs to an account and not to a user may not list accounts.
    """
    try:
        request = ApiRequest("ListAccounts", "GET", "/accounts", _PAGE, priority=Priority.VERIFY)
        listed = (await api.call(request, tuple[Account, ...])).result
        if listed:
            return _Found(listed, whole=True)
    except ServiceError as error:
        if error.failure not in _REFUSED:
            raise
    zones = (
        await api.call(ApiRequest("ListZones", "GET", "/zones", _PAGE, priority=Priority.VERIFY), tuple[ApiZone, ...])
    ).result
    accounts = {zone.account.id: Account(zone.account.id, zone.account.name or None) for zone in zones}
    return _Found(tuple(accounts.values()), whole=False)


def _chosen(wanted: str | None, found: _Found) -> Account | Verdict:
    """Return the account to act in, or why there is none."""
    by_id = {account.id: account for account in found.accounts}
    if wanted is not None:
        if wanted in by_id or not found.whole:
            return by_id.get(wanted, Account(wanted))
        return unready(Reason.ACCOUNT_MISMATCH, "The API token does not act in the account of spec.accountID")
    if len(by_id) == 1:
        return found.accounts[0]
    if by_id:
        text = f"The API token acts in {len(by_id)} accounts: say in spec.accountID which one to use"
        return unready(Reason.ACCOUNT_MISMATCH, text)
    text = "The API token sees neither an account nor a zone: set spec.accountID, or give the token a zone to read"
    return unready(Reason.PROVIDER_ACCESS_DENIED, text)


async def _verified(api: Api, account_id: str) -> Token:
    """Return what Cloudflare says of a token, whether it belongs to a user or to an account."""
    request = ApiRequest("VerifyToken", "GET", "/user/tokens/verify", priority=Priority.VERIFY)
    try:
        return (await api.call(request, Token)).result
    except ServiceError as error:
        if error.failure not in _REFUSED:
            raise
    return (await api.call(replace(request, path=f"/accounts/{account_id}/tokens/verify"), Token)).result
