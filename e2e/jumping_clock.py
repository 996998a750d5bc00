"""A clock that jumps over each wait."""

import asyncio
from datetime import timedelta

from libdnsapi.testing.clock import FakeClock


class JumpingClock(FakeClock):
    """Each sleep moves the time forward, and ends at once."""

    async def sleep(self, duration: timedelta) -> None:
        """Move the time forward, and let other tasks run once."""
        self.jump(max(duration, timedelta(microseconds=1)))
        await asyncio.sleep(0)
