"""Tracks host names whose records can be deleted only after all sources are read.

They share one check. If a right is missing the wait can take days, and thousands of separate checks each second would
keep a processor busy.
"""

from collections.abc import Callable
from datetime import timedelta

from libdnsapi._sources.objects.endpoints import HostKey
from libdnsapi.runtime.clock import Clock

PERIOD = timedelta(seconds=1)


class WaitingHosts:
    """The host names whose deletions wait until all sources are read; used from one event loop."""

    def __init__(self, complete: Callable[[], bool], add: Callable[[HostKey], None], clock: Clock) -> None:
        """Start with no waiting host names. `complete` is True once all sources are read, and `add` queues a name."""
        self._complete = complete
        self._add = add
        self._clock = clock
        self._hosts: set[HostKey] = set()

    def put(self, host: HostKey) -> None:
        """Queue a name once all sources are read."""
        self._hosts.add(host)

    async def run(self) -> None:
        """Check regularly whether all sources are read, until cancelled."""
        while True:
            await self._clock.sleep(PERIOD)
            if self._hosts and self._complete():
                ready, self._hosts = sorted(self._hosts, key=str), set()
                for host in ready:
                    self._add(host)
