"""Zones of one account under load in virtual time: what decides about sending, the budgets, and a slow Route 53.

What is not decided there is kept simple: a pass takes as long as it is told to, a change is asked about when the
observer would ask, and the next pass sees what was written.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta

from libdnsapi.api.dns.zoneunit import ZoneUnit
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import ROUTE53_PROVIDER
from libdnsapi.api.providers.route53.identity import ROUTE53_CONTROLLER
from libdnsapi.engine.adapter import ZonePolicy
from libdnsapi.engine.budget.account import Budgets
from libdnsapi.engine.zone.model import outcomes
from libdnsapi.engine.zone.model.actions import SubmitChanges, Waiting, ZoneOutcome
from libdnsapi.engine.zone.model.active_passive_roles import GroupZones
from libdnsapi.engine.zone.model.changes import ChangeGroup
from libdnsapi.engine.zone.model.items import ConditionValue, Item, ItemFacts
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.state import Stage, UnitState
from libdnsapi.engine.zone.model.work import ZoneWork
from libdnsapi.engine.zone.observe.polling import pause_after
from libdnsapi.engine.zone.plan.names.records import RecordPlan
from libdnsapi.engine.zone.plan.sending.choice import allowance, send, submit
from libdnsapi.engine.zone.settings import ZoneUnitSettings
from libdnsapi.testing.clock import FakeClock
from route53_controller.aws.metrics import AwsMetrics
from route53_controller.dialect import ROUTE53
from route53_controller.settings import Route53Settings
from tests.libdnsapi.engine.zone.plan.blanks import blank_observation, blank_plan
from tests.libdnsapi.engine.zone.plan.builders import NOW, ZONE_ID, group, item, record_set
from tests.libdnsapi.engine.zone.world import unit_document

SETTINGS = ZoneUnitSettings(ROUTE53_CONTROLLER, ROUTE53_PROVIDER)
UNIT = ZoneUnit.model_validate(unit_document())
FACT = ConditionValue("True", "Programmed", "", 1)
LIMIT = 1200.0


@dataclass(frozen=True, slots=True)
class Arrival:
    """A change that the ledger shows `at` so many seconds from the start."""

    at: float
    name: str
    namespace: str = "app"
    edit: bool = True
    """Whether the record set stands already."""

    @property
    def key(self) -> ObjectKey:
        """The item's key."""
        return ObjectKey(self.namespace, self.name)

    def group(self) -> ChangeGroup:
        """Return what is to be sent."""
        made = group(self.name, "192.0.2.2")
        before = (record_set(self.name),) if self.edit else ()
        return replace(made, before=before, affected=(replace(made.affected[0], namespace=self.namespace),))


