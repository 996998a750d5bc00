"""Reconciling and Stalled exist only while they are true, and cost no write."""

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ObjectKey
from tests.core_controller.zoneunit.objects import ZONE, allow, cname, namespace, record_set, renamed, zone
from tests.core_controller.zoneunit.reading import TEAM_WWW, WWW, list_kstatus_conditions
from tests.core_controller.zoneunit.world import World


async def with_conflict(world: World, **spec: object) -> None:
    world.put(zone(allowedRecordSets=[allow()]), namespace("team", dns="yes"), record_set("www"))
    await world.settle()
    world.put(record_set("www", "team", **spec))
    await world.settle()


async def test_new_claims_are_reconciling_until_they_are_programmed(world: World) -> None:
    world.provided = False
    world.put(zone(), record_set("www"))
    await world.settle()
    assert (
        list_kstatus_conditions(world.zone(ZONE))
        == list_kstatus_conditions(world.record_set(WWW))
        == ["Reconciling=True Reconciling"]
    )

    world.provided = True
    await world.settle()
    assert list_kstatus_conditions(world.zone(ZONE)) == list_kstatus_conditions(world.record_set(WWW)) == []


async def test_an_edit_is_reconciling_and_a_deletion_is_not(served: World) -> None:
    served.put(record_set("www"))
    await served.settle()
    served.provided = False
    await served.edit(RECORD_SETS, WWW, {"spec": {"ttl": 61}})
    await served.settle()
    assert list_kstatus_conditions(served.record_set(WWW)) == ["Reconciling=True ProviderChangePending"]

    await served.delete(RECORD_SETS, WWW)
    await served.settle()
    assert list_kstatus_conditions(served.record_set(WWW)) == []


async def test_an_equal_record_set_of_another_namespace_is_not_stalled(world: World) -> None:
    await with_conflict(world)
    assert [warning.reason for warning in world.record_set(TEAM_WWW).status.warnings] == ["SameValues"]
    assert list_kstatus_conditions(world.record_set(TEAM_WWW)) == []


async def test_a_conflict_with_another_namespace_is_stalled_until_the_owner_leaves(world: World) -> None:
    await with_conflict(world, a={"addresses": ["192.0.2.77"]})
    assert list_kstatus_conditions(world.record_set(TEAM_WWW)) == ["Stalled=True RecordSetConflict"]
    assert [event.reason for event in world.recorder.events].count("RecordSetConflict") == 1

    world.provided = False
    await world.delete(RECORD_SETS, WWW)
    await world.settle()
    assert list_kstatus_conditions(world.record_set(TEAM_WWW)) == ["Reconciling=True RecordSetConflict"]


async def test_a_successor_is_not_stalled_before_the_tool_deletes_the_old_object(served: World) -> None:
    served.put(record_set("www"))
    await served.settle()
    served.put(renamed(cname("www"), "new"))
    await served.settle()

    assert list_kstatus_conditions(served.record_set(ObjectKey("platform", "new"))) == [
        "Reconciling=True RecordSetConflict"
    ]


async def test_a_stalled_claim_is_not_written_again(world: World) -> None:
    await with_conflict(world)
    world.api.requests.clear()
    world.restart()
    await world.settle()

    assert not world.api.writes()
