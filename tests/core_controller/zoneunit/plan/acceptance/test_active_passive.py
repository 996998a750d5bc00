"""Core checks `spec.activePassive` without admission, and does not wait for a passive RecordSet's record."""

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import JsonObject, ObjectKey
from tests.core_controller.zoneunit.objects import ZONE, cname, record_set, renamed, zone
from tests.core_controller.zoneunit.reading import (
    WWW,
    items,
    list_kstatus_conditions,
    message,
    words,
    zone_message,
    zone_words,
)
from tests.core_controller.zoneunit.world import World

GROUP: JsonObject = {"group": "prod"}


@pytest.fixture
async def passive(world: World) -> World:
    world.provider.item_verdicts[WWW] = (("True", "Accepted"), ("False", "Passive"))
    world.put(zone(activePassive=GROUP), record_set("www"))
    await world.settle()
    return world


async def test_a_passive_record_set_is_healthy_and_calm(passive: World) -> None:
    assert (words(passive)["Programmed"], list_kstatus_conditions(passive.record_set(WWW))) == (
        ("False", "Passive"),
        [],
    )
    assert {event.type for event in passive.recorder.events} == {"Normal"}


async def test_a_passive_deletion_waits_for_no_refused_successor(passive: World) -> None:
    passive.put(renamed(cname("www", target="no host"), "new"))
    await passive.settle()
    await passive.delete(RECORD_SETS, WWW)
    await passive.settle()
    assert (passive.api.read(RECORD_SETS, WWW), items(passive)) == (None, {})


async def test_an_invalid_pattern_is_refused(world: World) -> None:
    world.put(zone(activePassive=GROUP | {"ownNames": "("}))
    await world.settle()
    assert zone_message(world).startswith("spec.activePassive.ownNames: ")


async def test_a_follower_is_refused_and_its_leader_goes_on(passive: World) -> None:
    second = ObjectKey(ZONE.namespace, "second")
    passive.put(zone(second, follows={"name": ZONE.name}, protection={}))
    await passive.settle()
    assert [zone_words(passive, key)["Accepted"][1] for key in (ZONE, second)] == ["Accepted", "DeniedByPolicy"]


async def test_an_older_record_set_at_a_reserved_name_is_suspended_and_can_be_deleted(served: World) -> None:
    served.put(renamed(cname("_dnsapi-active-other"), "www"))
    await served.settle()
    await served.edit(ZONES, ZONE, {"spec": {"activePassive": GROUP}})
    await served.settle()
    assert message(served).startswith("spec.name: must not begin with _dnsapi-active-")
    assert [item.is_allowed for item in served.unit(ZONE).spec.record_sets] == [False]

    await served.delete(RECORD_SETS, WWW)
    await served.settle()
    assert (served.api.read(RECORD_SETS, WWW), items(served)) == (None, {})
