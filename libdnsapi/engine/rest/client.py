"""Sends requests with one token: within its budget, counted, and with errors that are safe to show."""

from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from http import HTTPStatus

import aiohttp

from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import Priority
from libdnsapi.engine.answers import explain_unreadable
from libdnsapi.engine.calls import CallMetrics, log_unexpected
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.rest.budget import TokenBudget
from libdnsapi.engine.rest.tokens import TokenSource
from libdnsapi.runtime.proxies import describe_proxy, proxy_for

TOKEN_REPLACED = "TokenReplaced"  # noqa: S105 — no password
"""The outcome in metrics of a request that was repeated with a new token. It causes no alert."""
_BAD_CREDENTIALS = frozenset({Failure.ACCESS_DENIED, Failure.CREDENTIALS_UNAVAILABLE})


class _TokenRefusedError(Exception):
    """A 401 that a new token may solve."""


@dataclass(frozen=True, slots=True)
class ApiRequest:
    """One request. `action` names it in metrics, `zone` is the id of the zone that it is about."""

    action: str
    method: str
    path: str
    query: Mapping[str, str] = field(default_factory=dict)
    body: JsonObject | None = None
    zone: str = ""
    priority: Priority = Priority.USER
    headers: Mapping[str, str] = field(default_factory=dict, kw_only=True)

    @property
    def writes(self) -> bool:
        """True for every request but a GET."""
        return self.method != "GET"


@dataclass(frozen=True, slots=True)
class RestClient:
    """A client for a provider's HTTP API with one token. Neither its repr nor any message shows the token."""

    provider: str
    """The name in messages."""
    identity: str
    """The identity that labels this client's calls in metrics, as `namespace/name`."""
    session: aiohttp.ClientSession = field(repr=False)
    url: str
    token: str | TokenSource = field(repr=False)
    budget: TokenBudget
    metrics: CallMetrics
    permit: Callable[[], None]
    """Called right before each request. Raises an error if another process is the leader."""
    reserved: set[str] = field(default_factory=set, repr=False)
    """The zones whose next write was already taken from the budget."""
    is_throttled: Callable[[int, bytes], bool] = field(default=lambda _status, _body: False, kw_only=True)
    """Says whether an answer other than a 429 also asks for fewer requests."""
    wider_budgets: tuple[TokenBudget, ...] = field(default=(), kw_only=True)
    """Further budgets that each request waits for. Responses adjust only `budget`."""
    doubt: Callable[[], None] = field(default=lambda: None, kw_only=True)
    """Called if a request about a zone shows that the credentials of a `TokenSource` no longer work."""

    async def call[ResultT](self, request: ApiRequest, read: Callable[[int, bytes], ResultT]) -> ResultT:
        """Make a call, and return what `read` makes of status and body. Raises ServiceError.

        `read` raises ServiceError for a refusal. After a ValueError, the answer counts as lost. With a `TokenSource`,
        the request is repeated once with a new token after a 401, which means that nothing was applied.
        """
        with suppress(_TokenRefusedError):
            return await self._try(request, read, is_first=True)
        return await self._try(request, read, is_first=False)

    async def _try[ResultT](
        self, request: ApiRequest, read: Callable[[int, bytes], ResultT], *, is_first: bool
    ) -> ResultT:
        await self._await_turn(request)
        token = await self._token(request)
        self.permit()
        with self.metrics.counted(request.action, self.identity) as counted:
            status, content = await self._send(request, token)
            if status == HTTPStatus.UNAUTHORIZED and not isinstance(self.token, str):
                self.token.reject(token)
                if is_first:
                    counted.outcome = TOKEN_REPLACED
                    raise _TokenRefusedError
                self._doubt(request)
            try:
                return read(status, content)
            except ValueError as error:
                raise self._unexpected(request, status, error) from None

    async def _await_turn(self, request: ApiRequest) -> None:
        if request.writes and request.zone in self.reserved:
            self.reserved.remove(request.zone)
            await self.budget.await_stop()
        else:
            await self.budget.acquire(request.priority, request.zone)
        for budget in self.wider_budgets:
            await budget.acquire(request.priority, request.zone)

    async def _token(self, request: ApiRequest) -> str:
        try:
            return self.token if isinstance(self.token, str) else await self.token.token()
        except ServiceError as error:
            self.metrics.callers.note_failure(self.identity, "GetToken", error)
            if error.failure in _BAD_CREDENTIALS:
                self._doubt(request)
            raise

    def _doubt(self, request: ApiRequest) -> None:
        if request.zone:  # The calls of a credentials test have none, so one test never causes the next.
            self.doubt()

    async def _send(self, request: ApiRequest, token: str) -> tuple[int, bytes]:
        """Return status and body of the answer. If a write fails after connecting, its outcome is unknown."""
        try:
            async with self.session.request(
                request.method,
                f"{self.url}{request.path}",
                params=dict(request.query),
                json=request.body,
                headers={**request.headers, "Authorization": f"Bearer {token}"},
                allow_redirects=False,
            ) as answer:
                is_429 = answer.status == HTTPStatus.TOO_MANY_REQUESTS
                self.budget.heed(answer.headers, refused=is_429)  # Before the body, which may never arrive.
                content = await answer.read()
                if not is_429 and self.is_throttled(answer.status, content):
                    self.budget.heed(answer.headers, refused=True)
                return answer.status, content
        except aiohttp.ClientConnectorCertificateError:
            message = f"{self._unreachable}: its TLS certificate is not trusted"
            advice = "if a proxy inspects TLS, add its CA to the controller's trust store"
            raise ServiceError(Failure.UNAVAILABLE, message, advice=advice) from None
        except aiohttp.ClientConnectorError, aiohttp.ConnectionTimeoutError, aiohttp.ClientHttpProxyError:
            raise ServiceError(Failure.UNAVAILABLE, self._unreachable) from None
        except aiohttp.ClientError, TimeoutError, OSError, ValueError:
            # Their texts may hold the request with its headers.
            raise self._lost(request, "did not arrive whole") from None

    @property
    def _unreachable(self) -> str:
        return f"{self.provider} could not be reached{describe_proxy(proxy_for(self.url))}"

    def _unexpected(self, request: ApiRequest, status: int, error: ValueError) -> ServiceError:
        if status >= HTTPStatus.MULTIPLE_CHOICES:
            return self._lost(request, f"has the unexpected status {status}")
        log_unexpected(request.action, explain_unreadable(error))
        return self._lost(request, f"is unexpected: {explain_unreadable(error)}")

    def _lost(self, request: ApiRequest, problem: str) -> ServiceError:
        failure = Failure.UNKNOWN_OUTCOME if request.writes else Failure.UNAVAILABLE
        return ServiceError(failure, f"{self.provider}'s answer to {request.action} {problem}")
