"""An emulated Azure for the tests beside, and our service of it."""

import json
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from datetime import timedelta

from prometheus_client import CollectorRegistry

from azure_controller.budgets import Budgets, Rates
from azure_controller.dialect import DIALECT
from azure_controller.service import AzureService
from e2e.emulators.azure.api import Request, answer
from e2e.emulators.azure.world import GROUP, SUBSCRIPTION, World, Zone
from e2e.jumping_clock import JumpingClock
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.providers.azure.resources import ZoneScope
from libdnsapi.engine.adapter import NameChange, RecordSet
from libdnsapi.engine.budget.bucket import RateLimit
from libdnsapi.engine.rest.budget import WINDOW, TokenBudget
from libdnsapi.engine.rest.client import ApiRequest, RestClient
from libdnsapi.engine.rest.identities import RestMetrics
from libdnsapi.runtime.clock import Clock
from libdnsapi.testing.conformance import ProviderSetup, TestedZone
from libdnsapi.testing.items import DOMAIN, item

PROVIDERS = f"/subscriptions/{SUBSCRIPTION}/resourceGroups/{GROUP}/providers/Microsoft.Network"
PROFILE = f"{PROVIDERS}/trafficManagerProfiles/Shop"
LIMITS = RateLimit(8, 160)


def alias(name: str, target: str = PROFILE, type_: str = "A") -> JsonObject:
    return item(name, type_, content={"options": {"alias": {"resourceID": target}}})


def texts(count: int) -> JsonObject:
    return item("www", "TXT", content={"ttl": 300, "txt": {"values": [str(number) for number in range(count)]}})


def desired(written: JsonObject) -> RecordSet:
    return DIALECT.desired(RecordSetItem.model_validate(written), DOMAIN)


def scope_of(*, private: bool = False) -> ZoneScope:
    return ZoneScope(SUBSCRIPTION, GROUP, private)


class RacingClock(JumpingClock):
    """A minute passes at each look, so that no budget waits."""

    def monotonic(self) -> float:
        self.jump(timedelta(minutes=1))
        return super().monotonic()


@dataclass(frozen=True, slots=True, kw_only=True)
class DirectClient(RestClient):
    """Calls an emulator without a socket. `before` runs first, and can raise or change the world."""

    world: World
    before: list[Callable[[ApiRequest], Awaitable[None]]] = field(default_factory=list)

    async def _send(self, request: ApiRequest, token: str) -> tuple[int, bytes]:
        for hook in self.before:
            await hook(request)
        headers, body = {**request.headers, "Authorization": f"Bearer {token}"}, json.loads(json.dumps(request.body))
        given = answer(self.world, Request(request.method, request.path, headers, request.query, body or {}))
        self.budget.heed(given.headers, refused=given.status == 429)
        return given.status, json.dumps(given.body).encode()


def service_with(
    client: Callable[..., RestClient], clock: Clock, *, private: bool = False, **fields: object
) -> AzureService:
    metrics = RestMetrics(CollectorRegistry(), "azure", "Azure")
    gauges = metrics.budgets.of("platform/main")
    budget = TokenBudget("Azure", LIMITS, clock, gauges, rest=WINDOW, scope="of this user")
    made = client("Azure", "platform/main", budget=budget, metrics=metrics.calls, permit=lambda: None, **fields)
    scope = scope_of(private=private)
    return AzureService(made, scope.account, scope, Budgets(budget, Rates(LIMITS), clock, gauges))


@dataclass
class Azure:
    """An emulator with one zone, and our service of it."""

    world: World
    zone: Zone
    service: AzureService

    @property
    def zone_id(self) -> str:
        return self.service.scope.zone_id(DOMAIN)

    def before_calls(self, hook: Callable[[ApiRequest], Awaitable[None]]) -> None:
        self.service.api.before.append(hook)

    async def read(self) -> dict[str, RecordSet]:
        """Return the record sets by relative name and type, without those of the zone itself."""
        found = (await self.service.page(self.zone_id)).record_sets
        named = {f"{each.key.name.removesuffix(DOMAIN)[:-1] or '@'} {each.key.type}": each for each in found}
        return {name: each for name, each in named.items() if name not in {"@ NS", "@ SOA"}}

    async def change(self, before: list[RecordSet], *items: JsonObject) -> None:
        after = tuple(map(desired, items))
        await self.service.submit(self.zone_id, [NameChange((*before, *after)[0].key.name, tuple(before), after)])


def without_sockets(*, private: bool = False, clock: Clock | None = None) -> Azure:
    """Without a clock, nothing waits and nothing is throttled."""
    world = World(clock.monotonic) if clock else World(throttles=False)
    fields = {"session": None, "url": "", "token": world.issue(), "world": world}
    service = service_with(DirectClient, clock or RacingClock(), private=private, **fields)
    return Azure(world, world.add_zone(DOMAIN, private=private), service)


async def served(azure: Azure) -> TestedZone:
    return await TestedZone.open(ProviderSetup(DIALECT, azure.service, adoption={"resourceID": azure.zone.id}))
