"""Keeps each namespace within its limits, by leaving names out of the evaluations of its objects.

An object keeps the names that it had, and those with a RecordSet that no other object asks for. Of the names that are
left out, only a hash remains. Before a RecordSet loses anything, `recall` brings back an object that still wants it.
"""

from array import array
from bisect import bisect_left
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import timedelta

from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.store import Change
from libdnsapi.sources.objects import namespace_limits as limits
from libdnsapi.sources.objects.endpoints import HostKey, SourceEvaluation, SourceKey
from libdnsapi.sources.objects.evaluations import Evaluations
from libdnsapi.sources.pipelines.model import Pipeline, PipelineTable
from libdnsapi.sources.records.published import host_of

PERIOD = timedelta(seconds=2)


@dataclass(slots=True)
class _SortedNames:
    """The names of one object, by what decides whether they are kept."""

    kept: list[str] = field(default_factory=list)
    new: list[str] = field(default_factory=list)
    """They have no RecordSet, and no other object keeps them."""
    shared: list[str] = field(default_factory=list)
    """Another object keeps them."""
    unserved: list[str] = field(default_factory=list)
    """No pipeline serves them, and the object has enough such names for its Events."""


@dataclass(slots=True)
class _LeftOut:
    """The names that are left out of one object's evaluation."""

    hashes: array[int]
    """Sorted. A name needs eight bytes here, and more than a kilobyte while it is planned."""
    unpublished: int
    """How many of them count as names without a RecordSet."""
    is_past_limit: bool
    """True if the namespace had too many names."""
    is_provisional: bool
    """True if names are left out only because other objects of the namespace were not evaluated yet."""
    lacking_requests: int
    """The requests of the names that only the limit of requests leaves out."""
    readers: tuple[Pipeline, ...] | None
    """The object's pipelines, if names are left out because none of these serves them."""
    recalled: set[str] = field(default_factory=set)
    """The names that the next evaluation must keep."""

    def has(self, name: str) -> bool:
        place = bisect_left(self.hashes, hash(name))
        return place < len(self.hashes) and self.hashes[place] == hash(name)


@dataclass(slots=True)
class _Share:
    """What one namespace uses."""

    planned_names: set[str] = field(default_factory=set)
    """The names without a RecordSet that some object keeps."""
    left_out_names: int = 0
    requests: int = 0
    left_out: dict[SourceKey, _LeftOut] = field(default_factory=dict)

    @property
    def unpublished_names(self) -> int:
        return len(self.planned_names) + self.left_out_names


