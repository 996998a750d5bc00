"""Our adapter in front of the fake provider, or of any transport."""

from bridge_controller.service import BridgeService
from e2e.emulators.bridge.api import InProcess
from e2e.emulators.bridge.world import World
from e2e.interop.bridge_adapter import adapter, identity
from libdnsapi.testing.items import DOMAIN


def provider_with_zone(**switches: object) -> World:
    world = World(**switches)
    world.add_zone(DOMAIN)
    return world


def service(world: World, **spec: object) -> BridgeService:
    return adapter(InProcess(world)).service(identity(**spec))
