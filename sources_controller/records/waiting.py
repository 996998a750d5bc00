"""Tracks host names whose records can be deleted only after all sources are read.

They share one check. If a right is missing the wait can take days, and thousands of separate checks each second would
keep a processor busy.
"""

from collections.abc import Callable
from datetime import timedelta

from libdnsapi.runtime.clock import Clock
from libdnsapi.sources.objects.endpoints import HostKey

PERIOD = timedelta(seconds=1)


class WaitingHosts:
    """The host names whose deletions wait until all sources are read; used from one event loop."""

    def __init__(self, complete: Callable[[str], bool], add: Callable[[HostKey], None], clock: Clock) -> None:
        """Start with no waiting host names. `add` queues a name.

        `complete` is True once all sources are read that the deletions of a namespace wait for.
        """
        self._complete = complete
        self._add = add
        self._clock = clock
        self._hosts: dict[str, set[HostKey]] = {}

    def put(self, host: HostKey) -> None:
        """Queue a name once all sources are read."""
        self._hosts.setdefault(host.namespace, set()).add(host)

    async def run(self) -> None:
        """Check regularly whether all sources are read, until cancelled."""
        while True:
            await self._clock.sleep(PERIOD)
            for namespace in sorted(filter(self._complete, self._hosts)):
                for host in sorted(self._hosts.pop(namespace), key=str):
                    self._add(host)
