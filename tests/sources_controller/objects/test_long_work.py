"""A line of large objects leaves the event loop time for the other teams."""

import asyncio
from datetime import timedelta

from libdnsapi.testing.clock import FakeClock, settle
from sources_controller.objects.long_work import REST_SECONDS, LongWork


async def test_the_thread_rests_between_two_evaluations() -> None:
    clock = FakeClock()
    work = LongWork(clock)
    first = await work.compute(lambda: clock.monotonic)

    second = asyncio.create_task(work.compute(lambda: clock.monotonic))
    await settle()
    await clock.advance(timedelta(seconds=REST_SECONDS))

    assert await second == first + REST_SECONDS