@dataclass
class Rush:
    """One zone. `insync`: the seconds that Route 53 takes; `quick` and `sending`: those of a pass that sends or not."""

    insync: float
    quick: float = 0.02
    sending: float = 0.15
    batches: list[tuple[float, int]] = field(default_factory=list)
    """When batches were sent, and how many record sets they had."""
    sent_at: dict[str, float] = field(default_factory=dict)
    """When changes were sent, by name."""
    asked: int = 0
    """How often a change was asked about."""

    def __post_init__(self) -> None:
        """Start with nothing to do and full budgets."""
        self._clock = FakeClock(NOW)
        self._budgets = Budgets(Route53Settings().account_limits, self._clock, AwsMetrics().budgets, "account")
        self._items: dict[ObjectKey, Item] = {}
        self._waiting: dict[ObjectKey, ChangeGroup] = {}
        self._state = UnitState(zone_id=ZONE_ID)
        self._ask_at: float | None = None
        self._took: timedelta | None = None
        self._arrived_at: datetime | None = None

    def run(self, arrivals: Iterable[Arrival]) -> float:
        """Let changes arrive and make passes until all is sent and in sync; return when that was."""
        coming = sorted(arrivals, key=lambda arrival: arrival.at)
        while self._seconds < LIMIT:
            while coming and coming[0].at <= self._seconds:
                self._arrive(coming.pop(0))
            before = len(self.batches)
            wake_at = self._pass()
            if not (coming or self._waiting or self._state.pending_record_set_changes):
                return self._seconds
            if len(self.batches) > before:
                self._go_to(self._seconds + self.sending)
            else:
                events = [wake_at, self._ask_at, *(arrival.at for arrival in coming[:1])]
                self._go_to(max(self._seconds + self.quick, min(event for event in events if event is not None)))
        raise AssertionError("the zone does not come to rest")

    def waits(self, arrivals: Sequence[Arrival]) -> list[float]:
        """Return how many seconds each of these changes waited until it was sent, the longest first."""
        return sorted((self.sent_at[arrival.name] - arrival.at for arrival in arrivals), reverse=True)

    @property
    def _seconds(self) -> float:
        return self._clock.monotonic()

    def _go_to(self, seconds: float) -> None:
        self._clock.jump(timedelta(seconds=seconds - self._seconds))

    def _arrive(self, arrival: Arrival) -> None:
        facts = ItemFacts(1, programmed=outcomes.programmed(item(arrival.name))) if arrival.edit else ItemFacts()
        self._items[arrival.key] = replace(item(arrival.name, generation=2, facts=facts), key=arrival.key)
        self._waiting[arrival.key] = arrival.group()
        self._arrived_at = self._clock.now()

    def _pass(self) -> float | None:
        """Make one pass; return when it wants to be woken."""
        self._ask()
        now = self._clock.now()
        work = ZoneWork(self._state, {}, [], [])
        groups = [self._waiting[key] for key in sorted(self._waiting)]
        snapshot = replace(snapshot_of(self._items, now, self._arrived_at), state=self._state)
        sent_at = NOW + timedelta(seconds=self.batches[-1][0]) if self.batches else None
        send(snapshot, blank_observation(sent_at=sent_at), RecordPlan(groups=groups), work, exempt=False)
        wake_at = work.wake_at
        if work.waiting is not None:
            wake_at = self._submit(work.waiting, now)
        return None if wake_at is None else (wake_at - NOW).total_seconds()

    def _submit(self, waiting: Waiting, now: datetime) -> datetime | None:
        """Send what the budgets allow."""
        plan = blank_plan(self._state, ZoneOutcome(FACT))
        plan = submit(plan, waiting, allowance(self._budgets.allowance, waiting), now)
        for action in plan.actions:
            assert isinstance(action, SubmitChanges)
            size = sum(len(one.record_sets) for one in action.batch)
            if not self._budgets.reserve(ZONE_ID, size):
                return now
            assert self._budgets.redeem(ZONE_ID, size)
            *others, last = plan.status.state.pending_record_set_changes
            sent = last.model_copy(update={"id": f"C{len(self.batches)}", "status": Stage.PENDING})
            self._state = self._state.with_changes((*others, sent))
            if self._ask_at is None:
                self._ask_at = self._seconds + SETTINGS.change_poll_first.total_seconds()
            keys = [affected.key for one in action.batch for affected in one.affected]
            self.batches.append((self._seconds, len(keys)))
            for key in keys:
                del self._waiting[key]
                self.sent_at[key.name] = self._seconds
        return plan.wake_at

    def _ask(self) -> None:
        """Ask about the oldest change and, while one is over, about the next; those that are over leave the state."""
        if self._ask_at is None or self._ask_at > self._seconds:
            return
        self._ask_at = None
        left = list(self._state.pending_record_set_changes)
        while left:
            self.asked += 1
            age = self._clock.now() - left[0].submitted_at
            if age.total_seconds() < self.insync:
                newest = self._clock.now() - left[-1].submitted_at
                self._ask_at = self._seconds + pause_after(age, newest, self._took, SETTINGS).total_seconds()
                break
            del left[0]
            self._took = min(age, self._took or age) if left else None
        self._state = self._state.with_changes(tuple(left))


def snapshot_of(items: Mapping[ObjectKey, Item], now: datetime, arrived_at: datetime | None) -> ZoneSnapshot:
    """Return a snapshot of these items."""
    return ZoneSnapshot(
        now=now,
        settings=SETTINGS,
        dialect=ROUTE53,
        unit=UNIT,
        state=UnitState(zone_id=ZONE_ID),
        objects={},
        items=items,
        unsettled_items=items,
        zone_class=None,
        parameters=ZonePolicy(creates=True),
        parameters_retry=False,
        namespace_labels={},
        identity=None,
        identity_kind="Identity",
        unserved="",
        child_domains=(),
        children={},
        parents=(),
        passive_parents={},
        cluster_role=None,
        group_zones=GroupZones(),
        is_cluster_replaced=False,
        holder=None,
        rival=None,
        namesakes=frozenset(),
        namesake_zones={},
        holder_marks=frozenset(),
        zone_deleting=False,
        namespace_deleting=False,
        live_claims=frozenset(),
        arrived_at=arrived_at,
        open_names=None,
        terminating=frozenset(),
        doomed=frozenset(),
    )
