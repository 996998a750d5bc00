"""Items, record sets and an emulated Cloudflare for the tests beside."""

import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from http import HTTPStatus

import aiohttp
from prometheus_client import CollectorRegistry

from cloudflare_controller.dialect import CloudflareDialect
from cloudflare_controller.service import CloudflareService
from e2e.emulators.cloudflare.api import Request, answer
from e2e.emulators.cloudflare.app import serving
from e2e.emulators.cloudflare.records import Record
from e2e.emulators.cloudflare.world import PLANS, World, Zone
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.engine.adapter import NameChange, RecordSet
from libdnsapi.engine.budget.bucket import RateLimit
from libdnsapi.engine.rest.budget import WINDOW, TokenBudget
from libdnsapi.engine.rest.client import ApiRequest, RestClient
from libdnsapi.engine.rest.identities import RestMetrics
from libdnsapi.testing.clock import FakeClock

ACCOUNT = "a" * 32
DOMAIN = "example.com"
TOKEN = "secret-token-of-the-tests-0123456789abcdef"  # noqa: S105 — no real one
DIALECT = CloudflareDialect()


def item(type_: str, *, name: str = "www", ttl: int | None = 300, **body: object) -> RecordSetItem:
    return RecordSetItem.model_validate(
        {"recordSetNamespace": "ns", "recordSetName": "r", "name": name, "type": type_, "ttl": ttl, **body}
    )


def a(*addresses: str, name: str = "www", ttl: int | None = 300, **options: object) -> RecordSet:
    """Return a desired record set of type A."""
    return DIALECT.desired(item("A", name=name, ttl=ttl, a={"addresses": addresses}, options=options), DOMAIN)


def change(before: tuple[RecordSet, ...], after: tuple[RecordSet, ...]) -> NameChange:
    return NameChange((*before, *after)[0].key.name, before, after)


def metrics() -> RestMetrics:
    return RestMetrics(CollectorRegistry(), "cloudflare", "Cloudflare")


def token_budget(clock: FakeClock, rate: float = 3, burst: float = 10) -> TokenBudget:
    return TokenBudget(
        "Cloudflare",
        RateLimit(rate, burst),
        clock,
        metrics().budgets.of("platform/main"),
        rest=WINDOW,
        scope="of this user",
    )


@dataclass
class Cloudflare:
    """An emulator with one zone, and our service of it."""

    world: World
    zone: Zone
    service: CloudflareService
    clock: FakeClock
    url: str

    async def read(self) -> dict[tuple[str, str], RecordSet]:
        page = await self.service.page(self.zone.id)
        return {(each.key.name, each.key.type): each for each in page.record_sets}

    async def create(self, *record_sets: RecordSet) -> None:
        await self.service.submit(self.zone.id, [change((), (each,)) for each in record_sets])

    def stranger(self, content: str, name: str = f"www.{DOMAIN}", type_: str = "A", **fields: object) -> Record:
        return self.world.put(self.zone, name=name, type=type_, content=content, ttl=300, **fields)


@asynccontextmanager
async def cloudflare(plan: str = "pro") -> AsyncIterator[Cloudflare]:
    """Serve an emulator whose time is the returned clock's."""
    clock = FakeClock()
    world = World(monotonic=clock.monotonic)
    world.add_token(TOKEN, ACCOUNT)
    world.plan = PLANS[plan]
    zone = world.add_zone(DOMAIN, ACCOUNT)
    async with serving(world) as url, aiohttp.ClientSession() as session:
        budget = token_budget(clock, 1000, 1000)
        api = RestClient("Cloudflare", "platform/main", session, url, TOKEN, budget, metrics().calls, lambda: None)
        yield Cloudflare(world, zone, CloudflareService(api, ACCOUNT), clock, url)


@dataclass(frozen=True, slots=True, kw_only=True)
class DirectClient(RestClient):
    """Calls an emulator without a socket. Bodies still pass through JSON."""

    world: World

    async def _send(self, request: ApiRequest, token: str) -> tuple[int, bytes]:
        body = json.loads(json.dumps(request.body or {}))
        given = answer(self.world, Request(request.method, request.path, f"Bearer {token}", request.query, body))
        self.budget.heed(given.headers, refused=given.status == HTTPStatus.TOO_MANY_REQUESTS)
        return given.status, json.dumps(given.body).encode()


def without_sockets() -> Cloudflare:
    """Return an emulator with one zone on a paid plan, and a service that calls it directly."""
    clock = FakeClock()
    world = World(plan=PLANS["pro"], monotonic=clock.monotonic)
    world.add_token(TOKEN, ACCOUNT)
    budget = token_budget(clock, 1000, 1000)
    api = DirectClient(
        "Cloudflare", "platform/main", None, "", TOKEN, budget, metrics().calls, lambda: None, world=world
    )
    return Cloudflare(world, world.add_zone(DOMAIN, ACCOUNT), CloudflareService(api, ACCOUNT), clock, "")
