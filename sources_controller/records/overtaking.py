"""Keeps a name published that moves to a namespace whose objects still wait for their turn."""

from collections import OrderedDict
from collections.abc import Callable, Collection

from libdnsapi.runtime.lines import FairLine
from libdnsapi.sources.objects.endpoints import HostKey, SourceKey


class ObjectLine(FairLine[SourceKey]):
    """The objects that wait for their evaluation. Each gets a rising number, and keeps it while it waits."""

    def __init__(self) -> None:
        """Start empty."""
        super().__init__(lambda source: source.namespace)
        self.last_number = 0
        self._numbers: OrderedDict[SourceKey, int] = OrderedDict()

    def put(self, key: SourceKey, *, urgent: bool) -> None:
        """Add an object, unless it waits already."""
        super().put(key, urgent=urgent)
        if key not in self._numbers:
            self.last_number += 1
            self._numbers[key] = self.last_number

    def take(self) -> SourceKey:
        """Remove and return the next object."""
        key = super().take()
        del self._numbers[key]
        return key

    def has_passed(self, number: int) -> bool:
        """Return True if no object waits that has this number or a lower one."""
        oldest = next(iter(self._numbers.values()), None)
        return oldest is None or oldest > number


class Overtaking:
    """Decides whether a deletion would overtake its successor. Used from one event loop."""

    def __init__(self, objects: ObjectLine, hosts: FairLine[HostKey], is_published: Callable[[HostKey], bool]) -> None:
        """Take the lines of the objects and host names that wait for their turn."""
        self._objects = objects
        self._hosts = hosts
        self._is_published = is_published
        self._awaited: dict[HostKey, tuple[Collection[str], int]] = {}
        """The planned deletions of each name, and the number of the last object that they wait for."""

    def may_have_successor(self, host: HostKey, deletions: Collection[str]) -> bool:
        """Return True if another namespace may have asked for this name, and still waits to create its RecordSet.

        Core hands a record over only to a RecordSet that exists. So a deletion must not overtake that creation. Call
        this only once the caches have every object that existed when the deletions were planned.
        """
        known, number = self._awaited.get(host, ((), 0))
        if known != deletions:
            number = self._objects.last_number
            self._awaited[host] = deletions, number
        # Nobody knows yet which names these objects ask for. Later ones do not count, or the wait might never end.
        if not self._objects.has_passed(number):
            return True
        for namespace in self._hosts.flooding:
            other = HostKey(namespace, host.hostname)
            if other in self._hosts and not self._is_published(other):
                return True
        return False

    def forget(self, host: HostKey) -> None:
        """Note that a name has no deletions to wait with."""
        self._awaited.pop(host, None)
