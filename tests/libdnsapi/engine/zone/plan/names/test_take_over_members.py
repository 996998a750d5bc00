"""Taking over members of a group from ExternalDNS, also where clusters share the zone.

It gives a marker the set identifier and the routing policy of its record. Source: ExternalDNS, registry/txt.
"""

from base64 import b64decode
from datetime import timedelta

import pytest

from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zone.model.state import name_hash
from libdnsapi.testing.conformance._markers import OURS, THEIRS, texts
from tests.libdnsapi.engine.zone.plan.names.marked_members import (
    BLUE,
    CONFLICT,
    GREEN,
    NOT_MARKED,
    PREVIEW,
    PROGRAMMED,
    TAKES_OVER,
    asking,
    marker,
    member,
    record,
    written,
)
from tests.libdnsapi.engine.zone.world import UNIT, a


@pytest.mark.parametrize(
    ("markers", "condition"),
    [
        ([marker("blue"), marker("green", THEIRS)], PROGRAMMED),
        ([marker("blue", name="shop"), marker("green", THEIRS)], PROGRAMMED),
        ([marker("blue", THEIRS), marker("green")], NOT_MARKED),
        ([marker("green")], NOT_MARKED),
        ([marker("Blue")], NOT_MARKED),
        ([marker("")], NOT_MARKED),
    ],
)
async def test_a_member_is_taken_over_only_by_the_marker_with_its_identifier(
    markers: list[RecordSet], condition: str
) -> None:
    world = await written(record("blue"), record("green"), *markers)
    await world.annotate(allow_adoption="true")
    await asking(world, member("blue"))

    assert (world.programmed("blue"), world.route53.batches) == (condition, [])


async def test_the_marker_of_a_member_says_nothing_about_a_simple_record() -> None:
    world = await written(record(""), marker("blue"))
    await world.annotate(allow_adoption="true")
    await asking(world, a("shop", adoption=TAKES_OVER))

    assert world.programmed("shop") == NOT_MARKED


@pytest.mark.parametrize(
    ("there", "wanted", "condition"),
    [
        (BLUE, member("blue", PREVIEW), "False WouldAdopt"),
        (BLUE, member("blue", PREVIEW, weight=0), "False WouldOverwrite"),
        (BLUE, member("blue", PREVIEW, weight=10, healthCheckID="0f1e"), "False WouldOverwrite"),
        (BLUE, member("blue", PREVIEW) | {"ttl": 60}, "False WouldCorrect"),
        ((*BLUE, *GREEN), member("blue", PREVIEW), "False WouldAdopt"),
        ((*BLUE, *GREEN), member("blue", PREVIEW) | {"ttl": 60}, CONFLICT),
        ((*BLUE, *GREEN), member("green", PREVIEW), NOT_MARKED),
        (GREEN, member("blue", PREVIEW), CONFLICT),
        ((record(""), marker("")), member("blue", PREVIEW), CONFLICT),
        ((), member("blue", PREVIEW), "False WouldCreate"),
    ],
)
async def test_a_preview_says_what_the_switch_does_to_a_member(
    there: tuple[RecordSet, ...], wanted: JsonObject, condition: str
) -> None:
    world, claim = await written(*there), str(wanted["recordSetName"])
    await world.annotate(allow_adoption="true")
    await asking(world, wanted)
    assert (world.programmed(claim), world.route53.batches) == (condition, [])

    await asking(world, wanted | {"adoption": TAKES_OVER, "observedGeneration": 2})
    assert world.programmed(claim) == (PROGRAMMED if "Would" in condition else condition)


async def test_a_preview_of_another_weight_shows_both_weights() -> None:
    world = await written(*BLUE)
    await asking(world, member("blue", PREVIEW, weight=77) | {"recordSetNamespace": UNIT.namespace})

    assert "10" in world.message("blue", UNIT.namespace)
    assert "77" in world.message("blue", UNIT.namespace)


async def test_a_new_member_joins_the_members_that_are_taken_over_with_it() -> None:
    world = await written(*BLUE)
    await world.annotate(allow_adoption="true")
    await asking(world, member("blue", PREVIEW), member("canary", PREVIEW))
    assert (world.programmed("blue"), world.programmed("canary")) == ("False WouldAdopt", "False WouldCreate")

    await asking(world, member("blue", generation=2), member("canary", generation=2))
    assert (world.programmed("blue"), world.programmed("canary")) == (PROGRAMMED, PROGRAMMED)


@pytest.mark.parametrize(
    ("there", "allowed", "previewed", "switched"),
    [
        ((*BLUE, *GREEN), None, CONFLICT, CONFLICT),
        ((*BLUE, *GREEN), "true", "False WouldAdopt", PROGRAMMED),
        (GREEN, None, "False WouldCreate", PROGRAMMED),
    ],
)
async def test_in_a_shared_zone_a_preview_needs_the_same_permission_as_the_switch(
    there: tuple[RecordSet, ...], allowed: str | None, previewed: str, switched: str
) -> None:
    world = await written(*there, shared=True)
    await world.annotate(preview="true", allow_adoption=allowed)
    world.start()
    await asking(world, member("blue", PREVIEW))
    assert world.programmed("blue") == previewed
    assert ("allow-marker-adoption" in world.message("blue")) == (previewed == CONFLICT)

    await world.annotate(preview=None)
    await asking(world, member("blue", generation=2))
    assert world.programmed("blue") == switched


async def test_a_preview_notices_a_permission_that_comes_later() -> None:
    world = await written(*BLUE, shared=True)
    await asking(world, member("blue", PREVIEW))
    await world.annotate(allow_adoption="true")
    await world.run(settled=timedelta(minutes=1))

    assert world.programmed("blue") == "False WouldAdopt"


async def test_a_simple_marker_is_stored_by_its_name_alone_as_before() -> None:
    world = await written()
    await asking(world, texts("a-shop", OURS))

    assert b64decode(str(world.state()["ownMarkers"])) == name_hash("a-shop.example.com")
