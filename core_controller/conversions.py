"""Limits calls to conversion services: few at once, and none for a while after a service fails to answer.

Otherwise a service that is down would cost one timeout for each claim of a large zone. During the pause, claims get the
last error. The pause doubles with each failure, up to five minutes.
"""

import asyncio
from dataclasses import dataclass
from datetime import timedelta
from typing import NamedTuple

from libdnsapi.api.dns.conversion import ConversionAnswer, ConversionCall
from libdnsapi.contract.conversion import ConversionClient
from libdnsapi.runtime.backoff import doubled
from libdnsapi.runtime.clock import Clock

CALLS_AT_ONCE = 8
FIRST_PAUSE = timedelta(seconds=5)
LONGEST_PAUSE = timedelta(minutes=5)


class _Service(NamedTuple):
    """The backoff state of one service.

    Each Provider has its own, because a wrong CA bundle affects only that Provider.
    """

    host: str
    port: int
    path: str
    ca_bundle: str


@dataclass(frozen=True, slots=True)
class _Outage:
    failures: int
    until: float
    """When the backoff ends, in seconds on the monotonic clock."""
    answer: ConversionAnswer


class PatientConversions:
    """Wraps a ConversionClient and adds a concurrency limit and backoff."""

    def __init__(self, client: ConversionClient, clock: Clock) -> None:
        """Start with all services up."""
        self._client = client
        self._clock = clock
        self._slots = asyncio.Semaphore(CALLS_AT_ONCE)
        self._outages: dict[_Service, _Outage] = {}

    async def post(self, call: ConversionCall) -> ConversionAnswer:
        """Call a conversion service, or return its last error at once while it is in backoff.

        Cached responses stay valid during an outage.
        """
        known = self._client.known(call)
        if known is not None:
            return known
        service = _Service(call.host, call.port, call.path, call.ca_bundle)
        async with self._slots:
            outage = self._outages.get(service)
            if outage is not None and self._clock.monotonic() < outage.until:
                return outage.answer
            answer = await self._client.post(call)
        if answer.is_outage:
            self._note(service, answer)
        else:
            self._outages.pop(service, None)
        return answer

    def known(self, call: ConversionCall) -> ConversionAnswer | None:
        """Return the cached response to an equal call, or None."""
        return self._client.known(call)

    def forget(self, call: ConversionCall) -> None:
        """Remove the cached response to a call."""
        self._client.forget(call)

    def _note(self, service: _Service, answer: ConversionAnswer) -> None:
        """Extend a conversion service's backoff. Calls that failed at the same time count as one failure."""
        old, now = self._outages.get(service), self._clock.monotonic()
        if old is not None and now < old.until:
            return
        failures = old.failures + 1 if old is not None else 1
        pause = doubled(FIRST_PAUSE, failures, LONGEST_PAUSE)
        self._outages[service] = _Outage(failures, now + pause.total_seconds(), answer)
