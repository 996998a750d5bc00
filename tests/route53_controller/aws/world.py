"""One AWS account with the documented buckets on a fake clock, and the client in front of it."""

import asyncio
from collections import defaultdict
from collections.abc import AsyncIterator, Collection, Coroutine
from contextlib import asynccontextmanager
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from libdnsapi.engine.adapter import Priority, RecordKey, RecordSet
from libdnsapi.engine.budget.account import Budgets
from libdnsapi.engine.budget.bucket import Bucket, RateLimit
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.testing.clock import FakeClock
from route53_controller.aws.api import ChangeAction, RecordSetChange
from route53_controller.aws.client import AccountAccess, AwsClient
from route53_controller.aws.metrics import AwsMetrics, Meter
from route53_controller.settings import Route53Settings

LATENCY = timedelta(milliseconds=60)
STORING = timedelta(milliseconds=100)
"""What a unit does between its reservation and its call."""
POLL = timedelta(seconds=12)


@dataclass
class Amazon:
    """The account as Route 53 counts it; also the connection that leads there."""

    clock: FakeClock
    refused: int = 0
    answered: int = 0
    caller: str = "role/dnsapi"

    def __post_init__(self) -> None:
        self.requests = Bucket(RateLimit(10, 50), 0)
        self.changes = Bucket(RateLimit(100, 1500), 0)
        self.route53 = self

    @asynccontextmanager
    async def use(self, operation: str, own_names: Collection[str] = ()) -> AsyncIterator[Amazon]:
        yield self

    async def account(self, *, fresh: bool = False) -> str:
        return "1"

    async def change_resource_record_sets(self, **request: dict[str, list[object]]) -> dict[str, Any]:
        return await self.answer(len(request["ChangeBatch"]["Changes"]))

    async def get_change(self, **_: str) -> dict[str, Any]:
        return await self.answer(0)

    async def answer(self, changes: int) -> dict[str, Any]:
        for bucket in (self.requests, self.changes):
            bucket.fill(self.clock.monotonic())
        good = self.requests.tokens >= 1 and self.changes.tokens >= changes
        self.requests.tokens -= good
        self.changes.tokens -= changes * good
        self.answered += good
        self.refused += not good
        await self.clock.sleep(LATENCY)
        if not good:
            raise ServiceError(Failure.THROTTLED, "AWS limits the request rate", "Throttling")
        return {"ChangeInfo": {"Id": "/change/C1", "Status": "PENDING"}}


def records(count: int) -> list[RecordSetChange]:
    """Return changes that create so many record sets."""
    found = (RecordSet(RecordKey(f"r{n}.example.com", "A"), 300, ("192.0.2.1",)) for n in range(count))
    return [RecordSetChange(ChangeAction.CREATE, record) for record in found]


class World:
    """Hosted zones that send what waits there as their units do, in one account."""

    def __init__(self) -> None:
        self.clock = FakeClock()
        self.amazon = Amazon(self.clock)
        metrics = AwsMetrics()
        self.budgets = Budgets(Route53Settings().account_limits, self.clock, metrics.budgets, "platform/main")
        account = AccountAccess("1", self.budgets, Meter(metrics, "platform/main"))
        self.client = AwsClient(self.amazon, account, self.clock, lambda: 0.5)  # type: ignore[arg-type]
        self.batches: defaultdict[str, list[int]] = defaultdict(list)
        self.tasks: set[asyncio.Task[None]] = set()

    def start(self, zone: str, waiting: int) -> None:
        """Have a hosted zone send so many changes."""
        self._run(self.send(zone, waiting))

    def _run(self, work: Coroutine[Any, Any, None]) -> None:
        task = asyncio.create_task(work)
        self.tasks.add(task)
        task.add_done_callback(self.tasks.discard)

    async def send(self, zone: str, waiting: int) -> None:
        """Send changes batch by batch, as the budgets allow, and ask for each batch how far it is."""
        while waiting:
            allowed = self.client.allowance(zone, waiting)
            if allowed.changes == 0 or not self.client.reserve(zone, allowed.changes):
                await self.clock.sleep(allowed.wait)
                continue
            await self.clock.sleep(STORING)
            await self.client.change_record_sets(zone, records(allowed.changes))
            self.batches[zone].append(allowed.changes)
            waiting -= allowed.changes
            self._run(self._follow(zone))

    async def _follow(self, zone: str) -> None:
        for _ in range(4):
            await self.clock.sleep(POLL)
            await self.client.get_change("C1", zone_id=zone, priority=Priority.VERIFY)

    async def edit(self, zone: str) -> float:
        """Read a name and change it, as one person's edit does; return the seconds that it took."""
        started = self.clock.monotonic()
        await self.client.get_change("C1", zone_id=zone)
        await self.send(zone, 2)
        return self.clock.monotonic() - started

    def sent(self, zone: str) -> int:
        """Return how many changes of a hosted zone were sent."""
        return sum(self.batches[zone])

    async def after(self, seconds: float) -> None:
        """Let time pass."""
        await self.clock.advance(timedelta(seconds=seconds))


def answer(code: str, message: str = "", status: int = 400, **more: object) -> dict[str, object]:
    return {"Error": {"Code": code, "Message": message}, "ResponseMetadata": {"HTTPStatusCode": status}, **more}
