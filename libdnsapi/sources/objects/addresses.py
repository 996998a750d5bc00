"""Tracks the addresses of all source objects, which the network filters of pipelines select from."""

from collections import Counter
from collections.abc import Iterable, Iterator

from libdnsapi.sources.objects.endpoints import ALIAS_TYPES, SourceEndpoint


class Addresses:
    """Counts the uses of each address in each namespace. An update costs only as much as the change."""

    def __init__(self) -> None:
        """Start empty. `changes` increases whenever an address appears or disappears."""
        self._counts: Counter[tuple[str, str]] = Counter()
        self.changes = 0

    def add(self, endpoints: Iterable[SourceEndpoint]) -> None:
        """Add the addresses of an object."""
        for address in _addresses(endpoints):
            self.changes += address not in self._counts
            self._counts[address] += 1

    def remove(self, endpoints: Iterable[SourceEndpoint]) -> None:
        """Remove the addresses of an object."""
        for address in _addresses(endpoints):
            self._counts[address] -= 1
            if not self._counts[address]:
                del self._counts[address]
                self.changes += 1

    def within(self, namespace: str) -> Iterator[str]:
        """Yield the addresses of one namespace, or of all if none is given."""
        return (address for home, address in self._counts if namespace in ("", home))


def _addresses(endpoints: Iterable[SourceEndpoint]) -> Iterator[tuple[str, str]]:
    """Yield the addresses of one object. Thousands of its names can share one list, which counts once."""
    seen: set[int] = set()
    for endpoint in endpoints:
        if endpoint.type not in ALIAS_TYPES or id(endpoint.values) in seen:
            continue
        seen.add(id(endpoint.values))
        for value in endpoint.values:
            yield endpoint.source.namespace, value
