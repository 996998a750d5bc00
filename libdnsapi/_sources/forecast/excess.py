"""Finds the namespaces in which the sources may leave out new names. Which ones depends on the order of objects."""

from collections import Counter
from collections.abc import Iterable, Mapping, Sized

from libdnsapi._sources.objects import namespace_limits as limits
from libdnsapi._sources.objects.endpoints import HostKey, SourceEvaluation


def find_excess(evaluations: Iterable[SourceEvaluation], stored: Mapping[HostKey, Sized]) -> dict[str, str]:
    """Return the namespaces that are past a limit, each with the cause. `stored` has the RecordSets of each name."""
    requests: dict[str, Counter[str]] = {}
    for evaluation in evaluations:
        requests.setdefault(evaluation.source.namespace, Counter()).update(limits.count_requests(evaluation))
    record_sets: Counter[str] = Counter()
    for host, of_host in stored.items():
        record_sets[host.namespace] += len(of_host)

    excess = {}
    for namespace, by_name in requests.items():
        unpublished_names = sum(HostKey(namespace, name) not in stored for name in by_name)
        if limits.has_too_many_names(unpublished_names):
            excess[namespace] = limits.describe_excess(of_names=True)
        elif by_name.total() > limits.count_allowed_requests(record_sets[namespace]):
            excess[namespace] = limits.describe_excess(of_names=False)
    return excess
