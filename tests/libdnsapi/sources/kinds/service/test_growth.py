"""A change of a node, a slice or a pod costs nothing for the Services that do not need it."""

import pytest

from libdnsapi.runtime.reconciler import Result
from libdnsapi.sources.objects.endpoints import SourceKey
from sources_controller.reconciler import SourceReconciler
from tests.libdnsapi.sources.objects.compatibility import node
from tests.sources_controller.services import named, service
from tests.sources_controller.world import ENDPOINT_SLICES, NODES, SERVICES, Document, World

NODE_PORT = {"type": "NodePort", "clusterIP": "10.0.0.1"}
HEADLESS = {"clusterIP": "None"}


def put_service(world: World, name: str, spec: Document, annotations: dict[str, str]) -> None:
    made = service(annotations, spec=spec)
    made["metadata"]["name"] = name
    world.put(SERVICES, made)


def put_slice(world: World, name: str, address: str) -> None:
    metadata = {"namespace": "apps", "name": name, "labels": {"kubernetes.io/service-name": name}}
    members = [{"addresses": [address], "nodeName": "one", "targetRef": {"kind": "Pod", "name": "pod"}}]
    world.put(ENDPOINT_SLICES, {"metadata": metadata, "addressType": "IPv4", "endpoints": members})


@pytest.fixture
def evaluated(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    names: list[str] = []
    reconcile = SourceReconciler.reconcile

    async def note(reconciler: SourceReconciler, key: SourceKey) -> Result:
        names.append(key.name)
        return await reconcile(reconciler, key)

    monkeypatch.setattr(SourceReconciler, "reconcile", note)
    return names


@pytest.mark.parametrize("annotations", [{}, {"ttl": "60"}, named(controller="other")])
async def test_services_without_names_read_nothing(
    world: World, evaluated: list[str], annotations: dict[str, str]
) -> None:
    world.put(NODES, node("one", external="192.0.2.1"))
    put_service(world, "named", NODE_PORT, named())
    for name, spec in (
        ("port", NODE_PORT),
        ("local", NODE_PORT | {"externalTrafficPolicy": "Local"}),
        ("db", HEADLESS),
    ):
        put_service(world, name, spec, annotations)
        put_slice(world, name, "10.1.0.1")
    await world.start()
    evaluated.clear()

    world.put(NODES, node("one", external="192.0.2.2"))
    for name in ("named", "port", "local", "db"):
        put_slice(world, name, "10.1.0.2")
    await world.settle()

    assert evaluated == ["named"]
    assert world.records() == {"apps/a A": ["192.0.2.2"]}
    assert "pods" not in {request.resource.plural for request in world.api.requests}


async def test_a_service_follows_the_nodes_only_while_it_has_a_name(world: World, evaluated: list[str]) -> None:
    world.put(NODES, node("one", external="192.0.2.1"))
    put_service(world, "web", NODE_PORT, {})
    await world.start()
    put_service(world, "web", NODE_PORT, named())
    await world.settle()
    world.put(NODES, node("one", external="192.0.2.2"))
    await world.settle()
    assert world.records() == {"apps/a A": ["192.0.2.2"]}

    put_service(world, "web", NODE_PORT, {})
    await world.settle()
    evaluated.clear()
    world.put(NODES, node("one", external="192.0.2.3"))
    await world.settle()
    assert evaluated == []
