"""A base class for identities with an API token. They share connections, and one budget for each token."""

from datetime import datetime
from hashlib import sha256
from typing import ClassVar

import aiohttp

from libdnsapi.api.dns.identity import Identity
from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.adapter import IdentityT_contra
from libdnsapi.engine.budget.bucket import Limits
from libdnsapi.engine.context import AdapterContext
from libdnsapi.engine.identity.adapter import IdentityAdapter
from libdnsapi.engine.rest.budget import TokenBudget
from libdnsapi.engine.rest.client import RestClient
from libdnsapi.engine.rest.metrics import RestMetrics
from libdnsapi.engine.rest.settings import RestSettings

CONNECT_SECONDS = 5


class RestIdentities(IdentityAdapter[IdentityT_contra]):
    """A provider adds `metrics_prefix`, `check` and `service`."""

    metrics_prefix: ClassVar[str]

    def __init__(self, settings: RestSettings, context: AdapterContext) -> None:
        """Open no connection yet."""
        self._settings = settings
        self._context = context
        self._metrics = RestMetrics(context.registry, self.metrics_prefix, settings.title)
        self._session: aiohttp.ClientSession | None = None
        self._budgets: dict[str, TokenBudget] = {}

    def client(self, identity: Identity, key: str, *, cleanup: bool = False) -> RestClient:
        """Return a client with the token under this key of the identity's Secret. Raises CREDENTIALS_UNAVAILABLE."""
        token = self._context.secrets.read(identity, (key,), cleanup=cleanup)[key]
        if self._session is None:
            timeout = aiohttp.ClientTimeout(total=self._settings.api_timeout.total_seconds(), connect=CONNECT_SECONDS)
            self._session = aiohttp.ClientSession(timeout=timeout, trust_env=True)
        return RestClient(
            provider=self._settings.title,
            identity=str(identity.key),
            session=self._session,
            url=self._settings.api_url,
            token=token,
            budget=self._budget(token, identity.key),
            metrics=self._metrics.calls,
            permit=self._context.permit,
        )

    def show_expiry(self, identity: ObjectKey, moment: datetime | None) -> None:
        """Show in the metrics when an identity's token expires. None: never."""
        if moment is not None:
            self._metrics.token_ends.labels(str(identity)).set(moment.timestamp())
        else:
            self._metrics.token_ends.remove_by_labels({"identity": str(identity)})

    def release(self, identity: ObjectKey) -> None:
        """Forget a deleted identity."""
        self.show_expiry(identity, None)

    async def aclose(self) -> None:
        """Close the connections."""
        if self._session is not None:
            await self._session.close()

    def _budget(self, token: str, identity: ObjectKey) -> TokenBudget:
        name = sha256(token.encode()).hexdigest()
        if name not in self._budgets:
            limits = Limits(self._settings.requests_per_second, self._settings.request_burst)
            gauges = self._metrics.budgets.of(str(identity))
            self._budgets[name] = TokenBudget(self._settings.title, limits, self._context.clock, gauges)
        return self._budgets[name]
