"""Refused names cost an unrelated edit almost nothing. The tests of zones plan twice, so this one is not among them."""

import cProfile
import pstats
from collections.abc import Callable
from datetime import timedelta

import pytest

from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES
from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import RecordSet
from tests.libdnsapi.engine.zone.strangers import by_hand, pointer, zone_with
from tests.libdnsapi.engine.zone.world import a, cname, slice_document

PER_SLICE = 25
MARKED: JsonObject = {"enabled": True, "marker": {"txtOwnerId": "old"}}
REFUSALS: dict[str, Callable[[str], tuple[RecordSet, JsonObject]]] = {
    "taken": lambda name: (by_hand(name), a(name)),
    "pointed to": lambda name: (pointer(f"to-{name}", name), a(name)),
    "preview": lambda name: (
        pointer(f"to-{name}", name),
        a(name, adoption={"enabled": True, "whenMissing": "Create", "preview": True}),
    ),
    "not marked": lambda name: (by_hand(name), a(name, adoption=MARKED)),
    "other type": lambda name: (by_hand(name), cname(name)),
    "withheld": lambda name: (by_hand(name), a(name, allowed=False)),
}


async def count_calls_of_an_edit(kind: str, refused: int) -> int:
    """Return how many calls the engine makes to publish and verify one edit."""
    pairs = [REFUSALS[kind](f"x{number}") for number in range(refused)]
    world = await zone_with(*(record_set for record_set, _ in pairs))
    for start in range(0, refused, PER_SLICE):
        document = slice_document(f"example-com-{start:04}")
        document["spec"]["recordSets"] = [item for _, item in pairs[start : start + PER_SLICE]]  # type: ignore[index,call-overload]
        world.put(ZONE_UNIT_SLICES, document)
    await world.set_items(a("quiet"))
    await world.run()

    await world.set_items(a("quiet", "192.0.2.2", generation=2))
    with cProfile.Profile() as profile:
        await world.run(settled=timedelta(seconds=20))
    assert world.values("quiet.example.com") == ("192.0.2.2",)
    assert list(world.all_programmed().values()).count("True Programmed") == 1

    calls = 0
    for *_, callers in pstats.Stats(profile).stats.values():
        calls += sum(counts[0] for (file, _, _), counts in callers.items() if "/libdnsapi/engine/" in file)
    return calls


@pytest.mark.parametrize(
    ("kind", "refused"), [*((kind, 50) for kind in REFUSALS), pytest.param("pointed to", 1000, marks=pytest.mark.slow)]
)
async def test_an_edit_beside_refused_names_costs_at_most_twice_the_work(kind: str, refused: int) -> None:
    assert await count_calls_of_an_edit(kind, refused) <= 2 * await count_calls_of_an_edit(kind, 0)
