"""What is stored of a unit, read back whatever became of it meanwhile."""

from datetime import timedelta

import orjson
import pytest

from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import RecordKey, RecordSet
from libdnsapi.engine.errors import Failure
from libdnsapi.engine.zone.model.changes import Affected
from libdnsapi.engine.zone.model.state import PendingChange, UnitState
from route53_controller.aws import wire
from route53_controller.aws.api import ChangeInfo, ChangeStatus
from tests.libdnsapi.engine.zone.plan.builders import NOW
from tests.libdnsapi.engine.zone.world import DOMAIN, UNIT, World, a

CHANGE: JsonObject = {
    "id": "C1",
    "status": "PENDING",
    "submittedAt": "2026-01-01T00:00:00Z",
    "affectedRecordSets": [{"namespace": "app", "name": "www", "digest": "0123456789abcdef"}],
}
GOOD: JsonObject = {
    "hostedZoneID": "Z1",
    "callerReference": "uid-1",
    "account": "1:0123abcd",
    "tagKeys": ["team"],
    "pendingRecordSetChanges": [CHANGE],
}


@pytest.mark.parametrize(
    "broken",
    [
        {"deletionGuard": "yes"},
        {"restore": {"covered": 7}},
        {"pendingHostedZoneChange": {"id": "C9"}},
        {"recreatedFrom": ["a"]},
        {"unknown": {"field": 1}},
    ],
)
def test_what_cannot_be_read_takes_nothing_else_with_it(broken: JsonObject) -> None:
    assert UnitState.parse({**GOOD, **broken}) == UnitState.parse(GOOD)


def test_the_form_of_a_single_change_is_read_too() -> None:
    stored = {name: value for name, value in GOOD.items() if name != "pendingRecordSetChanges"}
    single = UnitState.parse({**stored, "pendingRecordSetChange": CHANGE})
    assert single == UnitState.parse(GOOD)


def test_ten_thousand_items_in_flight_take_a_quarter_of_a_megabyte_whatever_their_names() -> None:
    changes = tuple(
        PendingChange(
            id=f"C{number}",
            submitted_at=NOW,
            items=PendingChange.pack(
                Affected("n" * 60, f"{'r' * 240}{number}-{index}", "0123456789abcdef").stored for index in range(100)
            ),
        )
        for number in range(100)
    )
    state = UnitState(pending_record_set_changes=changes)
    assert len(orjson.dumps(state.to_state())) < 240_000
    assert UnitState.parse(state.to_state()) == state


@pytest.mark.parametrize("items", ["no base64", "AAAA"])
def test_a_change_that_cannot_be_read_takes_nothing_else_with_it(items: str) -> None:
    broken = {**GOOD, "pendingRecordSetChanges": [{"submittedAt": "2026-01-01T00:00:00Z", "items": items}]}
    assert UnitState.parse(broken) == UnitState.parse(GOOD).with_changes(())


def named(*names: str, digests: bool, operation: str = "UPSERT_BATCH") -> JsonObject:
    """Return a change as it was stored before, or without digests as others store it."""
    affected: list[JsonObject] = [
        {"namespace": "app", "name": name} | ({"digest": digest_of(name)} if digests else {}) for name in names
    ]
    return {
        "id": "C1",
        "status": "PENDING",
        "operation": operation,
        "submittedAt": "2026-01-01T00:00:00Z",
        "affectedRecordSets": list(affected),
    }


def digest_of(name: str) -> str:
    """Return the digest of what `a(name)` asks for."""
    return wire.digest(RecordSet(RecordKey(f"{name}.{DOMAIN}", "A"), 300, ("192.0.2.1",)))


@pytest.mark.spec("R53-WR-003")
@pytest.mark.parametrize("form", ["pendingRecordSetChanges", "pendingRecordSetChange"])
async def test_what_was_in_flight_before_an_upgrade_is_ours_and_not_sent_again(form: str) -> None:
    """Lists of names with digests are those of earlier releases; a single one without is another implementation's."""
    world = World()
    await world.run()
    for name in ("www", "api"):
        world.route53.put(world.zone_id, RecordSet(RecordKey(f"{name}.{DOMAIN}", "A"), 300, ("192.0.2.1",)))
    world.route53.changes["C1"] = ChangeInfo("C1", ChangeStatus.PENDING)
    world.route53.auto_insync = False
    several = form.endswith("s")
    change = named("www", "api", digests=several)
    state: JsonObject = {**world.state(), form: [change] if several else change}
    patch: JsonObject = {"status": {"provider": {"state": state}}}
    await world.kubernetes.merge_patch(ZONE_UNITS, UNIT, patch, subresource="status")
    await world.set_items(a("www"), a("api"))
    world.start()
    world.clock.jump(world.settings.pending_quiet)
    await world.step()
    assert world.programmed("www") == "False ProviderChangePending"
    world.route53.auto_insync = True
    await world.run()
    assert set(world.all_programmed().values()) == {"True Programmed"}
    assert not world.route53.batches


async def test_a_change_of_a_process_whose_clock_was_ahead_is_not_waited_for_until_then() -> None:
    world = World()
    await world.run()
    world.route53.fail("ChangeResourceRecordSets", Failure.UNKNOWN_OUTCOME, applied=True)
    await world.set_items(a("www"))
    await world.step()
    document = world.kubernetes.read(ZONE_UNITS, UNIT)
    assert document is not None
    ahead = (world.clock.now() + timedelta(hours=1)).isoformat()
    document["status"]["provider"]["state"]["pendingRecordSetChanges"][0]["submittedAt"] = ahead  # type: ignore[index,call-overload]
    world.put(ZONE_UNITS, document)
    world.start()
    started = world.clock.now()
    await world.run()
    assert world.programmed("www") == "True Programmed"
    assert world.clock.now() - started < timedelta(minutes=2)
