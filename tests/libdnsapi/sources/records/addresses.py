"""Source objects whose address goes away, and the records that are kept meanwhile."""

from datetime import timedelta

from libdnsapi.api.meta import ResourceType
from tests.sources_controller.world import GATEWAYS, HTTP_ROUTES, PREFIX, Document, World, gateway, http_route

NAME, ADDRESS = "www.example.com", "192.0.2.7"
CLEARED = {"status": {"loadBalancer": {}}}
LIVE = {
    "conditions": [
        {
            "type": "Programmed",
            "status": "True",
            "reason": "Programmed",
            "message": "",
            "lastTransitionTime": "2026-01-01T00:00:00Z",
        }
    ]
}
PASSIVE = {"conditions": [LIVE["conditions"][0] | {"status": "False", "reason": "Passive"}]}
Put = tuple[ResourceType, Document]
ROUTED = [(GATEWAYS, gateway()), (HTTP_ROUTES, http_route(hosts=(NAME,)))]


def named(name: str = "web", **annotations: str) -> Document:
    given = {PREFIX + key.replace("_", "-"): value for key, value in annotations.items()}
    return {"metadata": {"name": name, "namespace": "apps", "annotations": given}}


def ingress(name: str = "web", address: str = ADDRESS, host: str = NAME, **annotations: str) -> Document:
    status = {"status": {"loadBalancer": {"ingress": [{"ip": address}]}}} if address else CLEARED
    return named(name, **annotations) | {"spec": {"rules": [{"host": host}]}} | status


async def after(world: World, *objects: Put, minutes: int = 6) -> dict[str, list[str]]:
    for one in objects:
        world.put(*one)
    await world.settle()
    await world.clock.advance(timedelta(minutes=minutes))
    await world.settle(8)
    return world.records()


def held(world: World) -> float | None:
    return world.manager.metrics.registry.get_sample_value("dnsapi_sources_held")
