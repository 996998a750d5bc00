"""The clock of a machine whose date can be set."""

from datetime import datetime, timedelta

from libdnsapi.runtime._cluster_clock import ClusterClock
from libdnsapi.runtime.clock import Clock
from libdnsapi.testing.kubernetes import FakeKubernetes


class MovableClock:
    """Its date is `offset` ahead of the true one. Its monotonic time is always right."""

    def __init__(self, true: Clock, offset: timedelta = timedelta()) -> None:
        self._true, self.offset = true, offset
        self.monotonic, self.sleep = true.monotonic, true.sleep

    def now(self) -> datetime:
        return self._true.now() + self.offset


def start_process_clock(machine: Clock) -> ClusterClock:
    """Return the clock of a process that starts now, on the same machine as the API server."""
    clock = ClusterClock(machine, FakeKubernetes(machine).server_date)
    clock.now()
    return clock
