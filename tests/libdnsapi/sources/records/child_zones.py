"""A child Zone that is added, reported and delegated below a pipeline's Zone."""

from libdnsapi.api.dns.zone import ZONES
from tests.sources_controller.one_name import OneName
from tests.sources_controller.world import PREFIX, SERVICES, World, load_balancer

PARENT, CHILD = "example-com", "shop-example-com"
SERVERS = ["ns1.example.net", "ns2.example.net"]


def report(world: World, zone: str, **status: object) -> None:
    status = {"provider": {"data": {"hostedZoneID": "Z1"}}, **status}
    world.put(ZONES, {"metadata": {"name": zone, "namespace": "dns"}, "status": status})


def delegate(world: World, servers: list[str] | None) -> None:
    found = {"delegatedAt": "shop.example.com", "nameServers": servers} if servers else {}
    report(world, PARENT, childZones=[{"domainName": "shop.example.com", **found}])


def add_child(world: World, **status: object) -> None:
    world.zone("shop.example.com")
    report(world, CHILD, nameServers=SERVERS, **status)


async def publish(name: OneName, ip: str = "192.0.2.7", **annotations: str) -> None:
    service = load_balancer("www.shop.example.com", ip=ip)
    service["metadata"]["annotations"] |= {PREFIX + key.replace("_", "-"): text for key, text in annotations.items()}
    name.world.put(SERVICES, service)
    await name.run()


async def zones_after(name: OneName, seconds: float = 0) -> list[str]:
    await name.run()
    if seconds:
        await name.world.settle(seconds)
        await name.run()
    return sorted(one.zone_key.name for one in name.record_sets())
