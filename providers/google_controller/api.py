"""Reads the answers of the Cloud DNS API: results, pages and errors."""

from collections.abc import AsyncIterator
from dataclasses import replace
from functools import partial
from http import HTTPStatus

import msgspec

from google_controller.dnssec import ApiKey
from google_controller.problems import problems_of
from google_controller.records import ApiRecordSet, Change
from google_controller.refusals import call_error, is_throttled
from google_controller.zones import ApiZone
from libdnsapi.provider import ApiRequest, RestClient, decode_answer


class ApiChange(msgspec.Struct, frozen=True):
    """A change without its record sets, or an operation."""

    id: str
    status: str = ""


class Listed(msgspec.Struct, frozen=True, rename="camel"):
    """One page of managed zones, record sets, changes or keys. Cloud DNS may leave out an empty list."""

    managed_zones: tuple[ApiZone, ...] = ()
    rrsets: tuple[ApiRecordSet, ...] = ()
    changes: tuple[ApiChange, ...] = ()
    dns_keys: tuple[ApiKey, ...] = ()
    next_page_token: str = ""
    error: None = None
    """Makes parsing fail for an error with the status 200, which must not count as an empty list."""


async def call[ResultT](
    api: RestClient, request: ApiRequest, kind: type[ResultT], change: Change | None = None
) -> ResultT:
    """Call Cloud DNS and decode the result as `kind`. `change` is the batch being sent. Raises ServiceError."""
    return await api.call(request, partial(_read, request, kind, change))


async def pages(api: RestClient, request: ApiRequest) -> AsyncIterator[Listed]:
    """Yield the pages of a list."""
    page = await call(api, request, Listed)
    yield page
    while token := page.next_page_token:
        page = await call(api, replace(request, query={**request.query, "pageToken": token}), Listed)
        yield page


def _read[ResultT](
    request: ApiRequest, kind: type[ResultT], change: Change | None, status: int, content: bytes
) -> ResultT:
    """Decode a response of Cloud DNS. Raises ValueError if it does not say whether the call was carried out."""
    if HTTPStatus.OK <= status < HTTPStatus.MULTIPLE_CHOICES:
        return decode_answer(content or b"null", kind)
    problems = problems_of(content, with_details=status in {HTTPStatus.UNAUTHORIZED, HTTPStatus.FORBIDDEN})
    is_unclear = status >= HTTPStatus.INTERNAL_SERVER_ERROR or status == HTTPStatus.REQUEST_TIMEOUT
    if is_unclear or not (problems or is_throttled(status, ())):  # a proxy's 404 says nothing about a zone
        raise ValueError("no decision of Cloud DNS")
    project = request.path.removeprefix("/projects/").partition("/")[0]
    raise call_error(request.action, status, problems, change, project)
