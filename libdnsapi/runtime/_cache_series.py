"""The series of a cache's metrics. They end with the cache, or its age would grow for ever and raise an alert.

Caches can share a name: two API groups have `gateways`, and the cache of a kind's new version starts before the old one
has stopped. Such caches share their series, which end with the last of them.
"""

from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from functools import partial

from prometheus_client import Counter, Gauge

from libdnsapi.runtime.metrics import Metrics


class CacheSeries:
    """One user's share of the series that have a cache's name."""

    def __init__(self, metrics: Metrics, name: str, readers: Mapping[Gauge, Callable[[], float]]) -> None:
        """Begin the series. Each of the `readers` returns this user's value of a gauge."""
        self._metrics = metrics
        self._name = name
        self._readers = readers
        self._users = metrics._cache_users  # noqa: SLF001 — Metrics keeps it only for this class
        self._begin()

    @contextmanager
    def running(self) -> Iterator[None]:
        """End the series when this context ends."""
        self._begin()
        try:
            yield
        finally:
            self._end()

    def count(self, counter: Counter, *labels: str) -> None:
        """Increase a counter, unless the series have ended. A list can outlast its cache's watch."""
        if self._name in self._users:
            counter.labels(self._name, *labels).inc()

    def _begin(self) -> None:
        users = self._users.setdefault(self._name, {})
        users[self] = self._readers
        self._metrics.lists.labels(self._name)  # start at 0: otherwise Prometheus does not see the first increase
        for gauge in self._readers:
            combine = max if gauge is self._metrics.watch_age_seconds else sum
            gauge.labels(self._name).set_function(partial(_read, gauge, users, combine))

    def _end(self) -> None:
        users = self._users[self._name]
        del users[self]
        if users:
            return
        del self._users[self._name]
        metrics = self._metrics
        gauges = (metrics.cached_objects, metrics.unfit_objects, metrics.watch_age_seconds)
        for metric in (*gauges, metrics.lists, metrics.watch_failures, metrics.undecodable):
            metric.remove_by_labels({"resource": self._name})


def _read(
    gauge: Gauge,
    users: Mapping[object, Mapping[Gauge, Callable[[], float]]],
    combine: Callable[[list[float]], float],
) -> float:
    values = [readers[gauge]() for readers in list(users.values()) if gauge in readers]
    return combine(values) if values else 0.0
