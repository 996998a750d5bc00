"""Logs once after a start how many published names the settings hide: a mistyped filter hides them all."""

from collections.abc import Callable
from datetime import timedelta

import structlog

from libdnsapi.runtime.clock import Clock
from libdnsapi.sources.objects.endpoints import LEFT_OUT_BY_FILTER, HostKey
from libdnsapi.sources.records.withholding import Held
from sources_controller.objects.grace import Grace

PERIOD = timedelta(seconds=2)

log = structlog.get_logger(__name__)


class FilterWarning:
    """A background task that checks once, after all sources are evaluated and their names are planned."""

    def __init__(self, complete: Callable[[], bool], grace: Grace[HostKey, Held], clock: Clock) -> None:
        """Prepare the check for filtered-out names. `complete` returns True once all sources are read."""
        self._complete = complete
        self._grace = grace
        self._clock = clock

    async def run(self) -> None:
        """Wait until all sources are read, log the warning, then wait to be cancelled."""
        await self._clock.sleep(PERIOD)
        while not self._complete():
            await self._clock.sleep(PERIOD)
        await self._clock.sleep(PERIOD)
        hidden = {host: end for host, (_, cause), end in self._grace.running() if cause.reason == LEFT_OUT_BY_FILTER}
        if hidden:
            until = self._grace.until(min(hidden.values(), key=lambda end: end.left))
            log.warning("filters hide published names; their records are kept for now", names=len(hidden), kept=until)
        while True:
            await self._clock.sleep(timedelta(days=1))
