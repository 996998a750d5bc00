"""A, AAAA, HTTPS and SVCB of one name in two namespaces."""

import pytest
from pydantic import JsonValue

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import KEEP_RECORDS_ANNOTATION
from tests.core_controller.zoneunit.objects import ZONE, Body, allow, namespace, provider, record_set, renamed, zone
from tests.core_controller.zoneunit.pieces import addresses
from tests.core_controller.zoneunit.reading import PROGRAMMED, message, warnings, words
from tests.core_controller.zoneunit.world import World

FIRST, SECOND = ObjectKey("a", "a"), ObjectKey("b", "aaaa")
CONFLICT = ("False", "RecordSetConflict")
BODIES: dict[str, dict[str, JsonValue]] = {
    "A": {"a": addresses(1)},
    "AAAA": {"aaaa": {"addresses": ["2001:db8::1"]}},
    "HTTPS": {"rdata": {"values": ["1 lb.example.net."]}},
    "SVCB": {"rdata": {"values": ["1 lb.example.net."]}},
    "TXT": {"txt": {"values": ["hello"]}},
}


def www(team: str, type_: str = "A", **spec: JsonValue) -> Body:
    """Return a RecordSet for www that is named after its type."""
    return renamed(record_set("www", team, "", **{"type": type_, "a": None, **BODIES[type_], **spec}), type_.lower())


async def publish(world: World, *claims: Body) -> None:
    world.put(*claims)
    await world.settle()


async def with_teams(world: World) -> None:
    """Admit the namespaces a, b and c, and publish www A in the first."""
    schema: JsonValue = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    types: dict[str, JsonValue] = {"supportedTypes": ["A", "AAAA", "TXT"], "rdataTypes": ["HTTPS", "SVCB"]}
    world.put(provider({"recordSet": types | {"schemas": {"adoption": schema}}}))
    world.put(*(namespace(team, dns="yes") for team in "abc"))
    await publish(world, zone(allowedRecordSets=[allow(".*", *BODIES)]), www("a"))


async def with_earlier_pair(world: World) -> None:
    """Also give the second namespace www AAAA, as an earlier release has admitted it."""
    await with_teams(world)
    await publish(world, www("b", "AAAA"))
    (first,) = (item.to_json() for item in world.unit(ZONE).spec.record_sets)
    second = {field: value for field, value in first.items() if field != "a"}
    second |= {"recordSetNamespace": "b", "recordSetName": "aaaa", "type": "AAAA", **BODIES["AAAA"]}
    await world.edit(ZONE_UNITS, ZONE, {"spec": {"recordSets": [first, second]}})
    await world.settle()


async def test_both_namespaces_are_warned_until_one_leaves(world: World) -> None:
    await with_earlier_pair(world)
    await publish(world, www("c", "TXT"))
    assert words(world, SECOND) == PROGRAMMED
    assert "www.example.com also has AAAA from RecordSet b/aaaa" in warnings(world, FIRST)["SharedName"]
    assert "also has A from RecordSet a/a" in warnings(world, SECOND)["SharedName"]
    assert not warnings(world, ObjectKey("c", "txt"))

    await world.delete(RECORD_SETS, SECOND)
    await world.settle()
    assert not warnings(world, FIRST)


@pytest.mark.spec("CORE-BY-013")
@pytest.mark.parametrize("type_", ["AAAA", "HTTPS", "SVCB"])
async def test_a_zone_gives_the_address_types_of_a_name_to_one_namespace(world: World, type_: str) -> None:
    await with_teams(world)
    await publish(world, www("b", type_), www("b", "TXT"))
    assert words(world, ObjectKey("b", type_.lower()))["Accepted"] == CONFLICT
    assert "conflicts with A of RecordSet a/a" in message(world, ObjectKey("b", type_.lower()))

    await publish(world, www("a", type_))
    assert words(world, ObjectKey("a", type_.lower())) == words(world, ObjectKey("b", "txt")) == PROGRAMMED
    assert not warnings(world, FIRST)


async def test_an_earlier_pair_can_be_edited_and_renamed_but_does_not_grow(world: World) -> None:
    await with_earlier_pair(world)
    await world.edit(RECORD_SETS, FIRST, {"spec": {"a": addresses(3)}})
    await world.delete(RECORD_SETS, SECOND)
    await publish(world, renamed(www("b", "AAAA"), "next"), www("b", "HTTPS"))

    assert words(world, FIRST) == words(world, ObjectKey("b", "next")) == PROGRAMMED
    assert "SharedName" in warnings(world, FIRST)
    assert words(world, ObjectKey("b", "https"))["Accepted"] == CONFLICT


async def test_a_reserved_address_of_an_earlier_pair_has_a_warning_whose_step_works(world: World) -> None:
    await with_earlier_pair(world)
    uid = world.api.read(RECORD_SETS, SECOND)["metadata"]["uid"]
    await world.edit(ZONES, ZONE, {"metadata": {"annotations": {KEEP_RECORDS_ANNOTATION: uid}}})
    await world.settle()
    await world.delete(RECORD_SETS, SECOND)
    await world.settle()
    assert warnings(world, FIRST)["SharedName"].endswith("create its RecordSet again, and then delete it.")

    await publish(world, www("b", "AAAA"))
    await world.delete(RECORD_SETS, SECOND)
    await world.settle()
    assert (len(world.unit(ZONE).spec.record_sets), warnings(world, FIRST)) == (1, {})


async def test_a_preview_is_no_way_into_the_name(world: World) -> None:
    await with_teams(world)
    await publish(world, www("b", "AAAA", adoption={"enabled": True, "preview": True}))
    assert not warnings(world, FIRST)
    await world.edit(RECORD_SETS, SECOND, {"spec": {"adoption": None}})
    await world.settle()

    assert words(world, SECOND)["Accepted"] == CONFLICT
