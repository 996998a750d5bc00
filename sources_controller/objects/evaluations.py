"""The evaluations of all source objects, by object and by host name.

Used from one event loop. After a start, nothing is deleted until every object has been evaluated.
"""

from collections.abc import Iterable

from sources_controller.objects.addresses import Addresses
from sources_controller.objects.endpoints import SourceEndpoint, SourceEvaluation, SourceKey
from sources_controller.records.recordsets import HostKey


class Evaluations:
    """The evaluations of all source objects."""

    def __init__(self) -> None:
        """Start empty."""
        self._evaluations: dict[SourceKey, SourceEvaluation] = {}
        self._by_host: dict[HostKey, set[SourceKey]] = {}
        self._fresh: set[SourceKey] = set()
        self.addresses = Addresses()

    @property
    def held(self) -> list[SourceKey]:
        """The objects that currently keep their published records unchanged."""
        return [key for key, evaluation in list(self._evaluations.items()) if evaluation.hold is not None]

    @property
    def has_pending(self) -> bool:
        """Whether there is an object that was never evaluated."""
        return bool(self._fresh)

    def expect(self, key: SourceKey) -> None:
        """Note that an object exists and has not been evaluated yet."""
        if key not in self._evaluations:
            self._fresh.add(key)

    def get(self, key: SourceKey) -> SourceEvaluation | None:
        """Return the last evaluation of an object."""
        return self._evaluations.get(key)

    def put(self, evaluation: SourceEvaluation) -> set[HostKey]:
        """Store an evaluation. Return the host names that the object published before or publishes now."""
        key = evaluation.source
        before = self.remove(key)
        self._evaluations[key] = evaluation
        self.addresses.add(evaluation.endpoints)
        now = hosts_of(_asked(evaluation))
        for host in now:
            self._by_host.setdefault(host, set()).add(key)
        return before | now

    def remove(self, key: SourceKey) -> set[HostKey]:
        """Forget an object and return the host names that it published."""
        self._fresh.discard(key)
        old = self._evaluations.pop(key, None)
        if old is None:
            return set()
        self.addresses.remove(old.endpoints)
        hosts = hosts_of(_asked(old))
        for host in hosts:
            sources = self._by_host[host]
            sources.discard(key)
            if not sources:
                del self._by_host[host]
        return hosts

    def sources(self, kind: str) -> list[SourceKey]:
        """Return all evaluated objects of a kind."""
        return [key for key in self._evaluations if key.kind == kind]

    def hosts(self) -> list[HostKey]:
        """Return all host names that any object publishes."""
        return list(self._by_host)

    def endpoints(self, host: HostKey) -> tuple[SourceEndpoint, ...]:
        """Return the endpoints of a host name, including withheld ones, in the order of their objects."""
        sources = sorted(self._by_host.get(host, ()), key=str)
        return tuple(
            endpoint
            for source in sources
            for endpoint in _asked(self._evaluations[source])
            if endpoint.name == host.hostname
        )

    def lapsed(self, host: HostKey) -> set[SourceKey]:
        """Return the objects that ask for a host name, and have a hold whose grace time is over."""
        return {source for source in self._by_host.get(host, ()) if self._evaluations[source].has_lapsed}

    def is_held(self, key: SourceKey, host: HostKey) -> bool:
        """Whether an object must keep its records of a name: it is held, or not evaluated yet."""
        evaluation = self._evaluations.get(key)
        if key in self._fresh or evaluation is None or evaluation.hold is None:
            return key in self._fresh
        return not (evaluation.hold.lost_names and key in self._by_host.get(host, ()))


def _asked(evaluation: SourceEvaluation) -> tuple[SourceEndpoint, ...]:
    """Return all endpoints that an object requests, including withheld ones."""
    return (*evaluation.endpoints, *evaluation.withheld)


def hosts_of(endpoints: Iterable[SourceEndpoint]) -> set[HostKey]:
    """Return the host names of endpoints, each in the namespace of its object."""
    return {HostKey(endpoint.source.namespace, endpoint.name) for endpoint in endpoints}
