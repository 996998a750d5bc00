"""The time of a process. It begins at the API server's date, and then only counts the seconds that pass.

A node's date can be wrong, and can step. Due times are stored, and other processes on other nodes read them, so all
need the same time. The API server's date is the only one that they share, and Kubernetes's own timestamps come from it.

If that date steps too, the process keeps its time, so that no wait ends early. But it cannot do so for good: the step
may be a correction, or the whole machine may have been paused. `wait_for_lasting_step` tells when to start again.
"""

from collections.abc import Callable
from datetime import datetime, timedelta

import structlog

from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.kubernetes import DateRange

log = structlog.get_logger(__name__)

TOLERANCE = timedelta(seconds=10)
"""A smaller difference from the API server's date is no step."""
CHECK_PERIOD = timedelta(minutes=1)
LASTING = timedelta(minutes=15)
"""How long a step must last. A wrong date is often corrected by then, and the waits that nothing stores are over."""


class ClusterClock:
    """A `ProcessClock` whose time never steps. It shows the node's date only until the API server's first answer."""

    def __init__(self, node: Clock, server_date: Callable[[], DateRange | None]) -> None:
        """Take the node's clock, and a function that returns the API server's date once that is known."""
        self._node = node
        self._server_date = server_date
        self._origin: datetime | None = None
        """The time at which the monotonic clock showed zero."""

    def now(self) -> datetime:
        """Return the cluster's time in UTC."""
        elapsed = timedelta(seconds=self._node.monotonic())
        if self._origin is None:
            server = self._server_date()
            if server is None:
                return self._node.now()
            # The server tells only whole seconds. The node's date is more exact, if it fits.
            self._origin = server.nearest_to(self._node.now()) - elapsed
        return self._origin + elapsed

    def monotonic(self) -> float:
        """Return the node's monotonic seconds."""
        return self._node.monotonic()

    async def sleep(self, duration: timedelta) -> None:
        """Wait on the node's clock."""
        await self._node.sleep(duration)

    def estimate_true_date(self) -> datetime:
        """Return the date for certificates, Leases and signatures, which others compare with their own date.

        It is the middle one of three dates, so that one of them can be wrong. It can step, so no wait may use it.
        """
        own = self.now()
        return sorted((self._node.now(), own, own + self._measure_step()))[1]

    async def wait_for_lasting_step(self, has_waits: Callable[[], bool]) -> None:
        """Return when the API server's date has stepped for good, and a new process can safely begin with it.

        That is only when `has_waits` returns False, because the new date would end those waits early or late.
        """
        lasted = timedelta()
        while True:
            await self.sleep(CHECK_PERIOD)
            step = self._measure_step()
            if abs(step) <= TOLERANCE:
                lasted = timedelta()
                continue

            if not lasted:
                log.warning("the API server's date has moved", seconds=round(step.total_seconds()))
            lasted += CHECK_PERIOD
            if lasted > LASTING and not has_waits():
                return

    def _measure_step(self) -> timedelta:
        """Return how far the API server's date is ahead of this clock."""
        now, server = self.now(), self._server_date()
        return timedelta() if server is None else server.nearest_to(now) - now
