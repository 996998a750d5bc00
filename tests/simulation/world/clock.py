"""Virtual time: the event loop jumps to its next timer when nothing can run."""

import asyncio
from collections import defaultdict
from datetime import datetime, timedelta

import async_solipsism

from libdnsapi.testing.clock import START
from tests.libdnsapi.runtime.dates import MovableClock


class VirtualClock:
    """An event loop without sockets, and its time as a `Clock`. This is the true time, in which judges measure."""

    def __init__(self) -> None:
        self.loop = async_solipsism.EventLoop()
        self.nodes = defaultdict[str, list[MovableClock]](list)
        """By the name of a process: the clock of each node on which one runs."""

    def monotonic(self) -> float:
        return self.loop.time()

    def now(self) -> datetime:
        return START + timedelta(seconds=self.loop.time())

    async def sleep(self, duration: timedelta) -> None:
        """Always let time pass: a timer that is due in less than a microsecond would otherwise never be due."""
        await asyncio.sleep(max(1e-6, duration.total_seconds()))

    def close(self) -> None:
        """Cancel everything that still runs."""
        while tasks := asyncio.all_tasks(self.loop):
            for task in tasks:
                task.cancel()
            self.loop.run_until_complete(asyncio.wait(tasks))
        self.loop.close()
