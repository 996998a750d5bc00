"""Of many record sets that change together, DNS goes first: few words meanwhile, one status each at the end."""

import asyncio
from collections.abc import AsyncIterator
from datetime import timedelta

import pytest

from core_controller.zoneunit.indexes.caches import RECORD_SET_INDEXES, OwnStatuses
from core_controller.zoneunit.pacing.bulks import Bulks
from core_controller.zoneunit.pacing.limits import UNTOLD
from core_controller.zoneunit.plan.actions import EmitEvent, WriteRecordSetStatus
from core_controller.zoneunit.plan.status.writes import _is_under_way
from core_controller.zoneunit.writers.statuses import BULK_REASON, ClaimStatuses
from libdnsapi.api.dns.recordset import RECORD_SETS, RecordSet, RecordSetStatus
from libdnsapi.api.meta import ObjectKey, ObjectReference
from libdnsapi.engine.budget.pacing_limits import OVERDUE
from libdnsapi.runtime.controller import Controller
from libdnsapi.runtime.store import Store
from libdnsapi.runtime.workqueue import WorkQueue
from libdnsapi.testing.clock import FakeClock
from libdnsapi.testing.faults import WRITES
from libdnsapi.testing.kubernetes import FakeKubernetes
from tests.core_controller.zoneunit.objects import ZONE, condition, platform, record_set, zone
from tests.core_controller.zoneunit.world import Recorder, World

MANY = 200
BULK, OTHER = (ObjectReference(kind="Zone", namespace=ZONE.namespace, name=name) for name in ("bulk", "other"))
UNDER_WAY, DONE = 1, 2
"""What the statuses of these tests say, as their observedGeneration."""


class Office:
    """Claims, and workers that write their statuses."""

    def __init__(self) -> None:
        self.clock = FakeClock()
        self.api = FakeKubernetes(self.clock)
        self.store = Store(RecordSet, indexers=RECORD_SET_INDEXES)
        self.recorder = Recorder(self.clock)
        self.queue = WorkQueue[ObjectKey]("statuses", self.clock)
        self.statuses = ClaimStatuses(self.api, self.store, OwnStatuses(), self.queue, self.recorder, self.clock)  # type: ignore[arg-type]

    def say(self, name: str, word: int, zone: ObjectReference = BULK, *, warning: bool = False) -> None:
        """Have a claim told something, with an Event."""
        key = ObjectKey(ZONE.namespace, name)
        if self.store.get(key) is None:
            self.store.observe(self.api.seed(*record_set(name)))
        claim = self.store.get(key)
        assert claim is not None
        event = EmitEvent(ObjectReference(name=name), warning=warning, reason=f"Said{word}", message="")
        status = RecordSetStatus(observed_generation=word)
        self.statuses.put(
            WriteRecordSetStatus(
                key, claim.metadata.uid, status, urgent=True, events=(event,), zone=zone, under_way=word == UNDER_WAY
            )
        )

    def written(self, word: int) -> int:
        """Return how many claims say this."""
        found = (self.api.read(RECORD_SETS, key) or {} for key in self.api.keys(RECORD_SETS))
        return sum(one.get("status", {}).get("observedGeneration") == word for one in found)

    @property
    def writes(self) -> int:
        return self.api.writes()[("json_patch", "recordsets/status")]

    def told(self, reason: str) -> list[str]:
        return [event.note for event in self.recorder.events if event.reason == reason]


@pytest.fixture
async def office() -> AsyncIterator[Office]:
    made = Office()
    work = asyncio.create_task(Controller("statuses", made.statuses, made.queue, made.clock, workers=5).run())
    yield made
    work.cancel()
    await asyncio.wait({work})


async def test_a_bulk_costs_one_status_a_claim(office: Office) -> None:
    for number in range(MANY):
        office.say(f"r{number}", UNDER_WAY)
        await office.clock.advance(timedelta(milliseconds=10))
    few = office.writes
    assert few < 40
    await office.clock.advance(timedelta(seconds=45))
    for number in range(MANY):
        office.say(f"r{number}", DONE)
    await office.clock.advance(timedelta(seconds=1))
    assert office.written(DONE) == MANY
    assert office.writes == MANY + few


