"""Nodes, annotations and pipeline settings that ask for ExternalDNS's behaviour."""

from tests.sources_controller.world import Document, World

LEVEL = {"level": 1}
FIELD = "spec.compatibility.level: 1"
OLDER = "external-dns.alpha.kubernetes.io/"
CLOUDFRONT = "d111111abcdef8.cloudfront.net"
POLICIES = {"aws-routing-policies": "true"}


async def opt_in(world: World, **spec: object) -> None:
    world.cluster_provider("main", "example-com", **{"compatibility": LEVEL, **spec})
    await world.settle()


def node(name: str, *internal: str, external: str, cordoned: bool = False) -> Document:
    addresses = [
        {"type": "ExternalIP", "address": external},
        *({"type": "InternalIP", "address": one} for one in internal),
    ]
    return {"metadata": {"name": name}, "spec": {"unschedulable": cordoned}, "status": {"addresses": addresses}}
