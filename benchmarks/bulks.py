"""The bulks that are timed: which objects a team has, and what happens to them."""

import asyncio
import random
from collections.abc import Awaitable, Callable, Iterable
from functools import partial
from typing import Literal, NamedTuple, override

from benchmarks import routes
from benchmarks.rig import client_of, in_parallel
from e2e.bulk_objects import NAMESPACE
from e2e.kube import Document, Kube
from e2e.stack.stack import Stack
from libdnsapi.api.meta import JsonObject, ObjectKey, ResourceType
from libdnsapi.runtime.client import KubernetesClient

MAIN = "main"
"""The Gateway."""
EDGE_HOST = "edge.z0.example.com"
INGRESSES = ResourceType("networking.k8s.io", "v1", "Ingress", "ingresses")
PREFIXES = ("external-dns.kubernetes.io", "external-dns.alpha.kubernetes.io")
"""Each version of ExternalDNS reads one of them."""
Verb = Literal["create", "update", "delete"]


class Shape(NamedTuple):
    """So many routes, spread evenly over so many zones."""

    routes: int
    zones: int


def list_births(shape: Shape) -> dict[str, str]:
    """Return the host of each object by its name, the oldest first. That order is shuffled, and always the same."""
    numbers = list(range(shape.routes))
    random.Random(0).shuffle(numbers)  # noqa: S311 — no secret
    return {f"r{number}": f"r{number}.z{number % shape.zones}.example.com" for number in numbers}


class Routes:
    """A Gateway with many routes gets a new address."""

    sources: tuple[str, ...] = ("gateway-httproute",)
    verb: Verb = "update"
    """What happens to the records."""
    has_floor = True

    def __init__(self, found: Stack, kube: Kube, shape: Shape) -> None:
        """Take a client that nobody else uses, because `change` runs in a thread."""
        self._found = found
        self._kube = kube
        self.births = list_births(shape)

    def create(self, address: str | None) -> None:
        """Create the objects one after another."""
        self._kube.apply(routes.gateway(MAIN))
        routes.set_address(self._kube, MAIN, address)
        for name, host in self.births.items():
            routes.add_route(self._kube, name, MAIN, host)

    def change(self, address: str | None) -> None:
        """Make the edit that is timed."""
        routes.set_address(self._kube, MAIN, address)

    def expect_records(self, address: str | None) -> dict[str, str]:
        """Return the value of each host while the objects have this address."""
        return dict.fromkeys(self.births.values(), address) if address else {}

    def _for_each(self, request: Callable[[KubernetesClient, ObjectKey], Awaitable[object]]) -> None:
        """Send a request for each object, in the order of their names, as a controller with several workers does."""

        async def send(names: Iterable[str]) -> None:
            client = await client_of(self._found)
            await in_parallel(partial(request, client, ObjectKey(NAMESPACE, name)) for name in names)
            await client.close()

        asyncio.run(send(sorted(self.births)))


class FirstAddress(Routes):
    """A Gateway with many routes gets its first address."""

    verb = "create"


class Deletions(Routes):
    """All routes are deleted."""

    verb = "delete"

    @override
    def change(self, address: str | None) -> None:
        self._for_each(lambda client, key: client.delete(routes.HTTP_ROUTES, key))


class Ingresses(Routes):
    """An ingress controller writes a new address into the status of each Ingress."""

    sources = (*Routes.sources, "ingress")

    @override
    def create(self, address: str | None) -> None:
        for name, host in self.births.items():
            metadata, spec = {"namespace": NAMESPACE, "name": name}, {"rules": [{"host": host}]}
            self._kube.create(
                {"apiVersion": INGRESSES.api_version, "kind": "Ingress", "metadata": metadata, "spec": spec}
            )
            self._kube.merge_patch(
                INGRESSES.api_version, "Ingress", NAMESPACE, f"{name}/status", _build_status(address)
            )

    @override
    def change(self, address: str | None) -> None:
        status = _build_status(address)
        self._for_each(lambda client, key: client.merge_patch(INGRESSES, key, status, subresource="status"))


class Cnames(Routes):
    """All routes are CNAMEs to the name of the Gateway's Service. Both get a new address, so one record changes."""

    sources = (*Routes.sources, "service")
    has_floor = False

    @override
    def create(self, address: str | None) -> None:
        service: Document = {
            "apiVersion": "v1",
            "kind": "Service",
            "metadata": {"namespace": NAMESPACE, "name": MAIN, "annotations": _annotate("hostname", EDGE_HOST)},
            "spec": {"type": "LoadBalancer", "ports": [{"port": 80}]},
        }
        gateway = routes.gateway(MAIN)
        gateway["metadata"]["annotations"] = _annotate("target", EDGE_HOST)
        self._kube.apply_all([service, gateway], manager="platform")
        self.change(address)
        super().create(address)

    @override
    def change(self, address: str | None) -> None:
        # The Gateway comes first, so that the time includes any work for its routes.
        super().change(address)
        self._kube.merge_patch("v1", "Service", NAMESPACE, f"{MAIN}/status", _build_status(address))

    @override
    def expect_records(self, address: str | None) -> dict[str, str]:
        return dict.fromkeys(self.births.values(), EDGE_HOST) | ({EDGE_HOST: address} if address else {})


def _annotate(name: str, value: str) -> dict[str, str]:
    return {f"{prefix}/{name}": value for prefix in PREFIXES}


def _build_status(address: str | None) -> JsonObject:
    return {"status": {"loadBalancer": {"ingress": [{"ip": address}] if address else []}}}