async def test_the_timers_of_an_earlier_bulk_write_no_status_of_the_next(office: Office) -> None:
    for word, seconds in ((UNDER_WAY, 30), (DONE, 80), (UNDER_WAY, 60), (UNDER_WAY, 59)):
        for number in range(50):
            office.say(f"r{number}", word)
        await office.clock.advance(timedelta(seconds=seconds))
    assert office.written(UNDER_WAY) == 20
    await office.clock.advance(timedelta(seconds=2))
    assert office.written(UNDER_WAY) == 50


async def test_a_few_changes_in_each_of_many_zones_are_a_bulk(office: Office) -> None:
    for word in (UNDER_WAY, DONE):
        for number in range(100):
            office.say(f"r{number}", word, BULK.model_copy(update={"name": f"z{number // 4}"}))
        await office.clock.advance(timedelta(seconds=30))
    assert (office.written(DONE), office.writes) == (100, 140)
    assert office.told(BULK_REASON) == ["4 of 4 record sets that changed together are done."] * 15


async def test_a_bulk_that_a_busy_server_takes_slowly_is_one_too(office: Office) -> None:
    for number in range(MANY):
        office.say(f"r{number}", UNDER_WAY)
        await office.clock.advance(timedelta(seconds=0.2))
    assert office.writes < 50


async def test_changes_that_come_now_and_then_are_all_told_at_once(office: Office) -> None:
    for number in range(MANY):
        office.say(f"r{number}", UNDER_WAY)
        await office.clock.advance(timedelta(seconds=2))
        office.say(f"r{number}", DONE)
        await office.clock.advance(timedelta())
        assert office.written(DONE) == number + 1
    assert office.writes == 2 * MANY


@pytest.mark.parametrize("growing", [BULK, OTHER], ids=["in the same Zone", "in another Zone"])
async def test_results_wait_until_no_more_of_the_bulk_comes(office: Office, growing: ObjectReference) -> None:
    for number in range(MANY):
        office.say(f"r{number}", UNDER_WAY)
    early = [f"r{number}" for number in range(100, MANY)]
    for name in early:
        office.say(name, DONE)
    for number in range(200):
        office.say(f"more-{number}", UNDER_WAY, growing)
        await office.clock.advance(timedelta(seconds=0.1))
    assert office.written(DONE) == 0
    await office.clock.advance(timedelta(seconds=6))
    assert office.written(DONE) == len(early)


async def test_results_wait_no_longer_than_a_minute_for_a_bulk_without_end(office: Office) -> None:
    for number in range(MANY):
        office.say(f"r{number}", UNDER_WAY)
    for number in range(100, MANY):
        office.say(f"r{number}", DONE)
    for second in range(64):
        for number in range(10):
            office.say(f"more-{second}-{number}", UNDER_WAY)
        await office.clock.advance(timedelta(seconds=1))
    assert office.written(DONE) == 100


async def test_later_results_go_on_waiting_when_the_first_have_waited_a_minute(office: Office) -> None:
    for number in range(MANY):
        office.say(f"r{number}", UNDER_WAY)
    for second in range(64):
        for number in {0: range(100, 150), 30: range(150, MANY)}.get(second, ()):
            office.say(f"r{number}", DONE)
        office.say(f"more-{second}", UNDER_WAY)
        await office.clock.advance(timedelta(seconds=1))
    assert office.written(DONE) == 50
    await office.clock.advance(timedelta(seconds=6))
    assert office.written(DONE) == 100


async def test_a_claim_of_another_zone_is_told_at_once_and_all(office: Office) -> None:
    for number in range(MANY):
        office.say(f"r{number}", UNDER_WAY)
    office.say("alone", UNDER_WAY, OTHER)
    await office.clock.advance(timedelta())
    assert (office.api.read(RECORD_SETS, ObjectKey(ZONE.namespace, "alone")) or {})["status"]["observedGeneration"] == 1
    office.say("alone", DONE, OTHER)
    await office.clock.advance(timedelta())
    assert office.written(DONE) == 1
    assert [event.regarding.name for event in office.recorder.events].count("alone") == 2


async def test_a_claim_without_a_result_is_told_after_two_minutes_that_it_is_under_way(office: Office) -> None:
    for number in range(MANY):
        office.say(f"r{number}", UNDER_WAY)
    await office.clock.advance(timedelta(seconds=119))
    assert office.written(UNDER_WAY) < 40
    await office.clock.advance(timedelta(seconds=2))
    assert office.written(UNDER_WAY) == MANY


