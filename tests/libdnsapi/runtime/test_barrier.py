"""A deletion waits for a comparison of the caches that began after it was planned."""

import asyncio
from collections.abc import AsyncIterator
from unittest.mock import AsyncMock

import pytest

from libdnsapi.api.meta import NAMESPACES, ObjectKey
from libdnsapi.runtime.barrier import Barrier, Deferred, fetch_missing
from libdnsapi.runtime.controller import Controller
from libdnsapi.runtime.errors import ConflictError, NotFoundError, UnavailableError
from libdnsapi.runtime.reconciler import Result
from libdnsapi.runtime.reflector import PAGE
from libdnsapi.runtime.tasks import cancel
from libdnsapi.runtime.workqueue import WorkQueue
from libdnsapi.testing.clock import FakeClock, settle
from libdnsapi.testing.kubernetes import Fault
from tests.libdnsapi.runtime.scene import WIDGETS, Scene, widget


class BarrierScene(Scene):
    def __init__(self) -> None:
        super().__init__(optional=True)
        self.woken: list[str] = []
        self.barrier = Barrier(lambda: [self.informer], self.woken.append, self.clock)

    async def ask(self, *names: str) -> None:
        assert not any(self.barrier.allows(name, "A") for name in names)
        await settle(100)


@pytest.fixture
async def scene() -> AsyncIterator[BarrierScene]:
    scene = BarrierScene()
    await scene.start()
    scene.server.requests.clear()
    running = asyncio.create_task(scene.barrier.run())
    yield scene
    await cancel({running, scene.task})


async def test_deletions_share_one_list_and_other_plans_need_none(scene: BarrierScene) -> None:
    assert scene.barrier.allows("shop", ())
    await scene.wait(10)
    await scene.ask("www", "api")
    assert scene.woken == ["www", "api"]
    assert scene.barrier.allows("www", "A")
    await scene.wait(100)
    assert scene.requests("list") == 1


async def test_a_comparison_outlasts_a_long_queue_but_covers_no_later_deletion(scene: BarrierScene) -> None:
    await scene.ask("www", "api", "shop")
    await scene.wait(100)
    assert scene.barrier.allows("www", "A")
    assert not scene.barrier.allows("api", "TXT")
    scene.barrier.allows("shop", ())
    assert not scene.barrier.allows("shop", "A")
    await scene.wait(10)
    assert not scene.barrier.allows("www", "A")


async def test_a_list_replaces_a_dead_watch_and_a_later_deletion_needs_its_own_comparison(scene: BarrierScene) -> None:
    scene.task.cancel()
    await scene.put("one")
    await scene.ask("www")
    await scene.wait(50)
    await scene.ask("api")
    assert scene.woken == []
    await scene.wait(11)
    assert (scene.woken, scene.names()) == (["www"], ["one"])
    await scene.wait(10)
    assert scene.woken == ["www", "api"]


async def test_a_failed_list_is_repeated(scene: BarrierScene) -> None:
    scene.server.fail(Fault(UnavailableError(503, "X", "down"), verb="list"))
    await scene.ask("www")
    assert scene.woken == []
    await scene.wait(6)
    assert scene.woken == ["www"]


async def test_a_kind_that_is_no_longer_served_delays_nothing_once_its_watch_has_ended(scene: BarrierScene) -> None:
    scene.server.missing.add(WIDGETS)
    await scene.ask("www")
    assert scene.woken == []
    scene.server.cut_watches()
    await scene.wait(6)
    assert scene.woken == ["www"]


@pytest.mark.parametrize(("has_bookmark", "pages"), [(True, 0), (False, 5)])
async def test_a_large_kind_is_listed_only_without_a_bookmark(
    scene: BarrierScene, has_bookmark: bool, pages: int
) -> None:
    for number in range(4 * PAGE + 1):
        await scene.server.create(WIDGETS, "ns", widget(f"w{number}"))
    scene.server.seed(NAMESPACES, {"metadata": {"name": "later"}})
    await settle()
    await scene.ask("www")
    if has_bookmark:
        scene.server.bookmark(WIDGETS)
    await scene.wait(5)
    assert (scene.woken, scene.requests("list")) == (["www"], pages)
    await scene.wait(10)
    await scene.ask("api")
    assert scene.requests("newest_version") == 1 + has_bookmark


async def test_waiting_at_the_barrier_does_not_shorten_the_pause_between_retries() -> None:
    clock, reconciler = FakeClock(), AsyncMock()
    reconciler.reconcile.side_effect = [ConflictError(409, "Conflict", ""), Deferred(), Result()]
    controller = Controller("test", reconciler, WorkQueue("test", clock), clock)
    for failures in (1, 1, 0):
        await controller.reconcile("www")
        assert controller.queue.failures("www") == failures
    controller.stop()


async def test_objects_count_as_missing_after_a_404_only_if_their_crd_is_removed(scene: BarrierScene) -> None:
    wanted = {ObjectKey("default", "unseen")}
    scene.server.fail(Fault(NotFoundError(404, "NotFound", "starting"), "list", WIDGETS))
    with pytest.raises(NotFoundError):
        await fetch_missing(scene.server, WIDGETS, scene.informer.store, wanted)

    scene.server.missing.add(WIDGETS)
    assert not await fetch_missing(scene.server, WIDGETS, scene.informer.store, wanted)
