"""Tracks the host names that keep an address which no load balancer reports, for the status of their pipelines."""

from collections.abc import Callable, Collection

from libdnsapi.api.meta import ObjectKey
from libdnsapi.sources.objects.endpoints import HostKey


class KeptNames:
    """The kept host names of each pipeline; used from one event loop."""

    def __init__(self, changed: Callable[[ObjectKey], None]) -> None:
        """Start empty. `changed` is called with a pipeline whose names have changed."""
        self._changed = changed
        self._hosts: dict[ObjectKey, set[HostKey]] = {}

    def put(self, host: HostKey, pipelines: Collection[ObjectKey]) -> None:
        """Note which pipelines keep a host name now."""
        before = {key for key, hosts in self._hosts.items() if host in hosts}
        for key in sorted(before.symmetric_difference(pipelines)):
            self._hosts.setdefault(key, set()).symmetric_difference_update({host})
            if not self._hosts[key]:
                del self._hosts[key]
            self._changed(key)

    def of(self, pipeline: ObjectKey) -> tuple[str, ...]:
        """Return a pipeline's kept names as `namespace/hostname`, sorted."""
        return tuple(sorted(map(str, self._hosts.get(pipeline, ()))))
