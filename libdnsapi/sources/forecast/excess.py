"""Finds the namespaces in which the sources may leave out new names. Which ones depends on the order of objects."""

from collections import Counter
from collections.abc import Container, Iterable, Mapping, Sequence, Sized
from enum import Enum, auto

from libdnsapi.sources.objects import namespace_limits as limits
from libdnsapi.sources.objects.annotations import SourceFinding
from libdnsapi.sources.objects.endpoints import HostKey, SourceEvaluation
from libdnsapi.sources.pipelines.model import PipelineTable


class Excess(Enum):
    """The limit that a namespace is past."""

    NAMES = auto()
    REQUESTS = auto()

    def describe(self) -> str:
        """Return the cause as a part of a sentence."""
        return limits.describe_excess(of_names=self is Excess.NAMES)


def find_excess(evaluations: Iterable[SourceEvaluation], stored: Mapping[HostKey, Sized]) -> dict[str, Excess]:
    """Return the namespaces that are past a limit. `stored` has the RecordSets of each name."""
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
            excess[namespace] = Excess.NAMES
        elif by_name.total() > limits.count_allowed_requests(record_sets[namespace]):
            excess[namespace] = Excess.REQUESTS
    return excess


def list_only_counted(evaluation: SourceEvaluation, table: PipelineTable, stored: Container[HostKey]) -> list[str]:
    """Return the names of an object that the sources only count: all but the first that no pipeline serves."""
    readers = table.find_readers(evaluation)
    unserved = []
    for name in limits.count_requests(evaluation):
        is_published = HostKey(evaluation.source.namespace, name) in stored
        if not is_published and not any(pipeline.covers(name) for pipeline in readers):
            unserved.append(name)
    return unserved[limits.MOST_UNSERVED_NAMES :]


def report_only_counted(names: Sequence[str], *, is_assumed: bool) -> SourceFinding:
    """Return the one finding that stands for these names. With `is_assumed`, the real pipelines are not known."""
    lack = "you can see no Zone for" if is_assumed else "no pipeline serves"
    note = f"{lack} {names[0]}"
    if len(names) > 1:
        note += f" and {len(names) - 1:,} more of its names"
    return SourceFinding(limits.TOO_MANY_NAMES, f"{note}. {limits.UNSERVED_COUNT}, and {Excess.NAMES.describe()}")
