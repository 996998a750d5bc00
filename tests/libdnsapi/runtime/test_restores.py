"""After a restore of etcd, caches follow the server back, and a process whose controllers run starts again."""

import asyncio
from collections.abc import AsyncIterator
from pathlib import Path

import pytest
from structlog.testing import capture_logs

from libdnsapi.api.meta import KubernetesObject, ObjectKey
from libdnsapi.runtime.clock import SystemClock
from libdnsapi.runtime.errors import UnavailableError
from libdnsapi.runtime.rest import RawObject
from libdnsapi.runtime.store import Store
from libdnsapi.runtime.summary_store import SummaryStore
from libdnsapi.testing.kubernetes import FakeKubernetes, Fault
from tests.libdnsapi.runtime import process as processes
from tests.libdnsapi.runtime.raw_objects import KEY, raw, sent
from tests.libdnsapi.runtime.scene import WIDGETS, Scene, restore_a_backup

Cache = Store[KubernetesObject] | SummaryStore[KubernetesObject, str]


@pytest.fixture
def told() -> list[bool]:
    return []


@pytest.fixture(params=["objects", "summaries"])
def cache(request: pytest.FixtureRequest, told: list[bool]) -> Cache:
    is_whole = request.param == "objects"
    made = Store(KubernetesObject) if is_whole else SummaryStore(KubernetesObject, lambda key, _: key.name)
    made.on_restore(lambda: told.append(True))
    return made


async def take_list(cache: Cache, version: int, *objects: RawObject) -> None:
    with cache.listing():
        await cache.replace(objects, version)


async def test_a_list_with_a_raised_revision_undoes_edits_and_deletions(cache: Cache, told: list[bool]) -> None:
    ended = ObjectKey("ns", "ended")
    cache.update(sent("one", 20))
    cache.update(sent("newer", 21))
    cache.remove(ended, 22)
    await take_list(cache, 1000, sent("one", 10), sent("ended", 11))
    assert ({key: cache.version(key) for key in cache.keys()}, any(told)) == ({KEY: 10, ended: 11}, True)  # noqa: SIM118 — no dict


async def test_a_list_that_is_older_than_an_earlier_answer_undoes_that_write(cache: Cache, told: list[bool]) -> None:
    cache.observe(raw("one", 20))
    await take_list(cache, 15, sent("one", 10))
    assert (cache.version(KEY), any(told)) == (10, True)
    assert cache.update(sent("one", 16))


async def test_what_happens_during_a_list_stays_and_is_no_restore(cache: Cache, told: list[bool]) -> None:
    cache.update(sent("one", 10))
    cache.update(sent("deleted", 11))
    with cache.listing():
        cache.observe(raw("one", 20))
        cache.forget(ObjectKey("ns", "deleted"))
        await cache.replace([sent("one", 10), sent("deleted", 11)], 15)
    assert (cache.keys(), cache.version(KEY), told) == ([KEY], 20, [])


async def test_a_list_brings_back_an_object_that_was_wrongly_reported_missing(cache: Cache, told: list[bool]) -> None:
    cache.update(sent("one", 10))
    cache.forget(KEY)
    await take_list(cache, 15, sent("one", 10))
    assert (cache.keys(), told) == ([KEY], [])


@pytest.fixture
async def scene() -> AsyncIterator[Scene]:
    """An informer that knows three objects. The backup has only the first."""
    scene = Scene()
    for name in ("one", "two", "three"):
        await scene.put(name)
    await scene.start()
    await scene.wait(10)
    yield scene
    scene.task.cancel()
    await asyncio.wait([scene.task])


async def overtake(scene: Scene) -> None:
    """Restore the backup, and raise its version above the informer's."""
    await restore_a_backup(scene)
    for _ in range(10):
        scene.server.bookmark(WIDGETS)


async def test_an_outage_ends_with_a_list_though_the_restored_version_has_overtaken_ours(scene: Scene) -> None:
    await overtake(scene)
    scene.server.fail(Fault(UnavailableError(0, "Disconnected", "x"), times=3))
    scene.server.cut_watches()
    await scene.wait(30)
    assert scene.names() == ["one"]


async def test_a_stream_that_ends_early_is_followed_by_a_look_at_the_version(scene: Scene) -> None:
    await restore_a_backup(scene)
    scene.server.cut_watches()
    await scene.wait(5)
    assert scene.names() == ["one"]


async def test_a_watch_from_a_future_version_hangs_only_until_its_end(scene: Scene) -> None:
    await restore_a_backup(scene)
    await scene.wait(300)
    assert scene.names() == ["one"]


async def test_streams_that_live_and_speak_cost_no_other_request(scene: Scene) -> None:
    for _ in range(20):
        scene.server.bookmark(WIDGETS)
        await scene.wait(60)
    assert (scene.requests("list"), scene.requests("newest_version")) == (1, 0)


async def test_a_stream_that_has_skipped_changes_of_the_restored_server_is_given_up(scene: Scene) -> None:
    await restore_a_backup(scene)
    await scene.informer.catch_up()
    for name in ("a", "b", "c"):
        await scene.put(name)
    await scene.wait(5)
    assert scene.names() == ["a", "b", "c", "one"]


async def test_a_process_whose_controllers_run_ends_at_a_restore(tmp_path: Path) -> None:
    server = FakeKubernetes(SystemClock())
    server.seed(processes.WIDGETS, {"metadata": {"name": "one", "namespace": "ns"}})
    process = processes.Process(server, tmp_path)
    running = process.start()
    await processes.until(lambda: processes.touched(server))
    (informer,) = process.manager._informers
    with capture_logs() as logs:
        await take_list(informer.store, 1000, sent("one", 1))
        assert await running == 1
    (error,) = (entry["error"] for entry in logs if entry["log_level"] == "error")
    assert error.startswith("the API server has gone back to an earlier state")


async def test_a_new_leader_lists_the_other_caches_that_still_wait_after_an_outage(
    tmp_path: Path, scene: Scene
) -> None:
    await overtake(scene)
    scene.server.fail(Fault(UnavailableError(0, "Disconnected", "x"), times=2))
    scene.server.cut_watches()
    await scene.wait(1)
    assert (scene.informer.view().state, len(scene.names())) == ("empty", 3)
    server = FakeKubernetes(SystemClock())
    server.seed(processes.WIDGETS, {"metadata": {"name": "one", "namespace": "ns"}})
    process = processes.Process(server, tmp_path)
    process.manager.show(scene.informer)
    running = process.start()
    await processes.until(lambda: processes.touched(server))
    assert scene.names() == ["one"]
    process.manager.stop()
    assert await running == 0
