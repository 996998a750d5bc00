"""A zone that the engine serves through the real bridge and its fake provider."""

import asyncio
from datetime import timedelta

from bridge_controller.dialect import DIALECT
from e2e.emulators.bridge.api import InProcess
from e2e.emulators.bridge.world import WITNESS
from e2e.interop.bridge_adapter import adapter, zone
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.providers.bridge.identity import BRIDGE_IDENTITY_KIND
from libdnsapi.testing.items import DOMAIN
from libdnsapi.testing.world import ZoneWorld
from tests.bridge_controller.builders import provider_with_zone

PROGRAMMED = "True Programmed"
COMPARISON = timedelta(minutes=10)


class BridgedZone(ZoneWorld):
    """`switches` are those of the fake. It overwrites on creation, so only the engine protects strangers."""

    def __init__(self, types: list[str] | None = None, **switches: object) -> None:
        self.fake = provider_with_zone(overwrites=True, **switches)
        self.call_takes, self.crashes_in_write = timedelta(), False
        self._transport = InProcess(self.fake)
        spec = {"instance": "home", "zones": [zone()], "types": types}
        super().__init__(DIALECT, adapter(self), identities=BRIDGE_IDENTITY_KIND, identity=spec)
        self.claim("www")  # only a RecordSet that exists gets Events

    async def send(self, method: str, path: str, body: bytes | None) -> tuple[int, bytes]:
        self.clock.jump(self.call_takes)
        if self.crashes_in_write and (method, path) == ("POST", "/records"):
            raise asyncio.CancelledError
        return await self._transport.send(method, path, body)

    async def publish(self, *items: JsonObject) -> None:
        await self.set_items(*items)
        await self.run()

    async def run_for(self, duration: timedelta) -> None:
        """Reconcile whenever the controller asks for it."""
        until = self.clock.now() + duration
        while (wait := await self.step()) is not None and self.clock.now() + wait <= until:
            self.clock.jump(wait)
        self.clock.jump(max(until - self.clock.now(), timedelta()))

    @property
    def writes(self) -> int:
        return self.fake.calls["POST /records"]

    @property
    def records(self) -> dict[str, list[str]]:
        """The values by relative name, without the witness."""
        found = {name.removesuffix(f".{DOMAIN}"): each["targets"] for (name, _), each in self.fake.records.items()}
        return {name: sorted(values) for name, values in found.items() if name != WITNESS}

    def stranger_puts(self, name: str, *addresses: str, ttl: int = 300) -> None:
        self.fake.put(f"{name}.{DOMAIN}", "A", list(addresses), ttl)

    def is_deleted(self, name: str) -> bool:
        return bool(self.item_status(name).deletion_completed)

    def warnings(self, name: str) -> list[str]:
        return [f"{each.reason}: {each.message}" for each in self.item_status(name).warnings or ()]


async def bridged(*items: JsonObject, **switches: object) -> BridgedZone:
    """Return a settled zone with these items."""
    world = BridgedZone(**switches)
    await world.publish(*items)
    return world
