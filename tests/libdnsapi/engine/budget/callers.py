"""Callers of one budget, and zones with records that spend it."""

import asyncio
from datetime import timedelta

from prometheus_client import CollectorRegistry

from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import Priority
from libdnsapi.engine.budget.bucket import RateLimit
from libdnsapi.engine.budget.metrics import BudgetMetrics
from libdnsapi.engine.budget.requests import RequestBudget
from libdnsapi.testing.clock import FakeClock, settle
from tests.libdnsapi.engine.budget.account import Account
from tests.libdnsapi.engine.zone.world import a

NEW = "198.51.100.1"


def records(count: int, edited: int = 0) -> list[JsonObject]:
    return [a(f"r{n}", NEW, generation=2) if n < edited else a(f"r{n}") for n in range(count)]


async def publish(account: Account, count: int, *, rest: bool = False) -> float:
    """Give each zone its records, turn the budget on, and return the time."""
    for zone in range(len(account.keys)):
        await account.want(zone, *records(count))
    for _ in range(100):
        await account.after(0.5)
    assert not any(map(account.has_pending, range(len(account.keys))))
    account.limit(rest=rest)
    return account.clock.monotonic()


class Clients:
    """Callers of one budget; `served` has the names of those that were let through, in order."""

    def __init__(self, rate: float = 5, burst: float = 10) -> None:
        self.clock = FakeClock()
        self.metrics = BudgetMetrics(CollectorRegistry(), "test")
        self.budget = RequestBudget(RateLimit(rate, burst), self.clock, self.metrics.of("platform/main"))
        self.served: list[str] = []
        self.tasks: list[asyncio.Task[None]] = []

    async def ask(self, name: str, count: int = 1, *, zone: str = "Z1", priority: Priority = Priority.USER) -> None:
        for _ in range(count):
            self.tasks.append(asyncio.create_task(self._ask(name, zone, priority)))
        await settle()

    async def _ask(self, name: str, zone: str, priority: Priority) -> None:
        await self.budget.acquire(priority, zone)
        self.served.append(name)

    async def after(self, seconds: float) -> list[str]:
        """Return who was served in the next seconds."""
        before = len(self.served)
        await self.clock.advance(timedelta(seconds=seconds))
        return self.served[before:]
