"""Judges the status of a RecordSet for its source objects, with what the caches know of its surroundings."""

from collections.abc import Callable
from dataclasses import replace

from libdnsapi.api.dns.fields.notices import Delegation
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.reasons import Reason, WarningReason
from libdnsapi.api.status.reason_table import is_problem
from libdnsapi.dns.wildcards import ancestors
from libdnsapi.rules.zones.other_zones import ZoneVisibility, visibility_of
from libdnsapi.runtime.store import Store
from libdnsapi.sources.objects.annotations import SourceFinding
from libdnsapi.sources.pipelines.model import PipelineTable
from libdnsapi.sources.records.published import host_of, is_ours, pipeline_key
from sources_controller.records import outcomes
from sources_controller.records.indexes import ALLOWED_WILDCARDS
from sources_controller.records.reconciler import BY_HOST


class RecordSetProblems:
    """Reads the caches, and changes nothing."""

    def __init__(self, record_sets: Store[RecordSet], zones: Store[Zone], table: Callable[[], PipelineTable]) -> None:
        """Store the caches."""
        self._record_sets = record_sets
        self._zones = zones
        self._table = table

    def list_news(self, old: RecordSet, new: RecordSet) -> list[SourceFinding]:
        """Return the findings to report after a change of status."""
        if not is_ours(new):
            return []
        findings = outcomes.outcome_findings(old, new, hands_over=self._hands_over(new), is_problem=self.is_problem)
        return [self._await_wildcard(new, finding) for finding in findings]

    def list_faults(self, record_set: RecordSet) -> list[SourceFinding]:
        """Return the findings that need a person now."""
        findings = outcomes.list_faults(record_set, hands_over=self._hands_over(record_set), is_problem=self.is_problem)
        return [self._await_wildcard(record_set, finding) for finding in findings]

    def _await_wildcard(self, record_set: RecordSet, finding: SourceFinding) -> SourceFinding:
        """Delay the refusal of a host below a wildcard. Both may come with one apply, or get a new address together."""
        if finding.reason != Reason.NOT_ALLOWED_BY_ZONE:
            return finding
        wildcards = [*(f"*.{above}" for above in ancestors(record_set.spec.name)), "*"]
        for wildcard in wildcards:
            if self._record_sets.count(ALLOWED_WILDCARDS, f"{record_set.zone_key}/{wildcard}"):
                return replace(finding, report_after_delay=True)
        return finding

    def is_problem(self, record_set: RecordSet, reason: str) -> bool:
        """Return True if a warning of a RecordSet is a problem for its objects."""
        if _is_left_to_child(record_set, reason) and self._is_in_child_zone_too(record_set):
            return False
        return is_problem(reason, in_private_zone=self._is_private(record_set))

    def _is_private(self, record_set: RecordSet) -> bool:
        zone = self._zones.fitting(record_set.zone_key)
        return zone is not None and visibility_of(zone) is ZoneVisibility.PRIVATE

    def _is_in_child_zone_too(self, record_set: RecordSet) -> bool:
        """Return True if the sources also publish the name in a Zone further down, which resolvers ask instead."""
        keys = self._record_sets.by_index(BY_HOST, str(host_of(record_set)))
        for other in filter(None, map(self._record_sets.fitting, keys)):
            is_below = _count_labels(other) < _count_labels(record_set)
            has_same_resolvers = self._is_private(other) == self._is_private(record_set)
            if is_below and has_same_resolvers and not other.metadata.deleting:
                return True
        return False

    def _hands_over(self, record_set: RecordSet) -> bool:
        key = pipeline_key(record_set)
        pipeline = self._table().get(key) if key is not None else None
        return pipeline is not None and pipeline.hands_over


def _is_left_to_child(record_set: RecordSet, reason: str) -> bool:
    """Return True if a warning only means that resolvers ask a Zone further down. A delegation may lead elsewhere."""
    if reason == WarningReason.HIDDEN_BY_DELEGATION:
        return record_set.status.delegation is Delegation.SERVED
    return reason == WarningReason.BELONGS_TO_OTHER_ZONE


def _count_labels(record_set: RecordSet) -> int:
    """Return how far below its Zone's domain a RecordSet is."""
    name = record_set.spec.name
    return 0 if name == "@" else name.count(".") + 1
