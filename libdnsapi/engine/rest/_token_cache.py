"""Caches an access token and replaces it before it expires. All callers share one request for the new token."""

import asyncio
from datetime import timedelta

import structlog

from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.rest.tokens import AccessToken, FetchToken
from libdnsapi.runtime.clock import Clock, bounded

log = structlog.get_logger(__name__)

EARLY = 300.0
"""Seconds before its expiry at which a token is replaced; at most half of its lifetime."""
MARGIN = 30.0
"""Seconds before its expiry at which a token is no longer sent; at most a tenth of its lifetime."""
PAUSE = 15.0
"""Seconds between two tries to replace a token that still works."""


class CachedToken:
    """A `TokenSource` for one set of credentials. Use it from one event loop."""

    def __init__(self, provider: str, fetch: FetchToken, clock: Clock, timeout: timedelta) -> None:
        """Start with no access token. `provider` is the name in messages, `timeout` the longest wait for `fetch`."""
        self._provider = provider
        self._fetch = fetch
        self._clock = clock
        self._timeout = timeout
        self._value = ""
        self._replace_at = self._ends_at = float("-inf")
        self._fetching: asyncio.Task[str | ServiceError] | None = None

    async def token(self) -> str:
        """Return the cached access token, or wait for a new one if none is usable. Raises ServiceError."""
        now = self._clock.monotonic()
        if now < self._ends_at:
            if now >= self._replace_at:
                self._replacement()
            return self._value
        result = await asyncio.shield(self._replacement())  # Others wait for it too, even if this caller is cancelled.
        if isinstance(result, ServiceError):
            raise result
        return result

    def reject(self, token: str) -> None:
        """Forget this token. A late refusal of an older one changes nothing."""
        if token == self._value:
            self._ends_at = float("-inf")

    async def aclose(self) -> None:
        """End a request for a token that is still running."""
        if self._fetching is not None:
            self._fetching.cancel()
            await asyncio.wait({self._fetching})

    def _replacement(self) -> asyncio.Task[str | ServiceError]:
        if self._fetching is None or self._fetching.done():
            self._fetching = asyncio.create_task(self._replace(), name="access-token")
        return self._fetching

    async def _replace(self) -> str | ServiceError:
        """Fetch a new token. A failure is returned instead of raised, because no caller may be awaiting the task."""
        try:
            token = await self._fetched()
        except ServiceError as error:
            self._replace_at = self._clock.monotonic() + PAUSE
            return error
        seconds = token.lifetime.total_seconds()
        end = self._clock.monotonic() + seconds
        self._value = token.value
        self._replace_at, self._ends_at = end - min(EARLY, seconds / 2), end - min(MARGIN, seconds / 10)
        return token.value

    async def _fetched(self) -> AccessToken:
        try:
            return await bounded(self._clock, self._timeout, self._fetch())
        except ServiceError:
            raise
        except TimeoutError:
            raise ServiceError(Failure.UNAVAILABLE, f"no access token for {self._provider} arrived in time") from None
        except Exception as error:
            log.error("no access token", error=type(error).__name__)  # noqa: TRY400 — its text may hold secrets
            message = f"the credentials gave no access token for {self._provider}"
            raise ServiceError(Failure.CREDENTIALS_UNAVAILABLE, message) from None
