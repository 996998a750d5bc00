"""The four calls of ExternalDNS's webhook protocol. No text of the provider gets into an error."""

import asyncio
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from http import HTTPStatus

import msgspec

from bridge_controller.entries import Entries, Entry, has_final_dots, read_entries
from bridge_controller.filters import DomainFilter, read_filter
from bridge_controller.transport import SEE_LOG, Transport
from libdnsapi.provider import CallMetrics, Clock, Failure, Reason, ServiceError, explain_unreadable, log_unexpected

Changes = Mapping[str, Sequence[Entry]]
"""The lists `create`, `updateOld`, `updateNew` and `delete`."""


@dataclass(frozen=True, slots=True)
class _Call:
    action: str
    method: str
    path: str
    failure: Failure
    """The failure for an HTTP error. After BATCH_REFUSED, the engine reads the result and halves the unapplied rest."""


_NEGOTIATE = _Call("Negotiate", "GET", "/", Failure.UNAVAILABLE)
_LIST = _Call("ListRecords", "GET", "/records", Failure.UNAVAILABLE)
_ADJUST = _Call("AdjustEndpoints", "POST", "/adjustendpoints", Failure.BATCH_REFUSED)
_APPLY = _Call("ApplyChanges", "POST", "/records", Failure.BATCH_REFUSED)
_REFUSING = frozenset({400, 409, 422, 500})
"""The statuses that can be about one record. ExternalDNS's server answers every failure with 500."""
_WRONG_SERVER = "check that the port is that of the webhook protocol, not that of the provider's health checks"


@dataclass(frozen=True, slots=True)
class Listing:
    """All records of the provider, and when they were read."""

    entries: Entries
    read_at: datetime


class Webhook:
    """A webhook provider's client. Like ExternalDNS, it makes one call at a time, as many providers require.

    `caller` is always the identity's name for the metrics.
    """

    def __init__(self, transport: Transport, clock: Clock, metrics: CallMetrics, permit: Callable[[], None]) -> None:
        """Set up the client without calling the provider. `permit` raises if another process is the leader."""
        self._transport, self.clock, self._metrics, self._permit = transport, clock, metrics, permit
        self._turn = asyncio.Lock()
        self._begun = 0
        self._outcome: tuple[int, Listing | ServiceError] | None = None
        self.latest: Listing | None = None
        """The last list, unless it failed."""
        self.splits_bare_text = False
        """True once the provider has stored a TXT value without quotes in pieces."""
        self.keeps_dots = False
        """True once a list had names with a final dot. It stays, because a later list may be cut short."""

    async def domain_filter(self, caller: str) -> DomainFilter:
        """Return the names that the provider accepts."""
        async with self._turn:
            return await self._call(_NEGOTIATE, caller, None, read_filter)

    async def records(self, caller: str) -> Listing:
        """Return all records. Callers share a request only if it began after they asked."""
        asked = self._begun
        async with self._turn:
            if self._outcome is None or self._outcome[0] <= asked:
                self._begun += 1
                self._outcome = (self._begun, await self._list(caller))
            if isinstance(outcome := self._outcome[1], ServiceError):
                raise replace(outcome)
            return outcome

    async def _list(self, caller: str) -> Listing | ServiceError:
        try:
            self.latest = Listing(await self._call(_LIST, caller, None, read_entries), self.clock.now())
        except ServiceError as error:
            self.latest = None
            return error
        self.keeps_dots = self.keeps_dots or has_final_dots(self.latest.entries)
        return self.latest

    async def adjusted(self, caller: str, entries: Sequence[Entry]) -> Entries:
        """Return these entries as the provider would adjust them, without changing any record."""
        async with self._turn:
            return await self._call(_ADJUST, caller, entries, read_entries)

    async def apply(self, caller: str, changes: Changes) -> None:
        """Send changes. After an error, any part of them may have been applied."""
        async with self._turn:
            await self._call(_APPLY, caller, changes, bytes)

    async def _call[ResultT](self, call: _Call, caller: str, body: object, read: Callable[[bytes], ResultT]) -> ResultT:
        self._permit()
        with self._metrics.counted(call.action, caller):
            content = await self._send(call, None if body is None else msgspec.json.encode(body))
            try:
                return read(content)
            except (ValueError, RecursionError, msgspec.MsgspecError) as error:
                log_unexpected(call.action, explain_unreadable(error))
                message = f"the answer to {call.method} {call.path} does not follow ExternalDNS's webhook protocol"
                message += f": {explain_unreadable(error)}"
                raise ServiceError(Failure.UNAVAILABLE, message, advice=_WRONG_SERVER, wrote_nothing=True) from None

    async def _send(self, call: _Call, body: bytes | None) -> bytes:
        harmless = call is not _APPLY
        try:
            status, content = await self._transport.send(call.method, call.path, body)
        except ServiceError as error:
            raise (replace(error, failure=Failure.UNAVAILABLE, wrote_nothing=True) if harmless else error) from None
        if status in (HTTPStatus.OK, HTTPStatus.NO_CONTENT):
            return content
        message = f"the webhook provider answered {call.method} {call.path} with status {status}"
        advice = _WRONG_SERVER if status == HTTPStatus.NOT_FOUND else SEE_LOG
        reason = None if status in _REFUSING else Reason.PROVIDER_UNAVAILABLE
        raise ServiceError(call.failure, message, str(status), advice=advice, reason=reason, wrote_nothing=harmless)
