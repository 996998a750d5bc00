"""The metrics of zones. The label `zone` is `namespace/name` of the ZoneUnit."""

from collections import Counter as Tally
from collections.abc import Iterable, Mapping
from functools import partial
from typing import NamedTuple

from prometheus_client import CollectorRegistry, Counter, Gauge, Histogram

from libdnsapi.api.conditions import ConditionStatus
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason, WarningReason
from libdnsapi.api.source_metadata.generated import has_generated_name
from libdnsapi.api.status.active_passive import Role
from libdnsapi.api.status.dnssec import SigningState
from libdnsapi.api.status.reason_table import is_under_way
from libdnsapi.engine.adapter import Dialect, RecordSet
from libdnsapi.engine.zone.model.actions import Plan, SubmitChanges
from libdnsapi.engine.zone.model.failing_calls import find_failures
from libdnsapi.engine.zone.model.items import ConditionValue, Item
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.outcomes import RecordOutcome, claims_programmed
from libdnsapi.engine.zone.model.problems import RESTORE_UNFINISHED, Problem, find_refusals, problems
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.unsettled import is_served, matching
from libdnsapi.engine.zone.model.work import is_paused_by_owner, previewed
from libdnsapi.rules.zones.children import has_wrong_ds, with_vanity_servers

ELEMENTS = (1, 3, 10, 30, 100, 300, 1000)
_UNSERVED = ("leaving", "waiting", "withheld", "preview", "passive")
STATES = ("programmed", "pending", "deferred", "failed", "shared", "unknown", *_UNSERVED)