async def test_the_zone_tells_how_far_a_bulk_is_and_claims_only_what_went_wrong(office: Office) -> None:
    for number in range(MANY):
        office.say(f"r{number}", UNDER_WAY)
    await office.clock.advance(timedelta(seconds=20))
    office.recorder.events.clear()
    for number in range(MANY):
        office.say(f"r{number}", DONE, warning=number == 150)
    await office.clock.advance(timedelta(seconds=1))
    first, last = office.told(BULK_REASON)
    assert first == "1 of 180 record sets that changed together are done."
    assert last == "180 of 180 record sets that changed together are done."
    assert "r150" in {event.regarding.name for event in office.recorder.events}
    assert len(office.told("Said2")) == 21


async def test_a_claim_that_is_gone_meanwhile_costs_no_write_and_is_waited_for_by_nobody(office: Office) -> None:
    for number in range(MANY):
        office.say(f"r{number}", UNDER_WAY)
    await office.clock.advance(timedelta())
    before = office.writes
    for key in office.api.keys(RECORD_SETS):
        await office.api.delete(RECORD_SETS, key)
        office.store.forget(key)
    await office.clock.advance(timedelta(minutes=3))
    assert office.writes == before
    assert office.told(BULK_REASON)[-1] == "180 of 180 record sets that changed together are done."


async def test_claims_enter_the_ledger_before_others_have_their_finalizers() -> None:
    world = World()
    world.put(*platform(), zone(), record_set("first"))
    await world.settle()
    world.put(record_set("second"))
    await world.sync()
    await world.reconcile()
    world.put(*(record_set(f"later-{number}") for number in range(50)))
    await world.sync()
    world.api.requests.clear()
    await world.reconcile()
    written = [request for request in world.api.requests if request.verb in WRITES]
    order = [(request.resource.kind, request.key.name) for request in written]
    assert order.index(("ZoneUnit", ZONE.name)) < 16
    assert len([kind for kind, _ in order if kind == "RecordSet"]) >= 50


def test_the_provider_reports_a_slow_bulk_before_core_writes_its_statuses() -> None:
    assert OVERDUE < UNTOLD


@pytest.mark.parametrize(("has_results", "later", "remembered"), [(True, 60, 1), (False, 3600, 2), (False, 90_000, 1)])
def test_a_zone_is_forgotten_when_its_bulk_is_over(has_results: bool, later: int, remembered: int) -> None:
    bulks, gone = Bulks(), ObjectKey("dns", "gone")
    claims = [ObjectKey("team", f"r{number}") for number in range(MANY)]
    for claim in claims:
        bulks.joined(gone, claim, 0)
    for claim in claims if has_results else ():
        bulks.left(gone, claim)

    bulks.joined(ObjectKey("dns", "other"), ObjectKey("app", "www"), later)

    assert len(bulks) == remembered + 1  # and the namespace of the last change


@pytest.mark.parametrize(
    ("reason", "generation", "waits"),
    [("WouldAdopt", 1, True), ("WouldAdopt", 2, False), ("ProviderConflict", 1, False)],
)
def test_the_end_of_a_preview_waits_for_its_result_but_the_end_of_a_conflict_does_not(
    reason: str, generation: int, waits: bool
) -> None:
    before, after = (
        RecordSetStatus.model_validate({"conditions": [condition("Programmed", "False", *said)]})
        for said in ((reason, generation), ("ProviderChangeDeferred", 2))
    )
    assert _is_under_way(before, after) == waits


def test_another_teams_edit_does_not_join_a_bulk_in_its_zone() -> None:
    bulks = Bulks()
    for number in range(MANY):
        bulks.joined(ZONE, ObjectKey("flooding", f"n{number}"), 0.0)

    assert not bulks.joined(ZONE, ObjectKey("quiet", "www"), 0.0)
    assert bulks.joined(ZONE, ObjectKey("flooding", "www"), 0.0)


def test_many_teams_that_change_together_are_a_bulk() -> None:
    bulks = Bulks()
    joined = [bulks.joined(ZONE, ObjectKey(f"team-{number}", "www"), 0.0) for number in range(MANY)]

    assert joined.count(False) == 40
