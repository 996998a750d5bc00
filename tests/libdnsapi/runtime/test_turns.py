"""A reconcile that steps aside frees its worker. The number of those that run stays limited."""

import asyncio

from libdnsapi.runtime.controller import Controller
from libdnsapi.runtime.reconciler import Result
from libdnsapi.runtime.workers import worker_released
from libdnsapi.runtime.workqueue import WorkQueue
from libdnsapi.testing.clock import FakeClock, settle

KEYS = 10


class Waiting:
    """Waits aside for `answer`, then with a turn for `written`. Odd keys fail while they wait."""

    def __init__(self) -> None:
        self.answer, self.written = asyncio.Event(), asyncio.Event()
        self.asked = self.writing = 0

    async def reconcile(self, key: int) -> Result:
        try:
            async with worker_released(), worker_released():
                self.asked += 1
                await self.answer.wait()
                if key % 2:
                    raise TimeoutError  # noqa: TRY301 — as a server's silence would
        except TimeoutError:
            pass
        self.writing += 1
        await self.written.wait()
        return Result()


async def start() -> tuple[Waiting, Controller[int], asyncio.Task[None]]:
    reconciler, queue = Waiting(), WorkQueue[int]("test", FakeClock())
    controller = Controller("test", reconciler, queue, FakeClock(), workers=2)
    for key in range(KEYS):
        queue.add(key)
    running = asyncio.create_task(controller.run())
    await settle()
    return reconciler, controller, running


async def test_all_wait_at_once_but_only_as_many_go_on_as_there_are_workers() -> None:
    reconciler, controller, running = await start()
    assert reconciler.asked == KEYS
    reconciler.answer.set()
    await settle()
    assert reconciler.writing == 2

    reconciler.written.set()
    await settle()
    assert reconciler.writing == KEYS
    assert sum(task.get_name().startswith("test-") for task in asyncio.all_tasks()) == 2
    controller.stop()
    await running


async def test_a_stop_waits_for_those_that_have_worker_released() -> None:
    reconciler, controller, running = await start()
    controller.stop()
    await settle()
    assert not running.done()
    reconciler.answer.set()
    reconciler.written.set()
    await running
    assert reconciler.writing == KEYS


async def test_a_cancellation_ends_them_at_once() -> None:
    _, _, running = await start()
    running.cancel()
    await settle()
    assert running.cancelled()
