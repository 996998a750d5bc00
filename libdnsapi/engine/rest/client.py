"""Sends requests with one token: within its budget, counted, and with errors that are safe to show."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from http import HTTPStatus
from typing import TypeVar

import aiohttp

from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import Priority
from libdnsapi.engine.calls import CallMetrics
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.rest.budget import TokenBudget

ResultT = TypeVar("ResultT")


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

    @property
    def writes(self) -> bool:
        """Whether it changes something."""
        return self.method != "GET"


@dataclass(frozen=True, slots=True)
class RestClient:
    """An API as one token sees it. Neither its repr nor any message shows the token."""

    provider: str
    """The name in messages."""
    identity: str
    """Whose calls they are in metrics: `namespace/name`."""
    session: aiohttp.ClientSession = field(repr=False)
    url: str
    token: str = field(repr=False)
    budget: TokenBudget
    metrics: CallMetrics
    permit: Callable[[], None]
    """Raises where another process leads; asked right before each request."""
    reserved: set[str] = field(default_factory=set, repr=False)
    """The zones whose next write was already taken from the budget."""

    async def call(self, request: ApiRequest, read: Callable[[int, bytes], ResultT]) -> ResultT:
        """Make a call, and return what `read` makes of status and body. Raises ServiceError.

        `read` raises ServiceError for a refusal. After a ValueError, the answer counts as lost.
        """
        if request.writes and request.zone in self.reserved:
            self.reserved.remove(request.zone)
            await self.budget.await_stop()
        else:
            await self.budget.acquire(request.priority, request.zone)
        self.permit()
        with self.metrics.counted(request.action, self.identity):
            status, content = await self._send(request)
            try:
                return read(status, content)
            except ValueError:
                raise self._lost(request) from None

    async def _send(self, request: ApiRequest) -> tuple[int, bytes]:
        """Return status and body of the answer. If a write fails after connecting, its outcome is unknown."""
        try:
            async with self.session.request(
                request.method,
                f"{self.url}{request.path}",
                params=dict(request.query),
                json=request.body,
                headers={"Authorization": f"Bearer {self.token}"},
                allow_redirects=False,
            ) as answer:
                self.budget.heed(answer.headers, refused=answer.status == HTTPStatus.TOO_MANY_REQUESTS)
                return answer.status, await answer.read()
        except (aiohttp.ClientConnectorError, aiohttp.ConnectionTimeoutError):
            raise ServiceError(Failure.UNAVAILABLE, f"{self.provider} could not be reached") from None
        except (aiohttp.ClientError, TimeoutError, OSError, ValueError):
            # Their texts may hold the request with its headers.
            raise self._lost(request) from None

    def _lost(self, request: ApiRequest) -> ServiceError:
        if request.writes:
            return ServiceError(Failure.UNKNOWN_OUTCOME, f"{self.provider}'s answer to a change did not arrive whole")
        return ServiceError(Failure.UNAVAILABLE, f"{self.provider}'s answer did not arrive whole")
