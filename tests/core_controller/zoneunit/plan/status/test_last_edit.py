"""A RecordSet's status has what its last edit replaced, and never another object's content."""

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.source_metadata.names import MANAGED_BY, MANAGED_BY_LABEL
from tests.core_controller.zoneunit.objects import provider, record_set
from tests.core_controller.zoneunit.reading import WWW
from tests.core_controller.zoneunit.world import World
from tests.kubectl_dns.histories import a

REFUSED = a(999)


async def edit(world: World, *specs: JsonObject) -> JsonObject | None:
    """Make each edit, and return `status.lastEdit` without its time."""
    await world.settle()
    for spec in specs:
        await world.edit(RECORD_SETS, WWW, {"spec": spec})
        await world.settle()
    last = world.record_set(WWW).status.last_edit
    return last and last.model_dump(exclude={"time"}, exclude_none=True)


@pytest.mark.parametrize(
    ("specs", "expected"),
    [
        ([], None),
        ([{"ttl": 60}], {"old": a(1)}),
        ([a(2), a(3)], {"old": a(2)}),
        ([a(2), a(1)], {"old": a(2), "reverts": True}),
        ([a(2), {"adoption": {"enabled": True}}], {"old": a(1)}),
        ([a(2), REFUSED], {"old": a(2)}),
        ([a(2), REFUSED, a(3)], {"old": a(2)}),
        ([a(2), REFUSED, a(2)], {"old": a(2)}),
    ],
)
async def test_the_content_that_was_accepted_before_is_kept(served: World, specs: list, expected: object) -> None:
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    served.put(provider({"recordSet": {"supportedTypes": ["A"], "schemas": {"adoption": schema}}}))
    served.restart()
    served.put(record_set("www"))

    assert await edit(served, *specs) == expected


@pytest.mark.parametrize(("count", "is_kept"), [(15, True), (17, False)])
async def test_its_size_is_bounded(served: World, count: int, *, is_kept: bool) -> None:
    served.put(record_set("www", type="TXT", a=None, txt={"values": [f"{n:04000}" for n in range(count)]}))

    assert ("old" in await edit(served, {"txt": {"values": ["short"]}})) is is_kept


async def test_a_record_set_of_the_sources_keeps_nothing(served: World) -> None:
    served.put(record_set("www"))
    await served.edit(RECORD_SETS, WWW, {"metadata": {"labels": {MANAGED_BY_LABEL: MANAGED_BY}}})

    assert await edit(served, a(2)) is None


@pytest.mark.parametrize(("first", "expected"), [(REFUSED, {}), (a(2), {"old": a(2)})])
async def test_a_namesake_learns_nothing_of_the_record_that_it_finds(
    served: World, first: JsonObject, expected: JsonObject
) -> None:
    served.put(record_set("www"))
    await served.settle()
    await served.edit(RECORD_SETS, WWW, {"metadata": {"finalizers": None}})
    await served.delete(RECORD_SETS, WWW)
    served.put(record_set("www", **first))

    assert (await edit(served), await edit(served, a(3))) == (None, expected)


@pytest.mark.parametrize("spec", [a(2), REFUSED])
async def test_a_status_without_the_field_is_not_written_again(served: World, spec: JsonObject) -> None:
    served.put(record_set("www"))
    await edit(served, spec)
    await served.api.merge_patch(RECORD_SETS, WWW, {"status": {"lastEdit": None}}, subresource="status")
    before = served.api.writes()

    served.restart()

    assert (await edit(served), served.api.writes()) == (None, before)


@pytest.mark.parametrize("observed", [0, 7], ids=["the default of the CRD", "a status from a backup"])
async def test_a_creation_is_no_edit(served: World, observed: int) -> None:
    kind, body = record_set("www")
    served.put((kind, body | {"status": {"observedGeneration": observed}}))

    assert await edit(served) is None
    assert served.record_set(WWW).status.observed_generation == 1


async def test_the_false_edit_of_an_earlier_release_goes_with_an_edit_that_leaves_the_content(served: World) -> None:
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    served.put(provider({"recordSet": {"supportedTypes": ["A"], "schemas": {"adoption": schema}}}), record_set("www"))
    served.restart()
    await served.settle()
    false_edit = {"status": {"lastEdit": {"time": "2026-01-01T00:00:00Z"}}}
    await served.api.merge_patch(RECORD_SETS, WWW, false_edit, subresource="status")
    before = served.api.writes()

    served.restart()
    assert (await edit(served), served.api.writes()) == ({}, before)

    await served.edit(RECORD_SETS, WWW, {"spec": {"adoption": {"enabled": True}}})
    assert await edit(served) is None
