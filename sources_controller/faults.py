"""Finds the present faults of a source object: in its RecordSets, in the findings of its names, and in its hold."""

from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import timedelta
from itertools import chain

from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.dns.hostnames import domains_around
from libdnsapi.rules.zones.other_zones import BY_DOMAIN
from libdnsapi.runtime.store import Store
from libdnsapi.sources.objects.annotations import SourceFinding
from libdnsapi.sources.objects.endpoints import NOT_SELECTED, TARGET_TYPES, HostKey, SourceEndpoint, SourceKey
from libdnsapi.sources.objects.evaluations import Evaluations
from libdnsapi.sources.pipelines.model import PipelineTable
from libdnsapi.sources.pipelines.routing import UNROUTED
from libdnsapi.sources.records.published import comes_from, has_record, host_of, is_ours
from sources_controller.events import SourceEvents
from sources_controller.records.finalizers import BY_OWNER_NAME
from sources_controller.records.indexes import TROUBLED_BY_CONTRIBUTOR
from sources_controller.records.problems import RecordSetProblems
from sources_controller.records.reconciler import BY_HOST
from sources_controller.reminders import Fault

SHORT_PATIENCE = timedelta(seconds=15)
"""For a Warning that is delayed anyway. The usual way must have had its time, or the object would get two."""
LONG_PATIENCE = timedelta(minutes=5)
"""For a state that is normal for a while, such as a Zone that is still being created."""


