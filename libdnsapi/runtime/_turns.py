"""Lets a reconcile wait for a slow server without keeping one of its controller's workers busy.

A controller has as many turns as workers, and a reconcile runs only while it has one. Inside `stepped_aside` it has
none, and a new worker takes the next key. A reconcile that never steps aside is not affected.
"""

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from contextvars import ContextVar
from dataclasses import dataclass


@dataclass(slots=True)
class Turn:
    """One worker slot, which a reconcile needs in order to run."""

    turns: asyncio.Semaphore
    add_worker: Callable[[], None]
    held: bool = False
    replaced: bool = False
    """True if a new worker was started. The worker of this reconcile must end afterwards."""

    async def take(self) -> None:
        """Wait for a free turn."""
        await self.turns.acquire()
        self.held = True

    def give_up(self) -> None:
        """Free the turn, if this reconcile has one."""
        if self.held:
            self.held = False
            self.turns.release()


CURRENT: ContextVar[Turn | None] = ContextVar("turn", default=None)


@asynccontextmanager
async def stepped_aside() -> AsyncIterator[None]:
    """Let other keys be reconciled during the block. The caller must limit what waiting reconciles use."""
    turn = CURRENT.get()
    if turn is None or not turn.held:
        yield
        return
    turn.give_up()
    if not turn.replaced:
        turn.replaced = True
        turn.add_worker()
    try:
        yield
    except Exception:  # a cancelled reconcile does not go on, so it needs no turn
        await turn.take()
        raise
    await turn.take()
