"""Nodes, annotations and pipeline settings that ask for ExternalDNS's behaviour."""

from tests.sources_controller.world import Document

OLDER = "external-dns.alpha.kubernetes.io/"
CLOUDFRONT = "d111111abcdef8.cloudfront.net"


def node(name: str, *internal: str, external: str, cordoned: bool = False) -> Document:
    addresses = [
        {"type": "ExternalIP", "address": external},
        *({"type": "InternalIP", "address": one} for one in internal),
    ]
    return {"metadata": {"name": name}, "spec": {"unschedulable": cordoned}, "status": {"addresses": addresses}}
