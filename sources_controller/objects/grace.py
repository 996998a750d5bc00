"""Grace times: how long records stay after a cause for their deletion appeared."""

from collections.abc import Hashable, Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta

from libdnsapi.runtime.clock import Clock
from libdnsapi.sources.objects.waits import Wait

_MINUTE = 60


@dataclass(frozen=True, slots=True)
class End:
    """The end of a grace time, and the time left."""

    moment: datetime
    left: timedelta

    @property
    def is_over(self) -> bool:
        """True if no grace time is left."""
        return self.left <= timedelta()


class Grace[K: Hashable, C: Hashable]:
    """The grace times by key and cause. They restart with each process."""

    def __init__(self, clock: Clock, length: timedelta) -> None:
        """Start with no running grace times."""
        self._clock = clock
        self._length = length
        self._since: dict[K, dict[C, tuple[float, datetime]]] = {}

    @property
    def length(self) -> timedelta:
        """The grace time."""
        return self._length

    def ends(self, key: K, causes: Iterable[C]) -> dict[C, End]:
        """Return when the grace time of each of these causes ends. All other causes of the key are dropped."""
        before = self._since.pop(key, {})
        now = self._clock.monotonic(), self._clock.now()
        since = {cause: before.get(cause, now) for cause in causes}
        if since:
            self._since[key] = since
        return {cause: self._end(cause, started, now[0]) for cause, started in since.items()}

    def causes(self, key: K) -> list[C]:
        """Return the causes for which a key has a grace time, running or over."""
        return list(self._since.get(key, ()))

    def since(self, start: datetime) -> End:
        """Return the end of a grace time whose start is stored in the cluster."""
        return End(start + self._length, start + self._length - self._clock.now())

    def running(self) -> list[tuple[K, C, End]]:
        """Return all grace times that are not over, by key and cause."""
        now = self._clock.monotonic()
        running = []
        for key, starts in self._since.items():
            for cause, started in starts.items():
                end = self._end(cause, started, now)
                if not end.is_over:
                    running.append((key, cause, end))
        return running

    def _end(self, cause: C, started: tuple[float, datetime], now: float) -> End:
        length = cause.length if isinstance(cause, Wait) and cause.length is not None else self._length
        return End(started[1] + length, length - timedelta(seconds=now - started[0]))

    def until(self, end: End) -> str:
        """Format the end of a grace time for messages: `until 15:20 UTC (5m)`."""
        seconds = int(self._length.total_seconds())
        length = f"{seconds // _MINUTE}m" if seconds and seconds % _MINUTE == 0 else f"{seconds}s"
        return f"until {end.moment:%H:%M} UTC ({length})"
