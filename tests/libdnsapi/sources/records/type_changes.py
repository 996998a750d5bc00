"""A Service whose target changes from an address to a host, and the warnings about that."""

from libdnsapi.api.meta import ResourceType
from libdnsapi.runtime.events import EVENTS
from tests.sources_controller.one_name import OneName
from tests.sources_controller.services import named, service
from tests.sources_controller.world import SERVICES, Document, World

CDN = "cdn.example.net"
ADDRESS, HOST = service(named()), service(named(target=CDN))


async def put(name: OneName, document: Document, kind: ResourceType = SERVICES) -> None:
    name.world.put(kind, document)
    await name.run()


async def warnings(world: World) -> list[tuple[str, str]]:
    """Return reason and note of the Events which say that an old record stays."""
    await world.settle(11)
    events = [world.api.read(EVENTS, key) for key in world.api.keys(EVENTS)]
    return [(one["reason"], one["note"]) for one in events if one and "stays" in one["note"]]
