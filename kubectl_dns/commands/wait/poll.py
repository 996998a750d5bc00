"""What one poll has read. Nothing is read twice in it, or before it is needed."""

from collections.abc import Sequence

from kubectl_dns.client.cluster import object_path
from kubectl_dns.commands.wait.rows import Goal
from kubectl_dns.inputs.typed_names import RecordFinder
from kubectl_dns.objects import reading
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.diagnosis.outlooks import Surroundings
from kubectl_dns.shared.sources.reading import SourceReader
from kubectl_dns.terminal.errors import FORBIDDEN, RequestError
from libdnsapi.api.meta import ObjectKey

MOST_GETS = 10
"""For more RecordSets than this, one list of their namespace is cheaper than a request for each."""


class Poll(Surroundings):
    """Reads the cluster for one round of `wait`."""

    def __init__(
        self, reader: SourceReader, goal: Goal, servers: Sequence[str], *, is_stalled: bool, is_narrow: bool
    ) -> None:
        """With `is_stalled`, the controllers have had their time to write what is missing."""
        super().__init__(reader, is_narrow=is_narrow)
        self.goal = goal
        self.servers = servers
        self.is_stalled = is_stalled
        self.record_sets = reading.ModelReader(self.cluster, RecordSet)
        self.finder = RecordFinder(self.cluster)
        self.notes: list[str] = []
        """What the user is told before the rows, if this poll is the last."""

    @property
    def dns(self) -> Sequence[str] | None:
        """The name servers as the list of problems takes them: None for no query, and none for each Zone's own."""
        return self.servers if self.goal is Goal.RESOLVABLE else None

    def find_record_sets(self, keys: Sequence[ObjectKey]) -> dict[ObjectKey, RecordSet | None]:
        """Return these RecordSets, with None for those that do not exist."""
        known = self.finder.record_sets
        found = self._read_record_sets([key for key in keys if key not in known])
        return {key: known.get(key) or found[key] for key in keys}

    def _read_record_sets(self, keys: Sequence[ObjectKey]) -> dict[ObjectKey, RecordSet | None]:
        if len(keys) > MOST_GETS:
            listed = self._list_namespaces({key.namespace for key in keys})
            if listed is not None:
                return {key: listed.get(key) for key in keys}
        with self.cluster.read_ahead(*(object_path("recordsets", key.name, key.namespace) for key in keys)):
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
