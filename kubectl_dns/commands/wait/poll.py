"""What one poll has read. Nothing is read twice in it, or before it is needed."""

from collections.abc import Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.commands.wait.rows import Goal
from kubectl_dns.objects import availability, reading
from kubectl_dns.objects.availability import KnownPlaces
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.shared.sources.reading import SourceReader
from kubectl_dns.terminal.errors import FORBIDDEN, RequestError
from libdnsapi.api.meta import ObjectKey

if TYPE_CHECKING:
    from kubectl_dns.shared.diagnosis.view import View

MOST_GETS = 10
"""For more RecordSets than this, one list of their namespace is cheaper than a request for each."""


class Poll:
    """Reads the cluster for one round of `wait`."""

    def __init__(
        self, cluster: Cluster, reader: SourceReader, goal: Goal, servers: Sequence[str], *, is_stalled: bool
    ) -> None:
        """With `is_stalled`, the controllers have had their time to write what is missing."""
        self.cluster = cluster
        self.goal = goal
        self.servers = servers
        self.is_stalled = is_stalled
        self.reader = reader
        self.record_sets = reading.ModelReader(cluster, RecordSet)
        self.notes: list[str] = []
        """What the user is told before the rows, if this poll is the last."""
        self._views: dict[str, View] = {}
        self._zones: dict[ObjectKey, Zone | None] = {}
        self._zone_reader = reading.ModelReader(cluster, Zone)
        self._places = availability.PlaceReader(cluster)

    @property
    def dns(self) -> Sequence[str] | None:
        """The name servers as the list of problems takes them: None for no query, and none for each Zone's own."""
        return self.servers if self.goal is Goal.RESOLVABLE else None

    def view(self, namespace: str) -> "View":
        """Return all that decides about the names of a namespace. That is much, so RecordSets seldom ask for it."""
        from kubectl_dns.shared.diagnosis.view import read_view  # noqa: PLC0415 — slow imports that a live RecordSet does not need

        for view in self._views.values():
            if view.namespace == namespace or (view.whole and view.context.has_all_zones):
                return view
        view = read_view(self.cluster, namespace, None)
        self._views[namespace] = replace(view, context=replace(view.context, reader=self.reader))
        return self._views[namespace]

    def zone(self, key: ObjectKey) -> Zone | None:
        """Return a Zone, or None if it does not exist or may not be read."""
        if key not in self._zones:
            self._zones[key] = self._zone_reader.find_readable(key)
        return self._zones[key]

    def places(self, namespace: str) -> KnownPlaces:
        """Return the Zones that a namespace knows of."""
        return self._places.read(namespace)

    def find_record_sets(self, keys: Sequence[ObjectKey]) -> dict[ObjectKey, RecordSet | None]:
        """Return these RecordSets, with None for those that do not exist."""
        if len(keys) > MOST_GETS:
            listed = self._list_namespaces({key.namespace for key in keys})
            if listed is not None:
                return {key: listed.get(key) for key in keys}
        return {key: reading.find_object(self.cluster, RecordSet, key) for key in keys}

    def _list_namespaces(self, namespaces: set[str]) -> dict[ObjectKey, RecordSet] | None:
        """Return the RecordSets of these namespaces, or None if the user may only get them one by one."""
        listed: dict[ObjectKey, RecordSet] = {}
        try:
            for namespace in namespaces:
                listed |= reading.index_by_key(self.record_sets.list_namespace(namespace))
        except RequestError as error:
            if error.status != FORBIDDEN:
                raise
            return None
        return listed
