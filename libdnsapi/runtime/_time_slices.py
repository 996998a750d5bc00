"""Keeps a long queue from blocking the event loop.

A reconcile that finds nothing to do computes without waiting. After a start, the queue holds many such keys. Without
pauses between them, the process would neither renew its lease nor answer its probes.
"""

import asyncio
from datetime import timedelta

from libdnsapi.runtime.clock import Clock

SLICE_SECONDS = 0.1
PAUSE = timedelta(milliseconds=20)
"""How long the workers pause after a time slice. It is long enough for a request to the API server."""


class TimeSlices:
    """Lets the workers of one controller compute for one slice of time, and then makes all of them pause."""

    def __init__(self, clock: Clock) -> None:
        """Begin with no time used."""
        self._clock = clock
        self._line = asyncio.Lock()
        self._began: float | None = None
        self._used = 0.0
        self._interrupted = 0
        """How many reconciles are in the middle of a computation."""

    async def enter(self) -> None:
        """Wait until a reconcile may start. Workers pass in the order of their arrival."""
        async with self._line:
            await self._await_computations()
            if self._used + self._running() > SLICE_SECONDS:
                await self._clock.sleep(PAUSE)
                self._used = 0.0
            if self._began is None:
                self._began = self._clock.monotonic()
                asyncio.get_running_loop().call_soon(self._loop_turned)

    async def interrupt(self) -> None:
        """Give the event loop a turn in the middle of a reconcile's computation."""
        self._interrupted += 1
        try:
            await asyncio.sleep(0)
        finally:
            self._interrupted -= 1

    async def _await_computations(self) -> None:
        """Let interrupted computations end first, for at most one slice.

        If all workers computed side by side, each turn of the loop would be long, and a request needs several turns.
        """
        deadline = self._clock.monotonic() + SLICE_SECONDS
        while self._interrupted and self._clock.monotonic() < deadline:  # noqa: ASYNC110 — each turn is one of their steps
            await asyncio.sleep(0)

    def _running(self) -> float:
        return 0.0 if self._began is None else self._clock.monotonic() - self._began

    def _loop_turned(self) -> None:
        self._used, self._began = self._running(), None
