"""Who may take over records that differ, and what a preview does to the owners of its name: nothing."""

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import JsonObject, ObjectKey
from tests.core_controller.zoneunit.edits import annotate, with_a_team
from tests.core_controller.zoneunit.objects import ZONE, provider, record_set, renamed, zone
from tests.core_controller.zoneunit.pieces import addresses
from tests.core_controller.zoneunit.reading import TEAM_WWW, WWW, message, words
from tests.core_controller.zoneunit.world import World

OVERWRITE: JsonObject = {"enabled": True, "whenDifferent": "Overwrite"}
BY_MARKER: JsonObject = {"enabled": True, "marker": {"txtOwnerId": "prod"}}
PREVIEW: JsonObject = {"enabled": True, "preview": True}
ACCEPTED = ("True", "Accepted")


@pytest.fixture
async def served(world: World) -> World:
    schema: JsonObject = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    world.put(provider({"recordSet": {"supportedTypes": ["A"], "schemas": {"adoption": schema}}}), zone())
    await world.settle()
    return world


def adoptions(world: World) -> dict[ObjectKey, JsonObject | None]:
    ledgers = (world.unit(ZONE), *world.slices())
    return {item.key: item.adoption for one in ledgers for item in one.spec.record_sets if item.is_allowed}


async def end_preview(world: World, key: ObjectKey) -> None:
    await world.edit(RECORD_SETS, key, {"spec": {"adoption": {"preview": None}}})
    await world.settle()


@pytest.mark.parametrize("adoption", [OVERWRITE, BY_MARKER, {**BY_MARKER, "preview": True}])
async def test_another_namespace_needs_the_zones_permission(served: World, adoption: JsonObject) -> None:
    await with_a_team(served, record_set("www", "team", adoption=adoption), record_set("own", adoption=adoption))
    assert words(served, TEAM_WWW)["Accepted"] == ("False", "NotAllowedByZone")
    assert ("allow-marker-adoption" if "marker" in adoption else "allow-adoption") in message(served, TEAM_WWW)
    assert list(adoptions(served)) == [ObjectKey("platform", "own")]

    await annotate(served, ZONE, allow_adoption="true")
    assert adoptions(served)[TEAM_WWW] == adoption


@pytest.mark.parametrize(
    ("value", "marker", "is_permitted"),
    [
        ('{"txtOwnerId": "prod"}', {"txtOwnerId": "prod"}, True),
        ('{"txtOwnerId": "prod"}', {"txtOwnerId": "prod", "txtSuffix": ""}, True),
        ('[{"txtOwnerId": "a"}, {"txtOwnerId": "b", "txtPrefix": "x"}]', {"txtPrefix": "x", "txtOwnerId": "b"}, True),
        ('[{"txtOwnerId": "a"}, {"txtOwnerId": "b", "txtPrefix": "x"}]', {"txtPrefix": "x", "txtOwnerId": "a"}, False),
        ('{"txtOwnerId": "prod"}', None, False),
        ('{"txtOwnerId": "prod"}', {"txtOwnerId": "Prod"}, False),
        ('{"txtOwnerId": "prod"}', {"txtOwnerId": "prod", "txtPrefix": "x-"}, False),
        ('{"txtOwnerId": "prod"}', {"txtOwnerId": "prod", "txtSuffix": "-x"}, False),
        ('{"txtOwnerId": "prod"}', {"txtOwnerId": "prod", "txtWildcardReplacement": "www"}, False),
        ('{"txtOwnerId": "prod", "txtPrefix": "x-"}', {"txtOwnerId": "prod"}, False),
        ('{"txtOwnerId": "prod", "txtPrefx": "x-"}', {"txtOwnerId": "prod"}, False),
        ("true", {"txtOwnerId": "prod"}, False),
    ],
)
async def test_the_permission_for_markers_covers_exactly_its_settings(
    served: World, value: str, marker: JsonObject | None, *, is_permitted: bool
) -> None:
    adoption = OVERWRITE if marker is None else OVERWRITE | {"marker": marker}
    await with_a_team(served, record_set("www", "team", adoption=adoption))

    await annotate(served, ZONE, allow_marker_adoption=value)

    assert adoptions(served) == ({TEAM_WWW: adoption} if is_permitted else {})


async def test_a_record_stays_its_owners_when_the_permission_ends_and_its_item_adopts_no_more(served: World) -> None:
    await with_a_team(served, record_set("www", "team", adoption=OVERWRITE))
    await annotate(served, ZONE, allow_adoption="true")
    await annotate(served, ZONE, allow_adoption=None)
    await served.edit(RECORD_SETS, TEAM_WWW, {"spec": {"a": addresses(3)}})
    await served.settle()

    assert words(served, TEAM_WWW)["Accepted"] == ACCEPTED
    assert adoptions(served) == {TEAM_WWW: None}


async def test_a_preview_blocks_nobody_and_cannot_end_while_another_has_its_name(served: World) -> None:
    await with_a_team(served, record_set("www", "team", adoption=PREVIEW))
    served.put(record_set("www"))
    await served.settle()
    assert words(served, WWW)["Accepted"] == ACCEPTED
    assert words(served, TEAM_WWW)["Accepted"] == ("False", "RecordSetConflict")

    await end_preview(served, TEAM_WWW)
    assert adoptions(served) == {WWW: None, TEAM_WWW: PREVIEW}

    await served.delete(RECORD_SETS, WWW)
    await served.settle()
    assert adoptions(served) == {TEAM_WWW: {"enabled": True}}


async def test_a_record_set_that_is_published_cannot_become_a_preview(served: World) -> None:
    served.put(record_set("www"))
    await served.settle()
    await served.edit(RECORD_SETS, WWW, {"spec": {"adoption": PREVIEW}})
    await served.settle()

    assert words(served, WWW)["Accepted"] == ("False", "DeniedByPolicy")
    assert adoptions(served) == {WWW: None}


async def test_no_deletion_waits_for_a_preview(served: World) -> None:
    served.put(record_set("www"))
    await served.settle()
    served.put(renamed(record_set("www", adoption=PREVIEW), "next"))
    await served.delete(RECORD_SETS, WWW)
    await served.settle()

    assert list(adoptions(served)) == [ObjectKey("platform", "next")]
