"""Reads the answers of Cloudflare's API: results, pages and errors."""

from collections.abc import AsyncIterator, Callable
from dataclasses import replace
from functools import partial
from http import HTTPStatus
from itertools import count

import msgspec

from cloudflare_controller.refusals import ApiProblem, call_error
from libdnsapi.provider import ApiRequest, RestClient, ServiceError, UnexpectedAnswerError, decode_answer

ErrorReader = Callable[[int, tuple[ApiProblem, ...]], ServiceError]


class Paging(msgspec.Struct, frozen=True):
    """The position of a response in a list. Cloudflare may return shorter pages than requested."""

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


class ApiAnswer[ResultT](msgspec.Struct, frozen=True):
    """A successful response."""

    result: ResultT
    result_info: Paging | None = None
    success: bool = True


class _Refused(msgspec.Struct, frozen=True):
    errors: tuple[ApiProblem, ...] = ()


async def call[ResultT](
    api: RestClient, request: ApiRequest, kind: type[ResultT], read_error: ErrorReader | None = None
) -> ApiAnswer[ResultT]:
    """Call Cloudflare and decode the result as `kind`. Raises ServiceError."""
    return await api.call(request, partial(_read, kind, read_error or partial(call_error, in_zone=bool(request.zone))))


async def pages[ResultT](
    api: RestClient, request: ApiRequest, kind: type[ResultT]
) -> AsyncIterator[ApiAnswer[ResultT]]:
    """Yield the pages of a list."""
    for page in count(1):
        answer = await call(api, replace(request, query={**request.query, "page": str(page)}), kind)
        yield answer
        if answer.result_info is None or answer.result_info.is_last:
            return


def _read[ResultT](kind: type[ResultT], read_error: ErrorReader, status: int, content: bytes) -> ApiAnswer[ResultT]:
    if HTTPStatus.OK <= status < HTTPStatus.MULTIPLE_CHOICES:
        try:
            return _successful(decode_answer(content, ApiAnswer[kind]))  # type: ignore[valid-type]
        except UnexpectedAnswerError:
            if not _problems(content):
                raise
    problems = _problems(content)
    if not problems and status >= HTTPStatus.INTERNAL_SERVER_ERROR:
        raise ValueError("the response does not come from Cloudflare's API")
    raise read_error(status, problems)


def _successful[ResultT](answer: ApiAnswer[ResultT]) -> ApiAnswer[ResultT]:
    """Raise for a refusal with the status 200, which must not count as an empty list."""
    if not answer.success:
        raise UnexpectedAnswerError("the field success is false")
    return answer


def _problems(content: bytes) -> tuple[ApiProblem, ...]:
    try:
        return msgspec.json.decode(content, type=_Refused).errors
    except msgspec.MsgspecError:
        return ()