class Shares:
    """What each namespace uses of its limits; used from one event loop."""

    def __init__(
        self,
        *,
        evaluations: Evaluations,
        is_published: Callable[[HostKey], bool],
        count_record_sets: Callable[[str], int],
        table: Callable[[], PipelineTable],
        evaluate: Callable[[SourceKey], None],
        clock: Clock,
    ) -> None:
        """Start empty. `count_record_sets` takes a namespace, and `evaluate` queues an object."""
        self._evaluations = evaluations
        self._is_published = is_published
        self._count_record_sets = count_record_sets
        self._table = table
        self._evaluate = evaluate
        self._clock = clock
        self._shares: defaultdict[str, _Share] = defaultdict(_Share)

    def fit(self, evaluation: SourceEvaluation) -> SourceEvaluation:
        """Return the part of a new evaluation that its namespace has room for. The caller must store it."""
        source = evaluation.source
        requests = limits.count_requests(evaluation)
        readers = self._table().find_readers(evaluation)
        names = self._sort_names(source, requests, readers)
        self.release(source)
        share = self._shares[source.namespace]

        is_past_limit = limits.has_too_many_names(share.unpublished_names + len(names.new) + len(names.unserved))
        room = self._count_room(source, len(names.new), is_past_limit=is_past_limit)
        beyond_names = names.new[room:]

        share.requests += sum(requests[name] for name in names.kept)
        candidates = [*names.shared, *names.new[:room]]
        beyond_requests = self._take_requests(source.namespace, candidates, requests)
        kept = {*names.kept, *candidates}.difference(beyond_requests)

        fitted = limits.keep_only(evaluation, kept)
        if len(kept) == len(requests):
            return fitted

        share.left_out[source] = left_out = _LeftOut(
            hashes=array("q", sorted(map(hash, requests.keys() - kept))),
            unpublished=len(names.unserved) + sum(name not in kept for name in names.new),
            is_past_limit=is_past_limit,
            is_provisional=bool(beyond_names) and not is_past_limit,
            lacking_requests=sum(requests[name] for name in beyond_requests),
            readers=readers if names.unserved else None,
        )
        share.left_out_names += left_out.unpublished

        findings = list(fitted.findings)
        if is_past_limit and (beyond_names or names.unserved):
            findings.append(limits.report_left_out(beyond_names, names.unserved, of_names=True))
        if beyond_requests:
            findings.append(limits.report_left_out(beyond_requests, of_names=False))
        return replace(fitted, findings=tuple(findings))

    def _count_room(self, source: SourceKey, new_names: int, *, is_past_limit: bool) -> int:
        """Return how many of an object's new names the limit of names lets in."""
        # An object that is not evaluated yet may have the names that put the namespace past its limit.
        if not is_past_limit and not self._evaluations.count_pending(source.namespace, apart_from=source):
            return new_names
        first_names = limits.count_first_names(self._count_record_sets(source.namespace))
        return max(0, first_names - len(self._shares[source.namespace].planned_names))

    def _take_requests(self, namespace: str, names: Iterable[str], requests: Mapping[str, int]) -> list[str]:
        """Count the requests of the names that fit into a namespace's share. Return the other names."""
        share = self._shares[namespace]
        allowed = limits.count_allowed_requests(self._count_record_sets(namespace))
        beyond = []
        for name in names:
            if share.requests + requests[name] <= allowed:
                share.requests += requests[name]
            else:
                beyond.append(name)
        return beyond

    def _sort_names(self, source: SourceKey, names: Iterable[str], readers: Collection[Pipeline]) -> _SortedNames:
        before = self._evaluations.get(source)
        known = before.names if before is not None else set()
        if (left_out := self._shares[source.namespace].left_out.get(source)) is not None:
            known |= left_out.recalled

        found = _SortedNames()
        unserved = 0
        for name in names:
            host = HostKey(source.namespace, name)
            is_published = self._is_published(host)
            is_served = is_published or any(pipeline.covers(name) for pipeline in readers)
            unserved += not is_served
            if not is_served and unserved > limits.MOST_UNSERVED_NAMES:
                found.unserved.append(name)
            elif name in known:
                found.kept.append(name)
            elif self._evaluations.is_asked_for(host):
                found.shared.append(name)
            elif is_published:
                found.kept.append(name)
            else:
                found.new.append(name)
        return found

    def release(self, source: SourceKey) -> None:
        """Stop counting an object, before its stored evaluation is replaced or removed."""
        share = self._shares[source.namespace]
        if (before := self._evaluations.get(source)) is not None:
            share.requests -= limits.count_requests(before).total()
        if (left_out := share.left_out.pop(source, None)) is not None:
            share.left_out_names -= left_out.unpublished

    def hosts_changed(self, hosts: Iterable[HostKey]) -> None:
        """Count these names again, because their objects or RecordSets have changed."""
        for host in hosts:
            planned = self._shares[host.namespace].planned_names
            if self._evaluations.is_asked_for(host) and not self._is_published(host):
                planned.add(host.hostname)
            else:
                planned.discard(host.hostname)

    def record_set_changed(self, change: Change[RecordSet]) -> None:
        """Count the name of a RecordSet again."""
        record_sets = filter(None, (change.old, change.new))
        self.hosts_changed(filter(None, map(host_of, record_sets)))

    def recall(self, host: HostKey, sources: Iterable[SourceKey] | None = None) -> bool:
        """Queue an object whose request for a name was left out, to keep it this time. Return False if there is none.

        Without `sources`, all objects of the namespace are searched.
        """
        left_out = self._shares[host.namespace].left_out
        for source in left_out if sources is None else sources:
            if source in left_out and left_out[source].has(host.hostname):
                left_out[source].recalled.add(host.hostname)
                self._evaluate(source)
                return True
        return False

    def pipelines_changed(self) -> None:
        """Queue the objects with names that a pipeline may serve now."""
        for share in self._shares.values():
            for source, left_out in share.left_out.items():
                evaluation = self._evaluations.get(source)
                if left_out.readers is None or evaluation is None:
                    continue
                if left_out.readers != self._table().find_readers(evaluation):
                    self._evaluate(source)

    async def run(self) -> None:
        """Queue the objects for which there is room again, until cancelled."""
        while True:
            await self._clock.sleep(PERIOD)
            for namespace, share in list(self._shares.items()):
                if share.left_out:
                    self._queue_fitting(namespace, share)
                elif not share.requests:
                    del self._shares[namespace]

    def _queue_fitting(self, namespace: str, share: _Share) -> None:
        if self._evaluations.count_pending(namespace):
            return
        has_room_for_names = not limits.has_too_many_names(share.unpublished_names)
        free_requests = limits.count_allowed_requests(self._count_record_sets(namespace)) - share.requests
        for source, left_out in share.left_out.items():
            fits_names = left_out.is_past_limit and has_room_for_names
            fits_requests = 0 < left_out.lacking_requests <= free_requests
            if left_out.is_provisional or fits_names or fits_requests:
                self._evaluate(source)
