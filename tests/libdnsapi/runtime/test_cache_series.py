"""The metrics of a cache end with it, and its age grows only while changes can be missed."""

import asyncio

import pytest

from libdnsapi.api.meta import KubernetesObject, ResourceType
from libdnsapi.runtime.errors import UnavailableError
from libdnsapi.runtime.informer import Informer
from libdnsapi.testing.clock import settle
from libdnsapi.testing.kubernetes import Fault
from tests.libdnsapi.runtime.scene import WIDGETS, Scene

AGE = "dnsapi_informer_last_event_age_seconds"
DOWN = UnavailableError(503, "X", "down")


def read_series(scene: Scene) -> dict[str, float]:
    found = {}
    for metric in scene.metrics.registry.collect():
        for sample in metric.samples:
            if sample.labels.get("resource") == "widgets" and not sample.name.endswith("_created"):
                found[sample.name] = sample.value
    return found


async def stop(task: asyncio.Task[None] | None) -> None:
    assert task is not None
    task.cancel()
    await asyncio.wait([task])


async def test_no_series_outlives_its_cache_and_a_late_list_brings_none_back() -> None:
    scene = Scene()
    scene.server.fail(Fault(DOWN, verb="list"))
    await scene.start()
    await scene.wait(5)
    assert len(read_series(scene)) == 6

    await stop(scene.task)
    assert read_series(scene) == {}
    await scene.informer.catch_up()
    assert read_series(scene) == {}


async def test_caches_of_one_name_share_their_series_until_the_last_ends() -> None:
    scene = Scene()
    others = ResourceType("other.example.org", "v1", "Widget", "widgets")
    await scene.put("one")
    await scene.server.create(others, "ns", {"metadata": {"name": "two"}})
    await scene.start()
    namesake = Informer(scene.server, others, KubernetesObject, clock=scene.clock, metrics=scene.metrics)
    running = asyncio.create_task(namesake.run())
    await settle()
    assert read_series(scene)["dnsapi_informer_objects"] == 2

    # The healthy cache does not hide the silent one.
    scene.server.fail(Fault(DOWN, resource=WIDGETS, times=10_000))
    scene.server.cut_watches()
    await scene.wait(500)
    assert read_series(scene)[AGE] == pytest.approx(500)

    await stop(scene.task)
    assert read_series(scene)["dnsapi_informer_objects"] == 1
    assert read_series(scene)[AGE] <= 90
    await stop(running)
    assert read_series(scene) == {}


@pytest.mark.parametrize(("optional", "is_old"), [(True, False), (False, True)])
async def test_a_kind_that_is_not_installed_ages_only_if_it_is_required(optional: bool, is_old: bool) -> None:
    scene = Scene(optional=optional)
    scene.server.missing.add(WIDGETS)
    await scene.start()
    await scene.wait(1000)
    assert (read_series(scene)[AGE] > 30) is is_old
    await stop(scene.task)