class Faults:
    """Reads the caches, and changes nothing."""

    def __init__(
        self,
        *,
        evaluations: Evaluations,
        events: SourceEvents,
        record_sets: Store[RecordSet],
        zones: Store[Zone],
        problems: RecordSetProblems,
        table: Callable[[], PipelineTable],
    ) -> None:
        """Store the parts."""
        self._evaluations = evaluations
        self._events = events
        self._record_sets = record_sets
        self._zones = zones
        self._problems = problems
        self._table = table

    def list_suspects(self) -> set[SourceKey]:
        """Return the objects that may have a fault. In a healthy cluster there are none."""
        suspects = set(self._events.list_reported())
        suspects.update(map(SourceKey.parse, self._record_sets.index_values(TROUBLED_BY_CONTRIBUTOR)))
        suspects.update(evaluation.source for evaluation in self._evaluations if evaluation.hold is not None)
        return suspects

    def find(self, source: SourceKey) -> Iterator[Fault]:
        """Yield the faults of an object."""
        if not self._events.may_warn(source):
            return
        yield from self._find_in_record_sets(source)

        reasons = set()
        for finding in self._events.list_findings(source):
            if finding.warning:
                reasons.add(finding.reason)
                yield Fault(finding, _choose_patience(finding))
            elif self._leaves_unanswered(source, finding):
                yield Fault(replace(finding, warning=True), LONG_PATIENCE)

        for finding in self._find_silent_holds(source):
            if finding.reason not in reasons:
                yield Fault(finding, LONG_PATIENCE)

    def _find_in_record_sets(self, source: SourceKey) -> Iterator[Fault]:
        for key in self._record_sets.by_index(TROUBLED_BY_CONTRIBUTOR, str(source)):
            record_set = self._record_sets.fitting(key)
            if record_set is None:
                continue
            for finding in self._problems.list_faults(record_set):
                if finding.reason == Reason.NOT_ALLOWED_BY_ZONE and self._is_for_certificate(source, record_set):
                    continue
                patience = _choose_patience(finding) if finding.warning else LONG_PATIENCE
                yield Fault(replace(finding, warning=True), patience, key)

    def _is_for_certificate(self, source: SourceKey, record_set: RecordSet) -> bool:
        """Return True for a wildcard without a record that an Ingress with other hosts has only in `spec.tls`."""
        evaluation = self._evaluations.get(source)
        host = host_of(record_set)
        if evaluation is None or host is None or has_record(record_set):
            return False
        own = [endpoint for endpoint in self._list_endpoints(host) if endpoint.source == source]
        if not own or not all(endpoint.is_new_tls_wildcard for endpoint in own):
            return False
        for version in evaluation.versions:
            if any(endpoint.name != host.hostname for endpoint in chain(version.endpoints, version.withheld)):
                return True
        return False

    def _leaves_unanswered(self, source: SourceKey, finding: SourceFinding) -> bool:
        """Return True if a finding that is no Warning at first, because it may be intended, keeps clients away."""
        host = HostKey(source.namespace, finding.subject.name)
        if finding.reason == "ZoneVisibilityUnknown":
            return True
        if finding.reason == "TargetOfAnotherObject":
            # With two views, each of two objects rightly has only one of them.
            return self._has_other_target(source, host) and not self._has_record_set(source, host)
        if finding.reason in (UNROUTED, NOT_SELECTED):
            return self._is_read(source) and not self._has_written_answer(host.hostname)
        return False

    def _has_other_target(self, source: SourceKey, host: HostKey) -> bool:
        """Return True if the annotations of other objects lack one of an object's addresses."""
        own: set[str] = set()
        annotated: set[str] = set()
        for endpoint in self._list_endpoints(host):
            if endpoint.source == source:
                own.update(endpoint.values)
            elif endpoint.written:
                annotated.update(endpoint.values)
        return not own <= annotated

    def _has_record_set(self, source: SourceKey, host: HostKey) -> bool:
        at_name = map(self._record_sets.fitting, self._record_sets.by_index(BY_HOST, str(host)))
        return any(comes_from(record_set, source) for record_set in at_name if record_set is not None)

    def _list_endpoints(self, host: HostKey) -> tuple[SourceEndpoint, ...]:
        return self._evaluations.endpoints(host, self._table().readings(host.namespace, host.hostname))

    def _is_read(self, source: SourceKey) -> bool:
        """Return False for an object that all its pipelines filter out. It is meant for another tool."""
        evaluation = self._evaluations.get(source)
        if evaluation is None:
            return False
        return evaluation.metadata is None or not self._table().ignores(source, evaluation.metadata)

    def _has_written_answer(self, hostname: str) -> bool:
        """Return True if somebody has written a RecordSet for a name, or has a wildcard above it."""
        domains = domains_around(hostname)
        wildcards = [f"*.{domain}" for domain in domains[1:]]
        for domain in domains:
            for zone in self._zones.by_index(BY_DOMAIN, domain):
                # A RecordSet that a deleted pipeline left at the name follows no edit, so it does not count.
                if any(not is_ours(record_set) for record_set in self._list_addresses(zone, domain, hostname)):
                    return True
                if any(self._list_addresses(zone, domain, wildcard) for wildcard in wildcards):
                    return True
        return False

    def _list_addresses(self, zone: ObjectKey, domain: str, name: str) -> list[RecordSet]:
        relative = "@" if name == domain else name.removesuffix(f".{domain}")
        keys = self._record_sets.by_index(BY_OWNER_NAME, f"{zone}/{relative}")
        record_sets = filter(None, map(self._record_sets.fitting, keys))
        return [record_set for record_set in record_sets if record_set.spec.type in TARGET_TYPES]

    def _find_silent_holds(self, source: SourceKey) -> Iterator[SourceFinding]:
        """Yield the holds that are normal for a moment and never end by themselves, such as an unreadable Gateway."""
        evaluation = self._evaluations.get(source)
        table = self._table()
        if evaluation is None or not table.candidates(source.namespace) or not self._is_read(source):
            return
        for version in table.in_use(evaluation):
            hold = version.hold
            if hold is not None and hold.quiet and not hold.expires and not hold.lost_names:
                yield SourceFinding(hold.reason, hold.note)


def _choose_patience(finding: SourceFinding) -> timedelta:
    return SHORT_PATIENCE if finding.report_after_delay else timedelta()
