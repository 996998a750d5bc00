"""The evaluations of all source objects, by object and by host name.

Used from one event loop. After a start, nothing is deleted until every object has been evaluated.
"""

from collections import Counter
from collections.abc import Iterator, KeysView, Sequence
from dataclasses import replace

from libdnsapi.sources.objects.addresses import Addresses
from libdnsapi.sources.objects.endpoints import HostKey, SourceEndpoint, SourceEvaluation, SourceKey
from libdnsapi.sources.objects.readings import DEFAULT, Reading


class Evaluations:
    """The evaluations of all source objects."""

    def __init__(self) -> None:
        """Start with no evaluated source objects."""
        self._evaluations: dict[SourceKey, SourceEvaluation] = {}
        self._by_host: dict[HostKey, tuple[SourceKey, ...]] = {}
        """Most names have one object, and a set would need four times the memory."""
        self._namespaces_by_name: Counter[str] = Counter()
        """How many namespaces ask for each host name."""
        self._fresh: dict[str, set[SourceKey]] = {}
        """The objects that were never evaluated, by namespace."""
        self.addresses = Addresses()

    def __iter__(self) -> Iterator[SourceEvaluation]:
        """Iterate over a copy of the evaluations."""
        return iter(list(self._evaluations.values()))

    @property
    def pending_namespaces(self) -> KeysView[str]:
        """The namespaces with an object that was never evaluated."""
        return self._fresh.keys()

    def count_pending(self, namespace: str, *, apart_from: SourceKey | None = None) -> int:
        """Return how many objects of a namespace were never evaluated."""
        fresh = self._fresh.get(namespace, ())
        return len(fresh) - (apart_from in fresh)

    def expect(self, key: SourceKey) -> None:
        """Note that an object exists and has not been evaluated yet."""
        if key not in self._evaluations:
            self._fresh.setdefault(key.namespace, set()).add(key)

    def get(self, key: SourceKey) -> SourceEvaluation | None:
        """Return the last evaluation of an object."""
        return self._evaluations.get(key)

    def put(self, evaluation: SourceEvaluation) -> set[HostKey]:
        """Store an evaluation. Return the host names that the object published before or publishes now."""
        key = evaluation.source
        before = self.remove(key)
        self._evaluations[key] = evaluation
        self.addresses.add(endpoint for version in evaluation.versions for endpoint in version.endpoints)
        now = _hosts(evaluation)
        for host in now:
            if host not in self._by_host:
                self._namespaces_by_name[host.hostname] += 1
            self._by_host[host] = (*self._by_host.get(host, ()), key)
        return before | now

    def remove(self, key: SourceKey) -> set[HostKey]:
        """Forget an object and return the host names that it published."""
        fresh = self._fresh.get(key.namespace, set())
        fresh.discard(key)
        if not fresh:
            self._fresh.pop(key.namespace, None)
        old = self._evaluations.pop(key, None)
        if old is None:
            return set()
        self.addresses.remove(endpoint for version in old.versions for endpoint in version.endpoints)
        hosts = _hosts(old)
        for host in hosts:
            self._by_host[host] = tuple(source for source in self._by_host[host] if source != key)
            if not self._by_host[host]:
                self._forget_host(host)
        return hosts

    def _forget_host(self, host: HostKey) -> None:
        del self._by_host[host]
        self._namespaces_by_name[host.hostname] -= 1
        if not self._namespaces_by_name[host.hostname]:
            del self._namespaces_by_name[host.hostname]

    def is_asked_for(self, host: HostKey) -> bool:
        """Return True if an object asks for a host name in its namespace."""
        return host in self._by_host

    def is_requested(self, hostname: str) -> bool:
        """Return True if an object of any namespace asks for a host name."""
        return hostname in self._namespaces_by_name

    def sources(self, kind: str) -> list[SourceKey]:
        """Return all evaluated objects of a kind."""
        return [key for key in self._evaluations if key.kind == kind]

    def hosts(self) -> list[HostKey]:
        """Return all host names that any object publishes."""
        return list(self._by_host)

    def endpoints(self, host: HostKey, readings: Sequence[Reading]) -> tuple[SourceEndpoint, ...]:
        """Return the endpoints of a host name, including withheld ones, in the order of their objects."""
        sources = sorted(self._by_host.get(host, ()), key=str)
        return tuple(endpoint for source in sources for endpoint in _as_read(self._evaluations[source], host, readings))

    def lapsed(self, host: HostKey) -> set[SourceKey]:
        """Return the source objects that ask for a host name, and whose grace time for keeping records is over."""
        return {source for source in self._by_host.get(host, ()) if self._evaluations[source].has_lapsed}

    def is_held(self, key: SourceKey, host: HostKey, reading: Reading = DEFAULT) -> bool:
        """Whether an object must keep its records of a name: it is held, or not evaluated yet."""
        evaluation = self._evaluations.get(key)
        if evaluation is None:
            return key in self._fresh.get(key.namespace, ())
        if (hold := evaluation.under(reading).hold) is None:
            return False
        return not (hold.lost_names and evaluation.under(reading).find_endpoints(host.hostname))


def _as_read(evaluation: SourceEvaluation, host: HostKey, readings: Sequence[Reading]) -> list[SourceEndpoint]:
    """Return a source object's endpoints for a host name, once for each `spec.compatibility` setting if they differ."""
    first, *others = found = [evaluation.under(reading).find_endpoints(host.hostname) for reading in readings]
    if all(endpoints == first for endpoints in others):
        return first
    marked = []
    for reading, endpoints in zip(readings, found, strict=True):
        marked += [replace(endpoint, reading=reading) for endpoint in endpoints]
    return marked


def _hosts(evaluation: SourceEvaluation) -> set[HostKey]:
    return {HostKey(evaluation.source.namespace, name) for name in evaluation.names}
