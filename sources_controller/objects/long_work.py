"""Lets the Lease and other teams through while a large object is evaluated, which can take seconds."""

import asyncio
import sys
from collections import Counter
from collections.abc import AsyncIterator, Callable
from concurrent import futures
from contextlib import asynccontextmanager

from libdnsapi.runtime.workers import worker_released

SLICE_SECONDS = 0.02
"""How long the thread computes alone before the event loop has its next turn."""
SWITCH_SECONDS = 0.0002
"""Each system call of the loop gives the interpreter to the thread for this long. By default that is 5 ms, so that one
busy turn of the loop could outlast the Lease."""


class LongWork:
    """The evaluations of large objects, and the objects that wait behind them. Used from one event loop."""

    def __init__(self) -> None:
        """Start without work."""
        sys.setswitchinterval(SWITCH_SECONDS)
        self._lines: dict[str, asyncio.Lock] = {}
        self._lengths: Counter[str] = Counter()
        self._computing = asyncio.Lock()

    @asynccontextmanager
    async def keep_order(self, namespace: str, *, is_long: bool) -> AsyncIterator[None]:
        """Run a block after the earlier ones of its namespace. Those of other namespaces do not wait for it.

        If an object that gives up a name overtook one that asks for it, their RecordSet would be deleted.
        """
        if not is_long and namespace not in self._lines:
            yield
            return

        line = self._lines.setdefault(namespace, asyncio.Lock())
        self._lengths[namespace] += 1
        async with worker_released():
            try:
                async with line:
                    yield
            finally:
                self._lengths[namespace] -= 1
                if not self._lengths[namespace]:
                    del self._lengths[namespace]
                    del self._lines[namespace]

    async def compute[T](self, prepare: Callable[[], Callable[[], T]]) -> T:
        """Call `prepare` on the event loop, and the function that it returns in a thread. That must read no cache."""
        # One at a time, because each needs much memory, and Python runs only one thread at a time anyway.
        async with self._computing:
            executor = futures.ThreadPoolExecutor(max_workers=1, thread_name_prefix="sources-large")
            result = executor.submit(prepare())
            executor.shutdown(wait=False)
            # Waiting in slices ties the thread's progress to the turns of the loop, also under a clock that tests move.
            while not futures.wait([result], SLICE_SECONDS).done:  # noqa: ASYNC110 — each round waits for the thread
                await asyncio.sleep(0)
            return result.result()
