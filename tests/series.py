"""Finds the series of metrics that name an object."""

from prometheus_client import CollectorRegistry


def list_series(registry: CollectorRegistry, word: str) -> set[str]:
    """Return the names of the metrics that have a series with this word in a label."""
    found = set()
    for metric in registry.collect():
        for sample in metric.samples:
            if any(word in value for value in sample.labels.values()):
                found.add(metric.name)
    return found
