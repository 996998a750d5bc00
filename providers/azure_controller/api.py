"""Calls to Azure Resource Manager for the zones of one resource group: paths, budgets, answers and pages."""

from collections.abc import AsyncIterator, Callable
from dataclasses import dataclass, replace
from functools import partial
from http import HTTPStatus
from urllib.parse import parse_qsl, quote, urlsplit

import msgspec

from azure_controller.budgets import Budgets, Operation
from azure_controller.refusals import Problem, call_error, problem
from libdnsapi.api.providers.azure.resources import ZoneScope
from libdnsapi.provider import (
    ApiRequest,
    Failure,
    Priority,
    RecordKey,
    RestClient,
    ServiceError,
    TokenBudget,
    decode_answer,
    relative_name,
)

PUBLIC_VERSION, PRIVATE_VERSION = "2018-05-01", "2024-06-01"
SIGNING_VERSION = "2023-07-01-preview"
"""The first version in which a zone shows its `signingKeys`."""


class ApiPage[ResultT](msgspec.Struct, frozen=True, rename="camel"):
    """One page of a list."""

    value: tuple[ResultT, ...]
    next_link: str | None = None


def domain_of(zone_id: str) -> str:
    """Return the domain in a zone's id."""
    return zone_id.rpartition("@")[0]


@dataclass(frozen=True, slots=True)
class AzureApi:
    """The API as one identity sees it. The path of a request begins below the list of its zones."""

    client: RestClient
    scope: ZoneScope
    budgets: Budgets

    def path(self, zone_id: str, key: RecordKey | None = None) -> str:
        """Return the path of a zone, or of a record set in it."""
        domain = domain_of(zone_id)
        name = "" if key is None else relative_name(key.name, domain)
        parts = (domain,) if key is None else (domain, key.type, name)
        return "".join(f"/{quote(part, safe='@*')}" for part in parts)

    def budget(self, zone_id: str, operation: Operation) -> TokenBudget:
        """Return a zone's rate limit budget for one kind of Azure call."""
        return self.budgets.of(zone_id, operation, private=self.scope.private)

    async def get[ResultT](
        self, request: ApiRequest, kind: type[ResultT], operation: Operation = Operation.READ
    ) -> ResultT:
        """Call Azure and decode the response as `kind`. Raises ServiceError."""
        return await self._call(request, operation, partial(_decoded, request, kind))

    async def find[ResultT](self, request: ApiRequest, kind: type[ResultT], *absent: str) -> ResultT | None:
        """Read one object. Return None for a 404 with one of these codes, which metrics do not count as a failure."""

        def read(status: int, content: bytes) -> ResultT | None:
            is_absent = status == HTTPStatus.NOT_FOUND and problem(status, content).code in absent
            return None if is_absent else _decoded(request, kind, status, content)

        return await self._call(request, Operation.READ, read)

    async def write(self, request: ApiRequest, refuse: Callable[[Problem], ServiceError]) -> int:
        """Make a change, and return the status of the answer. Raises ServiceError; `refuse` explains a refusal."""

        def read(status: int, content: bytes) -> int:
            if status >= HTTPStatus.MULTIPLE_CHOICES:
                raise refuse(problem(status, content))
            return status

        return await self._call(request, Operation.WRITE, read)

    async def pages[ResultT](self, request: ApiRequest, kind: type[ResultT]) -> AsyncIterator[ApiPage[ResultT]]:
        """Yield the pages of a list. Only the query of a link is used, so the token never goes to another host."""
        seen: set[str] = set()
        while True:
            page = await self.get(request, ApiPage[kind], Operation.LIST)  # type: ignore[valid-type]
            yield page
            if not page.next_link:
                return
            if page.next_link in seen:
                raise ServiceError(Failure.UNAVAILABLE, "Azure's list does not end")
            seen.add(page.next_link)
            # A list that has begun is finished quickly, because edits of the zone wait for it.
            request = replace(request, query=dict(parse_qsl(urlsplit(page.next_link).query)), priority=Priority.USER)

    async def _call[ResultT](
        self, request: ApiRequest, operation: Operation, read: Callable[[int, bytes], ResultT]
    ) -> ResultT:
        def answered(status: int, content: bytes) -> ResultT:
            self.budgets.heed(refused=status == HTTPStatus.TOO_MANY_REQUESTS)
            return read(status, content)

        version = PRIVATE_VERSION if self.scope.private else PUBLIC_VERSION
        version = SIGNING_VERSION if request.action == "GetSigning" else version
        request = replace(request, path=self.scope.path + request.path, query={**request.query, "api-version": version})
        budget = self.budget(request.zone or self.scope.account, operation)
        client = replace(self.client, budget=budget, wider_budgets=(self.budgets.subscription,))
        return await client.call(request, answered)


def _decoded[ResultT](request: ApiRequest, kind: type[ResultT], status: int, content: bytes) -> ResultT:
    if status >= HTTPStatus.MULTIPLE_CHOICES:
        raise call_error(problem(status, content), writes=request.writes)
    return decode_answer(content, kind)
