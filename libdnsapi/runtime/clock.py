"""The clock as an argument. Only this module reads the system's clock, so tests can use their own."""

import asyncio
import sys
import time
from collections.abc import AsyncGenerator, Awaitable, Sequence
from datetime import UTC, datetime, timedelta
from typing import Protocol

BATCH = 500
"""The number of objects processed without a pause. This takes some milliseconds, while leases and probes wait."""


class Clock(Protocol):
    """The clock that the runtime needs."""

    def now(self) -> datetime:
        """Return the current time in UTC, with its time zone."""
        ...

    def monotonic(self) -> float:
        """Return seconds that never decrease. Only differences between them have a meaning."""
        ...

    async def sleep(self, duration: timedelta) -> None:
        """Wait. With zero or a negative duration, only give other tasks a turn."""
        ...


class ProcessClock(Clock, Protocol):
    """The clock of a `Manager`. Its `now` never steps, so it suits our own waits, but can fall behind the true date."""

    def estimate_true_date(self) -> datetime:
        """Return the date for certificates, Leases and signatures, which others compare with their own date."""
        ...


class SystemClock:
    """The clock of the node. Its date can step, so services use the clock of their `Manager`."""

    def now(self) -> datetime:
        """Return the current time in UTC, with its time zone."""
        return datetime.now(UTC)

    def monotonic(self) -> float:
        """Return the system's monotonic seconds. On Linux, they include the time in which it was suspended."""
        if sys.platform == "linux":
            return time.clock_gettime(time.CLOCK_BOOTTIME)
        return time.monotonic()

    async def sleep(self, duration: timedelta) -> None:
        """Wait on the event loop."""
        await asyncio.sleep(max(0.0, duration.total_seconds()))


async def in_batches[R](objects: Sequence[R]) -> AsyncGenerator[Sequence[R]]:
    """Yield a sequence in parts of BATCH items, and give other tasks a turn between them."""
    for start in range(0, len(objects), BATCH):
        if start:
            await asyncio.sleep(0)
        yield objects[start : start + BATCH]


async def bounded[R](clock: Clock, limit: timedelta, work: Awaitable[R]) -> R:
    """Await `work` for at most `limit`. Then cancel it and raise TimeoutError.

    If `work` ignores the cancellation, it continues in the background, and nobody waits for it.
    """
    task = asyncio.ensure_future(work)
    task.add_done_callback(_look_away)
    alarm = asyncio.ensure_future(clock.sleep(limit))
    try:
        await asyncio.wait({task, alarm}, return_when=asyncio.FIRST_COMPLETED)
        if not task.done():
            raise TimeoutError
        return task.result()
    finally:
        alarm.cancel()
        task.cancel()


def _look_away[R](task: asyncio.Future[R]) -> None:
    """Read the error of an abandoned task, so that asyncio does not report it as unhandled."""
    if not task.cancelled():
        task.exception()


def micro_time(moment: datetime) -> str:
    """Return a MicroTime in the API server's form, such as `2026-01-02T03:04:05.000006Z`."""
    return moment.astimezone(UTC).strftime("%Y-%m-%dT%H:%M:%S.%fZ")
