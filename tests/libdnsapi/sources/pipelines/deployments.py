"""Ingresses for several pipelines, and what a world publishes and reports for them."""

from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS, DNS_PROVIDERS
from libdnsapi.api.meta import ObjectKey
from libdnsapi.runtime.events import EVENTS
from tests.sources_controller.world import Document, World

INSIDE, OUTSIDE = "10.0.0.1", "198.51.100.1"


def ingress(name: str = "shop", *, tls: tuple[str, ...] = (), **metadata: object) -> Document:
    return {
        "metadata": {"name": name, "namespace": "apps", **metadata},
        "spec": {"rules": [{"host": f"{name}.example.com"}], "tls": [{"hosts": list(tls)}]},
        "status": {"loadBalancer": {"ingress": [{"ip": OUTSIDE}]}},
    }


def names(world: World) -> set[str]:
    return {one["spec"]["name"] for one in world.record_sets()}


def warnings(world: World) -> list[str]:
    events = (world.api.read(EVENTS, key) for key in world.api.keys(EVENTS))
    return sorted(one["reason"] for one in events if one and one["type"] == "Warning")


def ready(world: World, name: str = "main", namespace: str = "") -> Document:
    found = world.api.read(DNS_PROVIDERS if namespace else CLUSTER_DNS_PROVIDERS, ObjectKey(namespace, name))
    assert found is not None
    return dict(found["status"]["conditions"][0])
