"""A clock for code that pauses between two calls."""

import asyncio
from datetime import timedelta

from libdnsapi.testing.clock import FakeClock


class JumpingClock(FakeClock):
    """Each sleep moves the time forward, and ends at once."""

    async def sleep(self, duration: timedelta) -> None:
        self.jump(max(duration, timedelta(microseconds=1)))
        await asyncio.sleep(0)
