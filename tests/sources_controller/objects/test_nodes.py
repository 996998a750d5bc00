"""NodePort Services follow the labels and taints that take a node out of service, and no others."""

import json
from collections.abc import AsyncIterator

import pytest

from libdnsapi.sources.kinds.service import source
from libdnsapi.sources.kinds.service.model import EXCLUSION_LABEL
from tests.sources_controller.world import NODES, SERVICES, Document, World

FIRST, SECOND = "198.51.100.1", "198.51.100.2"
EXCLUDED = {"metadata": {"labels": {EXCLUSION_LABEL: ""}}}
DELETED = {"metadata": {"deletionTimestamp": "2026-01-01T00:00:00Z", "finalizers": ["karpenter.sh/termination"]}}
SCALED_DOWN = {"spec": {"taints": [{"key": "ToBeDeletedByClusterAutoscaler", "value": "1", "effect": "NoSchedule"}]}}
DISRUPTED = {"spec": {"taints": [{"key": "karpenter.sh/disrupted", "effect": "NoSchedule"}]}}
UNRELATED = {
    "metadata": {"labels": {"pool": "gpu"}, "annotations": {"note": "new"}},
    "spec": {"taints": [{"key": "gpu", "effect": "NoSchedule"}]},
}


def node(address: str, changes: Document) -> Document:
    metadata = {"name": address, **changes.get("metadata", {})}
    return {**changes, "metadata": metadata, "status": {"addresses": [{"type": "ExternalIP", "address": address}]}}


@pytest.fixture
async def world() -> AsyncIterator[World]:
    world = World()
    world.zone("example.com")
    world.cluster_provider("main", "example-com")
    annotations = {"external-dns.kubernetes.io/hostname": "a.example.com"}
    metadata = {"namespace": "apps", "name": "game", "annotations": annotations}
    world.put(SERVICES, {"metadata": metadata, "spec": {"type": "NodePort", "clusterIP": "10.0.0.1"}})
    world.put(NODES, node(FIRST, {}))
    world.put(NODES, node(SECOND, {}))
    await world.start()
    yield world
    await world.stop()


@pytest.mark.parametrize(
    ("first", "second", "published"),
    [
        (EXCLUDED, {}, [SECOND]),
        ({"metadata": {"labels": {EXCLUSION_LABEL: "no"}}}, {}, [SECOND]),
        ({"metadata": {"labels": {EXCLUSION_LABEL: "False"}}}, {}, [FIRST, SECOND]),
        (DELETED, {}, [SECOND]),
        (SCALED_DOWN, {}, [SECOND]),
        (DISRUPTED, {}, [SECOND]),
        (UNRELATED, {}, [FIRST, SECOND]),
        (EXCLUDED, EXCLUDED, [FIRST, SECOND]),
        (EXCLUDED, DISRUPTED, [FIRST, SECOND]),
    ],
)
async def test_a_node_that_is_excluded_or_being_removed_leaves_unless_none_would_remain(
    world: World, first: Document, second: Document, published: list[str]
) -> None:
    world.put(NODES, node(FIRST, first))
    world.put(NODES, node(SECOND, second))
    await world.settle()

    assert world.records() == {"apps/a A": published}


@pytest.mark.parametrize(("changes", "published"), [(DISRUPTED, [FIRST, SECOND]), (EXCLUDED, [SECOND])])
async def test_a_pipeline_that_takes_cordoned_nodes_takes_those_being_removed_but_no_excluded_one(
    world: World, changes: Document, published: list[str]
) -> None:
    world.cluster_provider("main", "example-com", compatibility={"excludeUnschedulable": False})
    world.put(NODES, node(FIRST, changes))
    await world.settle()

    assert world.records() == {"apps/a A": published}


async def test_other_labels_and_taints_cause_no_evaluation(world: World, monkeypatch: pytest.MonkeyPatch) -> None:
    evaluated = []
    evaluate = source.evaluate_service
    monkeypatch.setattr(source, "evaluate_service", lambda *given: evaluated.append(given) or evaluate(*given))

    world.put(NODES, node(FIRST, UNRELATED))
    await world.settle()
    assert not evaluated

    world.put(NODES, node(FIRST, EXCLUDED))
    await world.settle()
    assert evaluated


def test_the_cache_keeps_no_other_labels_and_taints() -> None:
    documents = [json.loads(json.dumps(node(FIRST, changes))) for changes in ({}, UNRELATED)]
    assert source.NODES.trim is not None
    for document in documents:
        source.NODES.trim(document)

    assert documents[0] == documents[1]
