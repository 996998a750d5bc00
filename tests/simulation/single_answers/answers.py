"""The wrong answers, and the place between the controllers and the API server at which one of them is given."""

import asyncio
from collections import Counter
from dataclasses import dataclass, field
from math import inf
from typing import Any, NamedTuple

from libdnsapi.runtime.errors import UnavailableError
from libdnsapi.testing.faults import WRITES, refused
from tests.simulation.world.network import Network, Request

LOST = "lost"
REFUSALS = {
    "403": (403, "Forbidden", 'forbidden: User "dnsapi" cannot use resource "this" in the namespace "that"'),
    "404": (404, "NotFound", "the server could not find the requested resource"),
    "409": (409, "Conflict", "the object has been modified"),
    "409 exists": (409, "AlreadyExists", "the object already exists"),
    "429": (429, "TooManyRequests", "too many requests"),
    "500": (500, "InternalError", "etcdserver: leader changed"),
}
STARTS = {"403 for a while": REFUSALS["403"], "404 for a while": REFUSALS["404"]}
"""An API server that is still starting gives these answers to all requests of the next seconds, too."""
START_SECONDS = 3
TIMEOUT = 30
"""Seconds for which a controller waits for the answer to a write."""
LONGEST_DELAY = 60
"""Seconds by which a wrong answer may delay the end of a story."""


class Case(NamedTuple):
    """One wrong answer. Equal requests are counted from 1, because the order of simultaneous ones can vary."""

    story: str
    request: str
    answer: str
    number: int = 1

    def __str__(self) -> str:
        return f"{self.story}: {self.answer} to number {self.number} of '{self.request}'"


def list_answers(request: str) -> list[str]:
    """Return the wrong answers to a request. Only a creation can hear that its name is in use."""
    answers = [*REFUSALS, LOST, *STARTS]
    if _find_verb(request) != "create":
        answers.remove("409 exists")
    return answers


@dataclass
class Interceptor:
    """Counts all requests, and gives the wrong answer of its case."""

    network: Network
    case: Case | None = None
    requests: Counter[str] = field(default_factory=Counter)
    has_struck: bool = False
    _starts_until: float = -inf

    async def __call__(self, request: str, deliver: Request) -> Any:  # noqa: ANN401 — the request's answer
        self.requests[request] += 1
        if self.case is None:
            return await deliver()

        answer = self.case.answer
        is_chosen = (request, self.requests[request]) == (self.case.request, self.case.number)
        now = self.network.clock.monotonic()
        if is_chosen:
            self.has_struck = True
            self.network.out_of_order(LONGEST_DELAY)
            if answer in STARTS:
                self._starts_until = now + START_SECONDS
        if now < self._starts_until:
            raise refused(*STARTS[answer])
        if not is_chosen:
            return await deliver()

        if answer != LOST:
            raise refused(*REFUSALS[answer])
        if _find_verb(request) not in WRITES:
            raise UnavailableError(0, "Disconnected", "the connection broke")
        await asyncio.gather(deliver(), asyncio.sleep(TIMEOUT), return_exceptions=True)
        raise UnavailableError(0, "Timeout", "the API server did not answer")


def _find_verb(request: str) -> str:
    return request.split()[1]
