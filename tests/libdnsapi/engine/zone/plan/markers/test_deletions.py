"""The markers that go with a deleted record: refusals, members of groups, and a marker that two types share."""

from collections.abc import Sequence
from datetime import timedelta

import pytest

from libdnsapi.engine.adapter import NameChange, RecordKey, RecordSet
from libdnsapi.engine.errors import Cause, Failure, Refusal, ServiceError
from libdnsapi.testing.conformance._markers import OURS
from libdnsapi.testing.conformance._take_over import BY_MARKER
from libdnsapi.testing.items import DOMAIN, a, leaving
from tests.libdnsapi.engine.zone.plan.markers.zones import marked, text_names, written
from tests.libdnsapi.engine.zone.plan.names import marked_members as members
from tests.libdnsapi.testing.setups import memory_of

HOST = a("n0", adoption=BY_MARKER)


@pytest.mark.parametrize(("refused", "left"), [("a-n0", {"a-n0"}), ("n0", {"n0", "a-n0"})])
@pytest.mark.parametrize("cause", [Cause.DENIED, Cause.OTHER])
async def test_a_refusal_keeps_the_marker_and_is_not_repeated_in_a_loop(
    refused: str, left: set[str], cause: Cause
) -> None:
    def refuse(batch: Sequence[NameChange]) -> None:
        for change in batch:
            if change.name == f"{refused}.{DOMAIN}":
                refusal = Refusal(change.name, "A" if refused == "n0" else "TXT", cause, "no")
                raise ServiceError(Failure.BATCH_REFUSED, "no", refusals=(refusal,))

    world = await written(marked(1))
    await world.annotate(allow_adoption="true")
    await world.set_items(HOST)
    await world.run()
    world.service.check_batch = refuse
    await world.set_items(leaving(HOST))
    await world.pass_time(timedelta(minutes=1))

    assert {key.name.partition(".")[0] for key in await world.standing()} == left
    assert not any(status.deletion_completed for status in world.item_statuses())
    assert world.service.calls["submit"] < 8

    world.service.check_batch = lambda _: None
    await world.pass_time(timedelta(minutes=15))
    assert await text_names(world) == set()
    assert all(status.deletion_completed for status in world.item_statuses())


@pytest.mark.parametrize(("other", "left"), [("MX", set()), ("CNAME", {"n0"})])
async def test_a_marker_without_a_type_stays_only_for_a_record_that_it_can_be_about(other: str, left: set[str]) -> None:
    values = {"MX": "10 mx.example.net", "CNAME": "lb.example.net"}
    world = await written({**marked(1), "n0 TXT": OURS})
    await world.annotate(allow_adoption="true")
    await world.set_items(HOST)
    await world.run()
    memory_of(world).put(world.zone_id, RecordSet(RecordKey(f"n0.{DOMAIN}", other), 300, (values[other],)))
    await world.set_items(leaving(HOST))
    await world.pass_time(timedelta(minutes=1))

    assert await text_names(world) == left


async def test_a_member_takes_only_its_own_marker_with_it() -> None:
    canary = (members.record("canary"), members.marker("canary"))
    world = await members.written(*members.BLUE, *members.GREEN, *canary)
    await world.annotate(allow_adoption="true")
    await members.asking(world, members.member("blue"), members.member("canary"))

    await members.asking(world, leaving(members.member("blue")), members.member("canary"))
    await world.pass_time(timedelta(minutes=1))

    assert members.standing(world) == {*members.GREEN, *canary}
