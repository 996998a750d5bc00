"""A base class for identities with an API token. They share connections, and one budget for each token."""

from collections.abc import Hashable
from datetime import datetime
from functools import partial
from hashlib import sha256
from typing import TYPE_CHECKING, ClassVar

import aiohttp
from prometheus_client import CollectorRegistry, Gauge

from libdnsapi.api.dns.identity import Identity
from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.budget.bucket import RateLimit
from libdnsapi.engine.budget.metrics import BudgetMetrics
from libdnsapi.engine.calls import CallMetrics
from libdnsapi.engine.context import AdapterContext
from libdnsapi.engine.identity.adapter import IdentityAdapter
from libdnsapi.engine.rest._token_cache import CachedToken
from libdnsapi.engine.rest.budget import WINDOW, TokenBudget
from libdnsapi.engine.rest.client import RestClient
from libdnsapi.engine.rest.sessions import open_session
from libdnsapi.engine.rest.settings import RestSettings
from libdnsapi.engine.rest.tokens import AccessToken, FetchToken

if TYPE_CHECKING:
    from libdnsapi.engine.budget.series import BudgetSeries

CONNECT_SECONDS = 5


class RestIdentities[IdentityT: Identity](IdentityAdapter[IdentityT]):
    """The base class for identities with an API token. A provider adds `metrics_prefix`, `check` and `service`."""

    metrics_prefix: ClassVar[str]
    rest_seconds: ClassVar[float] = WINDOW
    """How long nothing is sent after throttling, if the answer does not say."""

    def __init__(self, settings: RestSettings, context: AdapterContext) -> None:
        """Register the API metrics. The HTTP session is opened when it is first needed."""
        self._settings = settings
        self._context = context
        self._metrics = RestMetrics(context.registry, self.metrics_prefix, settings.title)
        self._session: aiohttp.ClientSession | None = None
        self._budgets: dict[str, TokenBudget] = {}
        self._budget_series: dict[str, BudgetSeries] = {}
        self._tokens: dict[ObjectKey, tuple[Hashable, CachedToken]] = {}

    def client(self, identity: Identity, key: str, *, cleanup: bool = False) -> RestClient:
        """Return a client with the token under this key of the identity's Secret. Raises CREDENTIALS_UNAVAILABLE."""
        token = self._context.secrets.read(identity, (key,), cleanup=cleanup)[key]
        return self._client(identity, token, self.budget(token, str(identity.key)))

    def expiring_client(
        self, identity: Identity, fetch: FetchToken, *, credentials: Hashable, budget_key: str, url: str = ""
    ) -> RestClient:
        """Return a client whose tokens come from `fetch`. This makes no call.

        `credentials` is everything that `fetch` depends on. While it stays equal, the identity keeps its token and its
        first `fetch`. Identities with the same `budget_key` share a budget. `url` replaces that of the settings.
        """
        known, tokens = self._tokens.get(identity.key, (None, None))
        if tokens is None or known != credentials:
            self._metrics.calls.callers.forget_caller(str(identity.key))
            noting_fetch = partial(self._fetch_and_note_caller, identity.key, fetch)
            tokens = CachedToken(self._settings.title, noting_fetch, self._context.clock, self._settings.api_timeout)
            self._tokens[identity.key] = (credentials, tokens)
        return self._client(identity, tokens, self.budget(budget_key, str(identity.key)), url)

    def budget(self, key: str, label: str, limits: RateLimit | None = None, scope: str = "of this user") -> TokenBudget:
        """Return the request budget for `key`, and create it on first use. The key is never shown.

        `label` names it in metrics. `limits` replaces those of the settings. `TokenBudget` explains `scope`.
        """
        name, settings = sha256(key.encode()).hexdigest(), self._settings
        if name not in self._budgets:
            gauges = self._metrics.budgets.of(label)
            self._budget_series[name] = gauges.series
            self._budgets[name] = TokenBudget(
                settings.title,
                limits or RateLimit(settings.requests_per_second, settings.request_burst),
                self._context.clock,
                gauges,
                rest=self.rest_seconds,
                scope=scope,
            )
        self._budget_series[name].add_identity(label)
        return self._budgets[name]

    def is_throttled(self, status: int, body: bytes) -> bool:
        """Return True if an answer other than a 429 also asks for fewer requests."""
        del status, body
        return False

    def show_expiry(self, identity: ObjectKey, moment: datetime | None) -> None:
        """Show in the metrics when an identity's token expires. None: never."""
        if moment is not None:
            self._metrics.token_ends.labels(str(identity)).set(moment.timestamp())
        else:
            self._metrics.token_ends.remove_by_labels({"identity": str(identity)})

    def release(self, identity: ObjectKey) -> None:
        """Forget a deleted identity."""
        self.show_expiry(identity, None)
        self._tokens.pop(identity, None)
        self._metrics.calls.forget_identity(str(identity))
        for series in self._budget_series.values():
            series.remove_identity(str(identity))

    async def aclose(self) -> None:
        """Close the connections."""
        for _, tokens in list(self._tokens.values()):
            await tokens.aclose()
        if self._session is not None:
            await self._session.close()

    async def _fetch_and_note_caller(self, identity: ObjectKey, fetch: FetchToken) -> AccessToken:
        token = await fetch()
        self._metrics.calls.callers.note_caller(str(identity), token.caller)
        return token

    def _client(self, identity: Identity, token: str | CachedToken, budget: TokenBudget, url: str = "") -> RestClient:
        if self._session is None:
            timeout = aiohttp.ClientTimeout(total=self._settings.api_timeout.total_seconds(), connect=CONNECT_SECONDS)
            self._session = open_session(timeout)
        return RestClient(
            provider=self._settings.title,
            identity=str(identity.key),
            session=self._session,
            url=url or self._settings.api_url,
            token=token,
            budget=budget,
            metrics=self._metrics.calls,
            permit=self._context.permit,
            is_throttled=self.is_throttled,
            doubt=partial(self._context.doubt, identity.key),
        )


class RestMetrics:
    """The metrics of all identities in one registry."""

    def __init__(self, registry: CollectorRegistry, prefix: str, provider: str) -> None:
        """Register all metrics. Their names begin with `prefix`."""
        self.calls = CallMetrics(registry, f"{prefix}_api_call", provider)
        self.budgets = BudgetMetrics(registry, prefix)
        self.token_ends = Gauge(
            f"{prefix}_token_expiry_timestamp_seconds",
            "When the API token of an identity (namespace/name) expires, in seconds since 1970.",
            ("identity",),
            registry=registry,
        )
