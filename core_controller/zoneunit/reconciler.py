"""One pass over one unit: take the changed names, gather, plan, apply; names that failed are marked again."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from core_controller.zoneunit.apply import CoreApplier
from core_controller.zoneunit.gather import CoreGatherer
from core_controller.zoneunit.indexes.timers import NameTimers
from core_controller.zoneunit.pacing.dirty_names import DirtyNames
from core_controller.zoneunit.pacing.limits import NAMES_A_PASS
from core_controller.zoneunit.plan import UnitPlan, plan
from core_controller.zoneunit.plan.actions import Action, SetFinalizers, WriteRecordSetStatus, WriteZoneStatus
from core_controller.zoneunit.plan.deletion import schedule
from core_controller.zoneunit.plan.ownership.quota_previews import read_takeover_facts
from core_controller.zoneunit.plan.removed_kinds import without_removed
from core_controller.zoneunit.probes.namespace_probe import NamespaceProbe
from core_controller.zoneunit.probes.policy_marks import with_policy_marks
from core_controller.zoneunit.probes.removed_kinds import with_removals
from core_controller.zoneunit.probes.webhook_probe import WebhookProbe
from core_controller.zoneunit.snapshot import NameGroup, UnitSnapshot
from core_controller.zoneunit.writers.refusals import LedgerRefusedError, PartlyFailedError
from libdnsapi.api.meta import ObjectKey
from libdnsapi.ledger.edits import EditLedger
from libdnsapi.runtime.barrier import Barrier, Deferred
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.runtime.reconciler import Result
from libdnsapi.runtime.workqueue import WorkQueue

SHORTEST_TIMER = timedelta(milliseconds=10)
NEXT_LOOK = timedelta(seconds=10)
"""When waiting names of an earlier pass are decided again. Their own timer may have started this pass."""


class CoreReconciler:
    """Brings the ledger and the claims' statuses of one unit in line with its claims."""

    def __init__(  # noqa: PLR0913, PLR0917 — the parts of the controller
        self,
        gatherer: CoreGatherer,
        applier: CoreApplier,
        dirty: DirtyNames,
        queue: WorkQueue[ObjectKey],
        clock: Clock,
        client: Kubernetes,
        probe: WebhookProbe,
        barrier: Barrier[tuple[ObjectKey, str]],
        namespaces: NamespaceProbe,
        resumed_at: Callable[[], datetime | None] = lambda: None,
    ) -> None:
        """Store the components that read the caches and apply plans, and start without timers."""
        self._gatherer = gatherer
        self._applier = applier
        self._dirty = dirty
        self._queue = queue
        self._clock = clock
        self._client = client
        self._probe = probe
        self._barrier = barrier
        self._namespaces = namespaces
        self._resumed_at = resumed_at
        self._timers: dict[ObjectKey, NameTimers] = {}

    async def reconcile(self, key: ObjectKey) -> Result:
        """Run one pass. If a write fails, raise its error and mark its names again, after all others."""
        names = self._take(key)
        try:
            snapshot, is_deferred = await self._snapshot(key, names)
            self._set_timers(without_removed(snapshot))
            decided = plan(snapshot)
            failed = await self._carry_out(key, snapshot, decided)
        except BaseException:
            self._dirty.mark(key, names)
            raise
        self._queue_for_quotas(snapshot, decided, failed)

        again: list[str] = []
        if decided.requeue_after is not None:
            self._dirty.mark_waiting(key, names)
        else:
            again += decided.awaiting
        if failed is not None:
            again += _names_of(snapshot, failed.concerned)
        if again:
            self._dirty.mark(key, again)

        if failed is not None:
            raise failed.cause from failed
        delay = decided.requeue_after
        if not delay:
            delay = NEXT_LOOK if self._dirty.has_waiting(key) else None
        return Deferred(delay) if is_deferred else Result(delay)

    def _queue_for_quotas(self, snapshot: UnitSnapshot, decided: UnitPlan, failed: PartlyFailedError | None) -> None:
        """Remember who still needs room in a quota, and queue only as many names as there is room for."""
        if (counts := self._gatherer.count_quotas(snapshot.key)) is None:
            return
        stored = set[ObjectKey]()
        for action in decided.actions:
            if isinstance(action, EditLedger):
                stored.update(item.key for item in action.upserts)
        stored.difference_update(failed.concerned if failed else ())
        waiting = {}
        for request, is_granted in decided.requests.items():
            if not (is_granted and request.key in stored):
                waiting[request] = is_granted
        counts.remember((group.name for group in snapshot.groups), waiting)

        may_take_over = counts.note_takeover_facts(read_takeover_facts(snapshot))
        if names := [*counts.list_next_names(), *may_take_over]:
            self._dirty.mark(snapshot.key, names)
            if failed is None:  # a failed pass is repeated after its backoff
                self._queue.add(snapshot.key)

    async def _snapshot(self, key: ObjectKey, names: tuple[str, ...]) -> tuple[UnitSnapshot, bool]:
        """Return the planner's input, and whether a deletion waits at the barrier. Most passes need only the caches."""
        snapshot = await self._gatherer.snapshot(key, names, self._clock.now())
        checks = schedule.find_checks(snapshot)

        # The caches may lack a RecordSet that wants the name of a due record.
        compared, is_deferred = self._pass_barrier(key, checks.due)

        # No delay may end while nobody can apply a RecordSet again. A warning in the status may be from before a
        # restart, so it is checked too. The webhooks are asked before the Zone is read, because that can take long.
        must_ask = checks.reports_outage or (compared and checks.ending)
        answer = await self._probe.ask(key) if must_ask else None

        # Somebody else's webhook, such as a policy engine's, can shut out single namespaces.
        unanswered = frozenset[str]()
        if compared and snapshot.zone is not None:
            ending = [item for item in checks.ending if item.key in compared]
            unanswered = await self._namespaces.find_unanswered(snapshot.zone, ending)

        # The caches may lack a pause or a hold. If the Zone cannot be read, nothing counts as compared or is due.
        if compared and await self._applier.live_checks.refresh_zone(key):
            snapshot = await self._gatherer.snapshot(key, names, self._clock.now())
            snapshot = replace(snapshot, compared=compared)

        webhook = replace(
            answer or self._probe.known,
            unanswered=unanswered,
            resumed_at=self._resumed_at(),
            namespaces=dict(self._namespaces.unreachable),
        )
        snapshot = replace(snapshot, webhook=webhook)

        # A team can forge the annotation by which a record outlives its namespace.
        snapshot = await with_policy_marks(self._client, snapshot)
        # A RecordSet that goes only because its CRD is removed must keep its record.
        snapshot = await with_removals(self._client, snapshot)
        return snapshot, is_deferred

    def _pass_barrier(self, key: ObjectKey, due: Mapping[str, list[ObjectKey]]) -> tuple[frozenset[ObjectKey], bool]:
        """Return the due items for which the caches were compared with the API server, and whether others must wait.

        The barrier also hears of the names without due items, because that ends their earlier requests.
        """
        compared = set[ObjectKey]()
        is_deferred = False
        for name, items in due.items():
            readable = self._applier.live_checks.drop_unreadable(items)
            if self._barrier.allows((key, name), readable):
                compared |= readable
            else:
                is_deferred = True
        return frozenset(compared), is_deferred

    def _set_timers(self, snapshot: UnitSnapshot) -> None:
        """Arrange for the passes and probes that no watch event would cause."""
        wanted = schedule.find_timers(snapshot)
        timers = self._timers.pop(snapshot.key, None) or NameTimers()
        for name, next_look in wanted.next_looks.items():
            timers.put(name, next_look)

        # An outage that ends just before a record is due has also taken the time to apply its RecordSet again.
        if wanted.probe_until is not None and snapshot.zone is not None:
            self._probe.watch(snapshot.key, wanted.probe_until)
            for item in wanted.ending:
                self._namespaces.watch(snapshot.zone, item)

        following = snapshot.zone.status.following if snapshot.zone is not None else None
        if following is not None and following.until is not None and following.until > snapshot.now:
            self._queue.add_after(snapshot.key, following.until - snapshot.now)
        if (first := timers.first()) is not None:
            self._timers[snapshot.key] = timers
            self._queue.add_after(snapshot.key, max(first - self._clock.now(), SHORTEST_TIMER))

    async def _carry_out(self, key: ObjectKey, snapshot: UnitSnapshot, decided: UnitPlan) -> PartlyFailedError | None:
        """Apply the plan and return its failures. They delay only the statuses of the affected claims."""
        names = {facts.claim.key: group.name for group in snapshot.groups for facts in group.claims}

        def postpone(left: Sequence[SetFinalizers]) -> bool:
            return self._dirty.postpone(key, (names[action.key] for action in left if action.key in names))

        try:
            await self._applier.apply(key, decided, postpone)
        except LedgerRefusedError as refused:
            await self._applier.write_statuses(key, plan(replace(snapshot, refusals=refused.refusals)))
            return refused
        except PartlyFailedError as failed:
            if not failed.has_statuses:
                await self._applier.write_statuses(key, _of_others(snapshot, decided, failed))
            return failed
        return None

    def _take(self, key: ObjectKey) -> tuple[str, ...]:
        """Return the owner names of this pass; if there are more, queue the unit again."""
        if edited := self._dirty.take_edits(key):
            self._queue.add(key)
            return edited
        changed = self._dirty.take(key)
        if key in self._timers:
            changed.names.update(dict.fromkeys(self._timers[key].take(self._clock.now())))
        try:
            names = self._gatherer.all_names(key) if changed.everything else tuple(changed.names)
        except BaseException:
            self._dirty.mark_all(key)
            raise
        if len(names) > NAMES_A_PASS:
            self._dirty.mark_rest(key, names[NAMES_A_PASS:])
            self._queue.add(key)
        return names[:NAMES_A_PASS]


def _names_of(snapshot: UnitSnapshot, claims: frozenset[ObjectKey]) -> tuple[str, ...]:
    """Return the DNS names in a snapshot that belong to these RecordSets or their ledger items."""
    return tuple(group.name for group in snapshot.groups if claims & _keys_of(group))


def _keys_of(group: NameGroup) -> set[ObjectKey]:
    return {facts.claim.key for facts in group.claims} | group.owners.keys()


def _of_others(snapshot: UnitSnapshot, decided: UnitPlan, failed: PartlyFailedError) -> UnitPlan:
    """Return the plan without the statuses that may depend on a failed write."""
    names = set(_names_of(snapshot, failed.concerned))
    waiting = {key for group in snapshot.groups if group.name in names for key in _keys_of(group)}
    return UnitPlan(tuple(action for action in decided.actions if not _waits(action, waiting, head=failed.head)))


def _waits(action: Action, claims: set[ObjectKey], *, head: bool) -> bool:
    match action:
        case WriteRecordSetStatus(key=key):
            return key in claims
        case WriteZoneStatus():
            return head
        case _:
            return False
