"""The keys of a namespace with slow work wait outside their queue. They keep their order, and none is forgotten."""

import asyncio
import random
from datetime import timedelta

import pytest

from libdnsapi.api.meta import ObjectKey
from libdnsapi.runtime.controller import Controller
from libdnsapi.runtime.isolation import IsolatingReconciler
from libdnsapi.runtime.reconciler import Result
from libdnsapi.runtime.tasks import cancel
from libdnsapi.runtime.workqueue import WorkQueue
from libdnsapi.testing.clock import FakeClock, settle


class Work:
    """Takes a random time for each key, and sometimes fails at the first attempt."""

    def __init__(self, clock: FakeClock, chance: random.Random, failures: float) -> None:
        self._clock, self._chance, self._failures = clock, chance, failures
        self.started: list[ObjectKey] = []
        self.done: set[ObjectKey] = set()

    async def reconcile(self, key: ObjectKey) -> Result:
        may_fail = key not in self.started
        self.started.append(key)
        await self._clock.sleep(timedelta(seconds=self._chance.choice([0.1, 0.1, 0.4, 2])))
        if may_fail and self._chance.random() < self._failures:
            raise TimeoutError
        self.done.add(key)
        return Result()


async def play(seed: int, keys: list[ObjectKey], *, urgent: float = 0, failures: float = 0) -> Work:
    chance, clock = random.Random(seed), FakeClock()  # noqa: S311 — a seeded test
    queue = WorkQueue[ObjectKey]("work", clock)
    work = Work(clock, chance, failures)
    urgent_keys = {key for key in keys if chance.random() < urgent}
    isolating = IsolatingReconciler(work, queue, clock, urgent_keys.__contains__)
    running = asyncio.create_task(Controller("work", isolating, queue, clock, workers=8).run())
    for key in keys:
        queue.add(key, urgent=key in urgent_keys)
    for _ in range(len(keys) * 4):
        await clock.advance(timedelta(seconds=0.5))
        await settle()
        if len(work.done) == len(keys):
            break
    await cancel({running})
    assert isolating.count_waiting() == 0
    return work


@pytest.mark.parametrize("seed", range(3))
async def test_the_keys_of_a_slow_namespace_start_in_their_order(seed: int) -> None:
    keys = [ObjectKey("slow", f"{number:02}") for number in range(60)]

    assert (await play(seed, keys)).started == keys


@pytest.mark.parametrize("seed", range(8))
async def test_no_key_is_forgotten(seed: int) -> None:
    keys = [ObjectKey(f"team-{number % (seed + 1)}", str(number)) for number in range(60)]

    assert (await play(seed, keys, urgent=0.1, failures=0.2)).done == set(keys)
