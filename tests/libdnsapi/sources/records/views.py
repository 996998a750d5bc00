"""A public and a private Zone of one domain, each with its pipeline."""

from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.names import CLOUDFLARE_PROVIDER
from tests.sources_controller.world import World

SERVER = "rfc2136.dns.appthrust.io"


def add_public(world: World, **spec: object) -> None:
    world.zone("example.com", "outside", provider=CLOUDFLARE_PROVIDER)
    world.cluster_provider("outside", "outside", **spec)


def add_inside(world: World, provider: str = SERVER, **spec: object) -> None:
    world.zone("example.com", "inside", provider=provider)
    world.put(ZONES, {"metadata": {"name": "inside", "namespace": "dns"}, "status": {"visibility": "Private"}})
    world.cluster_provider("inside", "inside", **spec)
