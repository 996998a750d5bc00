"""Lets a reconcile keep its place in a budget's queue and end, instead of waiting inside a call.

The engine passes this state to the budget in a context variable, so the provider's code need not know of it.
"""

import asyncio
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field

from libdnsapi.engine.adapter import Priority
from libdnsapi.engine.budget.queue import Waiter

FIRST_READ = (Priority.VERIFY + Priority.DRIFT) / 2
"""The priority of reading a settled zone after a start. Unlike a comparison, it may use the whole rate."""


class DeferredError(Exception):
    """A read was not sent, because it is queued for the rate limit. The caller is woken when the read may be sent."""


@dataclass(slots=True, eq=False)
class Place:
    """A request's place in the rate limiter's queue. When it reaches the front, a token is reserved until `until`."""

    line: float
    waiter: Waiter
    wake: Callable[[], None] | None = None
    until: float = float("inf")


@dataclass(slots=True)
class Caller:
    """One ZoneUnit's state in the rate limiters. Without `wake`, its calls wait instead of being deferred."""

    name: str = ""
    wake: Callable[[], None] | None = None
    places: dict[tuple[object, float], Place] = field(default_factory=dict)
    """The queue positions of the caller's deferred reads, by budget and priority."""
    line: float = Priority.USER
    """The priority of the current step."""
    may_defer: bool = False
    """True until the step's first call. Deferring a later call would lose what was read."""
    is_deferred: bool = False
    """True if the step's last call was deferred. A provider may translate that into an error of its own."""
    finishes: bool = False
    """True if the step ends work that an earlier one began."""
    has_failed: bool = False
    """True after a failed read. A plan without another try would report that the failure is over."""
    must_read: bool = False
    """True if reads wait inside their calls, because the next plan needs them."""
    urgent: bool = False
    """True if a change waits for the end of the step."""
    served: float | None = None
    """The priority of the last turn that this round had."""
    task: asyncio.Task[object] | None = None
    """The asyncio task of the round. Tasks that inherit its context may serve other zones or outlive the round."""

    @contextmanager
    def round(self) -> Iterator[None]:
        """Enclose the calls of one round. Afterwards, unused reserved tokens become available to other callers."""
        kept = [place for place in self.places.values() if place.waiter.granted.done()]
        self.task = asyncio.current_task()
        self.served, token = None, _CURRENT.set(self)
        try:
            yield
        finally:
            _CURRENT.reset(token)
            for place in kept:
                place.until = float("-inf")

    @contextmanager
    def insisting(self) -> Iterator[None]:
        """Make the reads in the `with` block wait for the rate limit instead of raising DeferredError."""
        outer, self.must_read = self.must_read, True
        try:
            yield
        finally:
            self.must_read = outer

    @contextmanager
    def step(self, line: float, *, finishes: bool = False) -> Iterator[None]:
        """Enclose provider calls that belong together. If less urgent than USER, they may raise DeferredError."""
        outer = self.line
        self.line, self.finishes = max(line, outer), finishes
        self.may_defer = self.line > Priority.USER and self.wake is not None and not self.must_read
        try:
            yield
        except Exception:
            if self.is_deferred:
                raise DeferredError from None
            raise
        finally:
            self.line, self.may_defer, self.is_deferred = outer, False, False


_CURRENT: ContextVar[Caller | None] = ContextVar("caller", default=None)


def current_caller() -> Caller:
    """Return the caller of the current round. Outside of one, return a caller whose calls wait."""
    return _CURRENT.get() or Caller()
