"""The way of every request to the API server and the provider. It takes time, and accidents wait on it."""

import asyncio
from collections import Counter
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from math import inf
from typing import Any, Literal

from libdnsapi.engine.errors import Failure, ServiceError
from tests.simulation.world.admission import Admission
from tests.simulation.world.budget import ReadBudget
from tests.simulation.world.clock import VirtualClock

Route = Literal["core", "engine", "sources", "history", "read", "write"]
"""Writes of each process to the API server, those of histories apart; reads and writes at the provider."""
Request = Callable[[], Awaitable[Any]]
"""Delivers a request and returns the answer."""
Intercept = Callable[[str, Request], Awaitable[Any]]
"""Gets the description of a request, such as `core: get zones`. It delivers the request, or answers by itself."""
ONE_WAY = {"core": 0.01, "engine": 0.01, "sources": 0.01, "history": 0.01, "read": 0.05, "write": 0.05}


@dataclass
class Accident:
    """Happens once, before or after a request, when `skip` others have passed."""

    route: Route
    skip: int
    after: bool
    happen: Callable[[Request], Awaitable[None]]


class Network:
    """Delivers requests, and remembers when something was out of order."""

    def __init__(self, clock: VirtualClock, counts: Counter[str]) -> None:
        self.clock = clock
        self.accidents: list[Accident] = []
        self.counts = counts
        self.budget = ReadBudget(clock, counts)
        self.admission = Admission(clock)
        self.crashes: dict[Route, list[float]] = {"core": [], "engine": [], "sources": []}
        self.stalls: dict[str, list[tuple[float, float]]] = {"core": [], "engine": [], "sources": []}
        """For each process: from when to when one of its watches delivered nothing."""
        self.failed_pages: list[float] = []
        """When a write of the history failed."""
        self.denied_until: dict[Route, float] = {}
        self.late_until = -inf
        """When the last request without a sender arrives."""
        self.intercept: Intercept | None = None
        """Gets every request to the API server, also the reads and the start of each watch."""
        self._outages: list[tuple[float, float]] = []

    def out_of_order(self, seconds: float = 0) -> None:
        """Note that a part of the system does not work for a while."""
        now = self.clock.monotonic()
        self._outages.append((now, now + seconds))

    def worked(self, since: float, until: float) -> bool:
        """Return True if everything worked for all of this time."""
        return not any(start <= until and since <= end for start, end in self._outages)

    @property
    def works_again_at(self) -> float:
        return max([self.admission.back_at, *(end for _, end in self._outages)])

    async def send(self, route: Route, request: Request) -> Any:  # noqa: ANN401 — the request's answer
        await asyncio.sleep(ONE_WAY[route])
        if self.clock.monotonic() < self.denied_until.get(route, -inf):
            raise ServiceError(Failure.ACCESS_DENIED, "The credentials are wrong.")
        await self._meet(route, request, after=False)
        try:
            return await request()
        finally:
            await self._meet(route, request, after=True)
            await asyncio.sleep(ONE_WAY[route])

    def deliver_late(self, request: Request, seconds: float) -> None:
        """Deliver a request whose sender no longer listens."""

        async def deliver() -> None:
            await asyncio.sleep(seconds)
            await asyncio.gather(request(), return_exceptions=True)

        self.out_of_order(seconds)
        self.late_until = max(self.late_until, self.clock.monotonic() + seconds)
        self.clock.loop.create_task(deliver())

    async def _meet(self, route: Route, request: Request, *, after: bool) -> None:
        waiting = [each for each in self.accidents if (each.route, each.after) == (route, after)]
        for accident in waiting:
            accident.skip -= 1
        for accident in waiting:
            if accident.skip < 0:
                self.accidents.remove(accident)
                self.counts["accidents"] += route != "history"  # that one only accompanies one of the engine
                await accident.happen(request)
