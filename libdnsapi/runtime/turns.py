"""Limits how many reconciles of a controller run at once, and lets a long one give way to the event loop.

A controller has as many turns as workers, and a reconcile runs only while it has one. Inside `worker_released` it has
none, and a new worker takes the next key.
"""

import asyncio
from collections.abc import Callable
from contextvars import ContextVar
from dataclasses import dataclass

from libdnsapi.runtime._time_slices import TimeSlices


@dataclass(slots=True)
class Turn:
    """One worker slot, which a reconcile needs in order to run."""

    turns: asyncio.Semaphore
    add_worker: Callable[[], None]
    slices: TimeSlices
    held: bool = False
    replaced: bool = False
    """True if a new worker was started. The worker of this reconcile must end afterwards."""

    async def take(self) -> None:
        """Wait for a free worker slot and take it."""
        await self.turns.acquire()
        self.held = True

    def give_up(self) -> None:
        """Release the worker slot, if this reconcile holds one."""
        if self.held:
            self.held = False
            self.turns.release()


CURRENT: ContextVar[Turn | None] = ContextVar("turn", default=None)


async def interrupt_computation() -> None:
    """Give the event loop a turn. Call it between the steps of a long computation in a reconcile."""
    turn = CURRENT.get()
    if turn is None:
        await asyncio.sleep(0)
    else:
        await turn.slices.interrupt()
