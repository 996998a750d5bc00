"""When the markers of a takeover are read, and what that costs."""

from datetime import timedelta

import pytest

from libdnsapi.testing import items
from libdnsapi.testing.conformance._markers import OURS, THEIRS, texts
from libdnsapi.testing.conformance._take_over import BY_MARKER
from tests.libdnsapi.engine.zone.plan.markers.zones import kept, marked, removing, text_names, written
from tests.libdnsapi.engine.zone.plan.names.marked_records import marker, record
from tests.libdnsapi.engine.zone.strangers import zone_with
from tests.libdnsapi.engine.zone.world import a


@pytest.mark.parametrize(("value", "result"), [(OURS, "True Programmed"), (THEIRS, "False ExternalResourceNotMarked")])
async def test_an_adoption_that_has_waited_reads_its_markers_again(value: str, result: str) -> None:
    world = await written(marked(1))
    await world.annotate(allow_adoption="true")
    wanted = items.a("n0", adoption=BY_MARKER)
    await world.set_items(wanted, {**wanted, "recordSetName": "duplicate"})
    await world.run()
    await world.stranger_puts(texts("a-n0", value))
    await world.set_items(wanted)
    await world.pass_time(timedelta(seconds=5))
    assert world.programmed("n0") == result

    world.forget_calls()
    await world.pass_time(timedelta(minutes=1))
    assert not world.service.calls["look_up"]


async def test_a_marker_goes_only_after_the_older_marker_of_another_owner() -> None:
    world = await written({**marked(2), "n0 TXT": THEIRS, "n1 TXT": OURS})
    await removing(world)
    assert (await text_names(world), kept(world)) == ({"a-n0", "n0"}, {"a-n0": "NotRemovable"})

    await world.stranger_removes(texts("n0", THEIRS))
    await world.pass_time(timedelta(minutes=15))
    assert await text_names(world) == set()


@pytest.mark.slow
async def test_overwriting_many_records_with_both_formats_reads_each_page_a_few_times() -> None:
    names = [f"n{number * 7919 % 600}" for number in range(600)]
    there = [each for name in names for each in (record(name, "A", "198.51.100.9"), marker(name), marker(f"a-{name}"))]
    world = await zone_with(*there)
    await world.annotate(allow_adoption="true")
    world.route53.calls.clear()
    await world.set_items(*(a(name, adoption=BY_MARKER) for name in names))
    await world.run()

    assert world.programmed(names[-1]) == "True Programmed"
    assert world.route53.calls["ListResourceRecordSets"] < 5 * len(there) / 300
