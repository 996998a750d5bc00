"""Many zones of one account in virtual time: the real workers, reconciler and budgets before a provider in memory."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from dataclasses import replace
from datetime import timedelta
from typing import Any, NamedTuple
from unittest.mock import Mock

from prometheus_client import CollectorRegistry

from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.engine.adapter import Priority
from libdnsapi.engine.budget.account import Budgets
from libdnsapi.engine.budget.bucket import RateLimit
from libdnsapi.engine.budget.metrics import AccountMetrics
from libdnsapi.engine.rest.budget import WINDOW, TokenBudget
from libdnsapi.engine.rest.client import ApiRequest, RestClient
from libdnsapi.engine.rest.service import RestService
from libdnsapi.engine.zone.model.ledger import unit_state
from libdnsapi.engine.zone.reconciler import Dependencies, ZoneUnitReconciler
from libdnsapi.runtime.controller import Controller
from libdnsapi.runtime.workqueue import WorkQueue
from libdnsapi.testing.items import unit_document
from libdnsapi.testing.world import PlainParameters
from route53_controller.settings import Route53Settings
from tests.libdnsapi.engine.zone.world import World

LATENCY = timedelta(milliseconds=60)
CHANGE = "change_record_sets"


class Call(NamedTuple):
    at: float
    action: str
    zone: str


class Account(World):
    """Zones by number. Calls are free until `limit`."""

    def __init__(self, zones: int) -> None:
        super().__init__()
        self.keys = [ObjectKey("dns", f"z{number}") for number in range(zones)]
        self.calls: list[Call] = []
        for key in self.keys:
            self.kubernetes.seed(ZONES, {"metadata": {"namespace": key.namespace, "name": key.name}, "spec": {}})
            self.kubernetes.seed(ZONE_UNITS, unit_document(self.provider_name, None, key, domain=f"{key.name}.test"))
        super().sync()

    def sync(self) -> None:
        """Skip the comparison of all caches once there are many zones."""
        if not hasattr(self, "keys"):
            super().sync()

    @asynccontextmanager
    async def running(self) -> AsyncIterator[None]:
        """Run a new controller."""
        self.queue = WorkQueue[ObjectKey]("zones", self.clock)
        parts = self.dialect, self.names, self.identities, self.kubernetes, self.stores, self.services
        means = Dependencies(*parts, PlainParameters(self.dialect), self, self.clock, lambda: 0.0)
        self.reconciler = ZoneUnitReconciler(replace(means, enqueue=self.queue.add), self.settings)
        task = asyncio.create_task(Controller("zones", self.reconciler, self.queue, self.clock, workers=8).run())
        for key in self.keys:
            self.queue.add(key)
        try:
            yield
        finally:
            task.cancel()
            await asyncio.wait([task])

    async def after(self, seconds: float) -> None:
        await self.clock.advance(timedelta(seconds=seconds))

    async def want(self, zone: int, *items: JsonObject) -> None:
        key = self.keys[zone]
        await self.set_items(*items, key=key)
        self.stores.units.observe(await self.kubernetes.get(ZONE_UNITS, key))
        self.queue.add(key)
        self.reconciler.hurry(key)

    def limit(self, *, rest: bool = False) -> None:
        """Put Route 53's default budgets before each call, or a REST token's with the same rate."""
        metrics = AccountMetrics(CollectorRegistry(), "test")
        budgets = Budgets(Route53Settings().account_limits, self.clock, metrics, "account")
        token = TokenBudget(
            "Test", RateLimit(5, 10), self.clock, metrics.requests.of("token"), rest=WINDOW, scope="of this user"
        )
        client = RestClient("Test", "", Mock(), "", "", token, Mock(), Mock())

        def limited(action: str, send: Callable[..., Awaitable[object]]) -> object:
            async def call(*args: Any, **options: Any) -> object:  # noqa: ANN401 — any call of the fake
                zone, priority = options.get("zone_id", args[0]), options.get("priority", Priority.USER)
                changes = len(args[1]) if action == CHANGE else 0
                if rest:
                    method = "POST" if changes else "GET"
                    await client._await_turn(ApiRequest(action, method, "", zone=zone, priority=priority))
                elif not changes or not budgets.redeem(zone, changes):
                    await budgets.acquire(priority, zone, changes)
                self.calls.append(Call(self.clock.monotonic(), action, self.route53.zones[zone].zone.name))
                await self.clock.sleep(LATENCY)
                return await send(*args, **options)

            return call

        for name in (CHANGE, "get_change", "get_hosted_zone", "list_record_sets", "list_tags"):
            setattr(self.route53, name, limited(name, getattr(self.route53, name)))
        for name in ("allowance", "reserve", "give_back", "hurry"):
            setattr(self.route53, name, getattr(RestService(client, "") if rest else budgets, name))  # type: ignore[abstract]

    def changes(self) -> list[Call]:
        return [call for call in self.calls if call.action == CHANGE]

    def serving(self, address: str) -> int:
        """Return the number of record sets with this address."""
        return sum(each.values == (address,) for zone in self.route53.zones.values() for each in zone.records.values())

    def has_pending(self, zone: int) -> bool:
        unit = self.stores.units.get(self.keys[zone])
        assert unit is not None
        return bool(unit_state(unit).pending_record_set_changes)
