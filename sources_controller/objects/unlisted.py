"""Tracks the kinds that cannot be listed. All deletions wait for them, and the pipelines say so in their status."""

from collections.abc import Callable, Sequence
from datetime import timedelta
from typing import Any

from libdnsapi.runtime.barrier import Barrier
from libdnsapi.runtime.clock import Clock
from libdnsapi.sources.objects.endpoints import HostKey
from libdnsapi.sources.objects.watches import Watch
from sources_controller.objects.watches import list_caches

PERIOD = timedelta(seconds=5)
PATIENCE = timedelta(seconds=20)
"""A shorter wait is not reported, or each start would write all statuses twice."""


class UnlistedKinds:
    """The kinds that have had no list since their watch began, or whose caches cannot be compared with the server."""

    def __init__(
        self, watches: Sequence[Watch[Any]], barrier: Barrier[HostKey], changed: Callable[[], None], clock: Clock
    ) -> None:
        """Start without a result. `changed` is called whenever `names` has changed."""
        self.names: tuple[str, ...] | None = None
        """Each as `Kind.group`. None while it is too early to tell."""
        self._watches = watches
        self._barrier = barrier
        self._changed = changed
        self._clock = clock
        self._unsettled_since: dict[str, float] = {}

    async def run(self, is_discovered: Callable[[], bool]) -> None:
        """Look regularly, until cancelled. `is_discovered` is True once the watches know which kinds are served."""
        while True:
            await self._clock.sleep(PERIOD)
            if is_discovered():
                self._refresh()

    def _refresh(self) -> None:
        now = self._clock.monotonic()
        unsettled = [_spell_kind(watch) for watch in self._watches if not watch.settled]
        self._unsettled_since = {name: self._unsettled_since.get(name, now) for name in unsettled}

        overdue = {name for name, since in self._unsettled_since.items() if now - since >= PATIENCE.total_seconds()}
        late_caches = self._barrier.list_late_caches(PATIENCE)
        for watch in self._watches:
            if any(cache in late_caches for cache in list_caches([watch])):
                overdue.add(_spell_kind(watch))

        if self.names is None and unsettled and not overdue:
            return  # The statuses keep what the last process has found.
        names = tuple(sorted(overdue))
        if names != self.names:
            self.names = names
            self._changed()


def _spell_kind(watch: Watch[Any]) -> str:
    """Return the name that `kubectl get` takes. Two API groups have a Gateway."""
    kind = watch.kind.kind if watch.resource is None else watch.resource.kind
    return f"{kind}.{watch.kind.group}".removesuffix(".")
