"""Tracks which kinds the cluster serves, and starts and stops the watches accordingly."""

import asyncio
from collections.abc import Callable
from typing import Any

from libdnsapi.runtime.informer import Informer
from libdnsapi.sources.objects.installed import CustomResourceDefinition, KindTable, kind_table
from libdnsapi.sources.objects.watches import Watch


class KindDiscovery:
    """The runnable that turns changes of CustomResourceDefinitions into watches that start and stop."""

    def __init__(
        self,
        definitions: Informer[CustomResourceDefinition],
        watches: list[Watch[Any]],
        changed: Callable[[KindTable], None],
    ) -> None:
        """Listen for changes of CRDs. `changed` is called with each new table of served kinds."""
        self.table = KindTable()
        self._definitions = definitions
        self._watches = watches
        self._changed = changed
        self._events = asyncio.Event()
        definitions.add_listener(lambda _: self._events.set())

    @property
    def done(self) -> bool:
        """True once the watches are based on a complete list of the served kinds."""
        return self._definitions.synced.is_set() and not self._events.is_set()

    async def run(self) -> None:
        """Track the served kinds until cancelled."""
        await self._definitions.synced.wait()
        self._events.set()
        while True:
            await self._events.wait()
            self._refresh()
            self._events.clear()

    def _refresh(self) -> None:
        store = self._definitions.store
        keys = store.keys()
        table = kind_table(crd for key in keys if (crd := store.get(key)) is not None)
        for watch in self._watches:
            watch.follow(table)
        if table != self.table:
            self.table = table
            self._changed(table)
