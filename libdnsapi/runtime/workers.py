"""Lets a reconcile wait for a slow server without keeping one of its controller's workers busy."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from libdnsapi.runtime.turns import CURRENT


@asynccontextmanager
async def worker_released() -> AsyncIterator[None]:
    """Let other keys be reconciled during the block. The caller must limit its own connections and memory."""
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
