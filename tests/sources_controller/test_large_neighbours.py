"""A small object whose Gateways or EndpointSlices are large is not evaluated on the event loop either."""

import threading
from collections.abc import Callable

import pytest

from libdnsapi.sources.objects import adapters
from libdnsapi.sources.objects.adapters import LARGE_RELATED_BYTES
from libdnsapi.sources.objects.endpoints import SourceEvaluation
from tests.libdnsapi.sources.kinds.istio.istio_objects import (
    ISTIO_GATEWAYS,
    VIRTUAL_SERVICES,
    istio_gateway,
    virtual_service,
)
from tests.sources_controller.large_shapes import world_for_shapes
from tests.sources_controller.world import (
    ENDPOINT_SLICES,
    GATEWAYS,
    HTTP_ROUTES,
    PREFIX,
    SERVICES,
    World,
    gateway,
    http_route,
)


def put_route(world: World, padding: str) -> str:
    world.put(GATEWAYS, gateway(annotations={PREFIX + "comment": padding}))
    world.put(HTTP_ROUTES, http_route(hosts=("a.example.com",)))
    return "HTTPRoute"


def put_virtual_service(world: World, padding: str) -> str:
    world.put(ISTIO_GATEWAYS, istio_gateway("a.example.com", target="192.0.2.1", controller="none", comment=padding))
    world.put(VIRTUAL_SERVICES, virtual_service("a.example.com"))
    return "VirtualService"


def put_headless_service(world: World, padding: str) -> str:
    head = {"name": "a", "namespace": "apps", "annotations": {PREFIX + "hostname": "a.example.com"}}
    world.put(SERVICES, {"metadata": head, "spec": {"type": "ClusterIP", "clusterIP": "None"}})
    labelled = {"name": "a", "namespace": "apps", "labels": {"kubernetes.io/service-name": "a"}}
    members = [{"addresses": ["192.0.2.1"], "nodeName": padding}]
    world.put(ENDPOINT_SLICES, {"metadata": labelled, "addressType": "IPv4", "endpoints": members})
    return "Service"


@pytest.mark.parametrize("is_large", [False, True])
@pytest.mark.parametrize("put", [put_route, put_virtual_service, put_headless_service])
async def test_the_size_of_what_an_object_needs_counts(
    put: Callable[[World, str], str], monkeypatch: pytest.MonkeyPatch, *, is_large: bool
) -> None:
    limit_size = adapters.limit_size
    in_thread = {}

    def note_thread(evaluation: SourceEvaluation) -> SourceEvaluation:
        in_thread[evaluation.source.kind] = threading.current_thread() is not threading.main_thread()
        return limit_size(evaluation)

    monkeypatch.setattr(adapters, "limit_size", note_thread)
    world = world_for_shapes()
    kind = put(world, "x" * (LARGE_RELATED_BYTES if is_large else 10))
    await world.start()
    await world.stop()

    assert world.records() == {"apps/a A": ["192.0.2.1"]}
    assert in_thread[kind] is is_large