class ZoneMetrics:
    """The metrics of all zones in one registry."""

    def __init__(self, registry: CollectorRegistry | None = None, prefix: str = "engine") -> None:
        """Register all metrics. Their names begin with `prefix`. Without a registry, create one."""
        registry = registry or CollectorRegistry()
        zone_gauge = partial(Gauge, labelnames=("zone",), registry=registry)
        self.record_sets = Gauge(
            f"{prefix}_zone_record_sets", "Records of a zone by state.", ("zone", "state"), registry=registry
        )
        self.programmed = zone_gauge(f"{prefix}_zone_programmed", "1 if the zone and all its records are programmed.")
        self.pending_age = zone_gauge(
            f"{prefix}_zone_pending_change_age_seconds", "Age of a zone's oldest pending change."
        )
        self.isolated = zone_gauge(
            f"{prefix}_zone_isolated_record_sets", "Records that the provider refused. They are not sent with others."
        )
        self.held = zone_gauge(f"{prefix}_zone_held_deletions", "1 while deletions in a zone wait for confirmation.")
        self.paused = zone_gauge(f"{prefix}_zone_paused", "1 while a zone is paused.")
        self._problems = Gauge(
            f"{prefix}_zone_problems",
            "What fails in a zone: the zone itself, or this many RecordSets of a team. Absent while nothing fails.",
            ("zone", "reason", "team"),
            registry=registry,
        )
        self._failing_calls = zone_gauge(
            f"{prefix}_zone_failing_calls",
            "1 while calls for a zone have failed with this outcome, and wait for another try. Absent otherwise.",
            labelnames=("zone", "identity", "outcome"),
        )
        self._dnssec = zone_gauge(
            f"{prefix}_zone_dnssec_broken",
            "1 if a watched zone's signing fails, or its parent's DS fits none of its keys.",
        )
        self._role = zone_gauge(
            f"{prefix}_zone_role",
            "With spec.activePassive: 1 for this cluster's role (Active, Passive or Unknown), and 0 for the others.",
            labelnames=("zone", "role"),
        )
        self._shown: dict[str, Mapping[Problem, int]] = {}
        self.drift = Counter(
            f"{prefix}_drift",
            "Records that somebody else changed and that were restored.",
            ("zone",),
            registry=registry,
        )
        self.batch_elements = Histogram(
            f"{prefix}_change_batch_elements",
            "The size of a batch, in the unit of the provider's first limit.",
            buckets=ELEMENTS,
            registry=registry,
        )

    def note(self, snapshot: ZoneSnapshot, observation: Observation, plan: Plan) -> None:
        """Update a zone's metrics after a round."""
        zone = str(snapshot.unit.key)
        counts = _count(snapshot, plan, find_refusals(snapshot, observation, plan))
        for state in STATES:
            self.record_sets.labels(zone, state).set(counts.states[state])
        found = problems(snapshot, observation, plan, counts.failures)
        self._show(zone, found)
        self._note_failing_calls(zone, snapshot, observation, found)
        changes = plan.status.state.pending_record_set_changes
        oldest = min((change.submitted_at for change in changes), default=snapshot.now)
        self.pending_age.labels(zone).set((snapshot.now - oldest).total_seconds())
        refused = {item.key for item in matching(snapshot.unsettled_items, _is_rejected)}
        self.isolated.labels(zone).set(len(refused | (snapshot.items.keys() & (observation.rejections or {}).keys())))
        self.held.labels(zone).set(plan.status.state.deletion_guard.held_since is not None)
        self.paused.labels(zone).set(is_paused_by_owner(snapshot) and not previewed(snapshot))
        self.programmed.labels(zone).set(plan.status.aggregate.status == ConditionStatus.TRUE)
        self._note_signing(zone, snapshot, plan)
        self._note_role(zone, snapshot.role.effective if snapshot.role else None)
        self.drift.labels(zone)  # start at 0: otherwise Prometheus does not see the first drift as an increase
        for action in plan.actions:
            if isinstance(action, SubmitChanges):
                self._note_batch(zone, snapshot, action)

    def note_unmarked_restore(self, key: ObjectKey) -> None:
        """Show a ledger from a backup that is left alone. That lasts for as long as its Zone is missing."""
        self._show(str(key), {RESTORE_UNFINISHED: 1})

    def _show(self, zone: str, found: Mapping[Problem, int]) -> None:
        for problem in self._shown.pop(zone, {}).keys() - found.keys():
            self._problems.remove(zone, *problem)
        for problem, count in found.items():
            self._problems.labels(zone, *problem).set(count)
        if found:
            self._shown[zone] = found

    def _note_failing_calls(
        self, zone: str, snapshot: ZoneSnapshot, observation: Observation, found: Mapping[Problem, int]
    ) -> None:
        self._failing_calls.remove_by_labels({"zone": zone})
        if snapshot.identity is None:
            return
        for failure in find_failures(snapshot, observation, found):
            self._failing_calls.labels(zone, snapshot.identity.key, failure.value).set(1)

    def _note_role(self, zone: str, current: Role | None) -> None:
        for role in Role:
            if current is None:
                _remove(self._role, zone, role)
            else:
                self._role.labels(zone, role).set(role is current)

    def _note_signing(self, zone: str, snapshot: ZoneSnapshot, plan: Plan) -> None:
        if (signing := plan.status.zone.signing) is None:
            _remove(self._dnssec, zone)
        else:
            servers = with_vanity_servers(snapshot.zone_status.name_servers, snapshot.unit.spec.zone.dnssec)
            is_wrong = any(has_wrong_ds(report, servers, signing) for report in snapshot.parents)
            self._dnssec.labels(zone).set(is_wrong or bool(signing.lost_at) or signing.state == SigningState.FAILING)

    def _note_batch(self, zone: str, snapshot: ZoneSnapshot, action: SubmitChanges) -> None:
        self.batch_elements.observe(sum(_elements(snapshot.dialect, group.record_sets) for group in action.batch))
        affected = (
            affected_item.key
            for group in action.batch
            for affected_item in group.affected
            if affected_item.digest and not affected_item.removes
        )
        self.drift.labels(zone).inc(sum(claims_programmed(snapshot.items[key]) for key in affected))

    def forget(self, key: ObjectKey) -> None:
        """Remove the series of a deleted zone."""
        zone = str(key)
        self._show(zone, {})
        self._failing_calls.remove_by_labels({"zone": zone})
        self._note_role(zone, None)
        _remove(self._dnssec, zone)
        for state in STATES:
            _remove(self.record_sets, zone, state)
        for metric in (self.programmed, self.pending_age, self.isolated, self.held, self.paused, self.drift):
            _remove(metric, zone)


