"""The door to Cloudflare's HTTP API: requests as one token sends them, answers read into values, errors translated."""

from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from http import HTTPStatus
from typing import Generic, TypeVar

import aiohttp
import msgspec

from cloudflare_controller.budget import TokenBudget
from cloudflare_controller.metrics import CloudflareMetrics
from cloudflare_controller.refusals import ApiProblem, call_error
from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import Priority
from libdnsapi.engine.errors import Failure, ServiceError

ResultT = TypeVar("ResultT")
ErrorReader = Callable[[int, tuple[ApiProblem, ...]], ServiceError]


class Paging(msgspec.Struct, frozen=True):
    """Where in a list an answer stands; Cloudflare may give shorter pages than it was asked for."""

    page: int = 1
    per_page: int = 0
    count: int = 0
    total_count: int = 0
    total_pages: int | None = None

    @property
    def is_last(self) -> bool:
        """Whether no page follows."""
        if self.total_pages is not None:
            return self.page >= self.total_pages
        return self.count == 0 or self.page * self.per_page >= self.total_count


class ApiAnswer(msgspec.Struct, Generic[ResultT], frozen=True):
    """A good answer."""

    result: ResultT
    result_info: Paging | None = None


class _Refused(msgspec.Struct, frozen=True):
    errors: tuple[ApiProblem, ...] = ()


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
    reserved: bool = False
    """True if it was already taken from the budget."""

    @property
    def writes(self) -> bool:
        """Whether it changes something."""
        return self.method != "GET"


@dataclass(frozen=True, slots=True)
class Api:
    """Cloudflare as one token sees it. Neither its repr nor any message shows the token."""

    identity: str
    """Whose calls they are in metrics: `namespace/name`."""
    session: aiohttp.ClientSession = field(repr=False)
    url: str
    token: str = field(repr=False)
    budget: TokenBudget
    metrics: CloudflareMetrics
    permit: Callable[[], None]
    """Raises where another process leads; asked right before each request."""

    async def call(
        self, request: ApiRequest, kind: type[ResultT], read_error: ErrorReader | None = None
    ) -> ApiAnswer[ResultT]:
        """Make a call within the budget; raises ServiceError and nothing else."""
        await (self.budget.await_stop() if request.reserved else self.budget.acquire(request.priority, request.zone))
        self.permit()
        with self.metrics.calls.counted(request.action, self.identity):
            status, content = await self._send(request)
            return _read(status, content, request, kind, read_error)

    async def _send(self, request: ApiRequest) -> tuple[int, bytes]:
        """Return status and body of the answer; what is not known to have failed before it was sent is in doubt."""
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
            raise ServiceError(Failure.UNAVAILABLE, "Cloudflare could not be reached") from None
        except (aiohttp.ClientError, TimeoutError, OSError, ValueError):
            # Their texts may hold the request with its headers.
            raise _lost(request) from None


def _lost(request: ApiRequest) -> ServiceError:
    if request.writes:
        return ServiceError(Failure.UNKNOWN_OUTCOME, "Cloudflare's answer to a change did not arrive whole")
    return ServiceError(Failure.UNAVAILABLE, "Cloudflare's answer did not arrive whole")


def _read(
    status: int, content: bytes, request: ApiRequest, kind: type[ResultT], read_error: ErrorReader | None
) -> ApiAnswer[ResultT]:
    if HTTPStatus.OK <= status < HTTPStatus.MULTIPLE_CHOICES:
        # An answer that does not fit has `success: false`, or comes from a proxy in between.
        with suppress(msgspec.MsgspecError):
            return msgspec.json.decode(content, type=ApiAnswer[kind])  # type: ignore[valid-type]
    problems = _problems(content)
    if not problems and (status < HTTPStatus.MULTIPLE_CHOICES or status >= HTTPStatus.INTERNAL_SERVER_ERROR):
        raise _lost(request)
    if read_error is not None:
        raise read_error(status, problems)
    raise call_error(status, problems, in_zone=bool(request.zone))


def _problems(content: bytes) -> tuple[ApiProblem, ...]:
    try:
        return msgspec.json.decode(content, type=_Refused).errors
    except msgspec.MsgspecError:
        return ()
