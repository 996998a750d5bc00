"""The removal of ExternalDNS's markers that have a routing policy, at Route 53 in memory."""

from datetime import timedelta

import pytest

from libdnsapi.api.meta import JsonObject
from libdnsapi.testing.conformance._markers import OURS, REQUEST, texts
from libdnsapi.testing.items import leaving
from tests.libdnsapi.engine.zone.plan.names.marked_members import (
    BLUE,
    GREEN,
    NOT_MARKED,
    PREVIEW,
    PROGRAMMED,
    asking,
    marker,
    member,
    record,
    standing,
    written,
)


@pytest.mark.parametrize("shared", [False, True])
async def test_the_member_and_the_marker_of_another_owner_are_never_touched(*, shared: bool) -> None:
    world = await written(*BLUE, *GREEN, shared=shared)
    await world.annotate(allow_adoption="true")
    await asking(world, member("blue", weight=20), member("green", weight=20))
    assert (world.programmed("blue"), world.programmed("green")) == (PROGRAMMED, NOT_MARKED)
    assert standing(world) == {record("blue", Weight=20), marker("blue"), *GREEN}

    await world.annotate(remove_markers=REQUEST)
    await asking(world, leaving(member("blue", weight=20)), leaving(member("green", weight=20)))
    assert standing(world) == {*GREEN}


async def test_only_the_marker_of_a_member_that_is_not_taken_over_yet_stays() -> None:
    world = await written(*BLUE, record("canary"), marker("canary"))
    await world.annotate(allow_adoption="true")
    await world.annotate(remove_markers=REQUEST, paused="true")
    await asking(world, member("blue"), member("canary", PREVIEW))
    await world.annotate(paused=None)
    await world.run()
    assert [(each.set_identifier, each.reason) for each in world.markers().kept] == [("canary", "StillNeeded")]
    assert standing(world) == {record("blue"), record("canary"), marker("canary")}

    await asking(world, member("blue"), member("canary", generation=2))
    await world.pass_time(timedelta(minutes=2))
    assert (world.markers().count, standing(world)) == (0, {record("blue"), record("canary")})


@pytest.mark.parametrize(
    ("policy", "stays"),
    [
        ({"Failover": "PRIMARY", "HealthCheckId": "0f1e"}, False),
        ({"Region": "eu-west-1"}, False),
        ({"GeoLocation": {"CountryCode": "*"}}, False),
        ({"MultiValueAnswer": True}, False),
        ({"GeoProximityLocation": {"AWSRegion": "eu-west-1"}}, True),
    ],
)
async def test_a_marker_is_removed_with_its_policy_unless_that_is_unknown(policy: JsonObject, *, stays: bool) -> None:
    world = await written(marker("blue", **policy))
    await world.annotate(remove_markers=REQUEST)
    await world.run()

    assert [each.reason for each in world.markers().kept or ()] == ["NotRemovable"] * stays
    assert standing(world) == ({marker("blue", **policy)} if stays else set())


@pytest.mark.parametrize("retained", [False, True])
async def test_a_marker_that_a_record_set_wrote_proves_nothing_and_spoils_no_other(*, retained: bool) -> None:
    world = await written(*BLUE, record("green"), shared=True)
    forged, other = (
        texts("a-shop", OURS) | {"recordSetName": f"{one}-txt", "setIdentifier": one, "options": {"weight": 1}}
        for one in ("green", "other")
    )
    await world.annotate(allow_adoption="true")
    await asking(world, forged, other)
    assert world.programmed("green-txt") == PROGRAMMED
    staying = [] if retained else [forged]
    await asking(world, *staying, leaving(other))
    world.start()
    await asking(world, *staying, member("blue"), member("green"))
    assert (world.programmed("blue"), world.programmed("green")) == (PROGRAMMED, NOT_MARKED)

    await world.annotate(remove_markers=REQUEST)
    await world.run()
    assert [each.key.set_identifier for each in standing(world) if each.key.type == "TXT"] == ["green"]