class _Counts(NamedTuple):
    """How many record sets are in each state, and how many have each problem."""

    states: Tally[str]
    failures: Tally[Problem]


def _count(snapshot: ZoneSnapshot, plan: Plan, refused: Mapping[ObjectKey, str]) -> _Counts:
    """Count a zone's record sets. For the `refused` ones, this reason counts instead of that in the status."""
    status = plan.status
    changed, unchanged = snapshot.split_unsettled(status.items, status.in_bulk.union(refused), _count_stored)
    states, failures = _count_items(changed.values(), status.items, status.in_bulk, refused)
    for part in unchanged:
        for state, count in part.states.items():
            states[state] += count
        for problem, count in part.failures.items():
            failures[problem] += count
    states["programmed"] += len(snapshot.items) - states.total()
    return _Counts(states, failures)


def _count_stored(items: Iterable[Item]) -> _Counts:
    return _count_items(items, {}, frozenset(), {})


def _count_items(
    items: Iterable[Item],
    results: Mapping[ObjectKey, RecordOutcome],
    in_bulk: frozenset[ObjectKey],
    refused: Mapping[ObjectKey, str],
) -> _Counts:
    counts = _Counts(Tally(), Tally())
    for item in items:
        result = results.get(item.key)
        state = _state(item, result, is_in_bulk=item.key in in_bulk)
        counts.states[state] += 1
        if item.key in refused:
            counts.failures[Problem(str(refused[item.key]), item.key.namespace)] += 1
        elif state == "failed" and (fact := _programmed(item, result)):
            counts.failures[Problem(str(fact.reason), item.key.namespace)] += 1
    return counts


def _unserved_state(item: Item) -> str:
    if item.leaving or item.waiting:
        return "leaving" if item.leaving else "waiting"
    if item.passive:
        return "passive" if item.allowed else "withheld"
    return "preview" if item.preview else "withheld"


def _is_rejected(item: Item) -> bool:
    return bool(item.facts.rejected)


def _programmed(item: Item, result: RecordOutcome | None) -> ConditionValue | None:
    return (result.programmed if result is not None else None) or item.facts.programmed


def _state(item: Item, result: RecordOutcome | None, *, is_in_bulk: bool) -> str:
    if item.waiting or not is_served(item):
        return _unserved_state(item)
    if result is None and is_in_bulk:
        return "pending"
    fact = _programmed(item, result)
    if fact is None or fact.status == ConditionStatus.UNKNOWN:
        return "unknown"
    if fact.status == ConditionStatus.TRUE:
        return "programmed"
    if is_under_way(fact.reason):
        return "deferred" if fact.reason == Reason.PROVIDER_CHANGE_DEFERRED else "pending"
    if _is_probe(item):
        return "preview"
    warnings = result.warnings if result is not None and result.warnings is not None else item.facts.warnings
    is_shared = any(warning.reason == WarningReason.SAME_VALUES for warning in warnings)
    return "shared" if is_shared else "failed"


def _is_probe(item: Item) -> bool:
    """Return True for a RecordSet of the sources that must find its record. The ledger has no other sign."""
    return item.adopts and not item.creates_missing and has_generated_name(item.key.name, item.type)


def _elements(dialect: Dialect, record_sets: tuple[RecordSet, ...]) -> int:
    """Return how much of the provider's first batch limit these record sets use.

    Without limits, return their number.
    """
    return next(iter(dialect.load(record_sets)), len(record_sets))


def _remove(metric: Gauge | Counter, *labels: str) -> None:
    try:
        metric.remove(*labels)
    except KeyError:
        return
