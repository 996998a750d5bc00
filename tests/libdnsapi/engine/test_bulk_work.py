"""A round of a bulk does little work for the items that only wait."""

from collections.abc import Callable, Collection, Mapping
from dataclasses import replace

import pytest

from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.engine.adapter import Guard, Priority, RecordSet, Traits
from libdnsapi.engine.zone.model.items import Item, LedgerObject
from libdnsapi.engine.zone.model.ledger import merge
from libdnsapi.engine.zone.model.unsettled import is_leaving, matching
from libdnsapi.engine.zone.plan.evidence.context import ZoneContext
from libdnsapi.engine.zone.plan.evidence.record import RecordState
from libdnsapi.testing.conformance import TestedZone
from libdnsapi.testing.items import a
from tests.libdnsapi.engine.zone.plan.builders import item
from tests.libdnsapi.testing.setups import setup_of


def piece(name: str, *items: Item) -> LedgerObject:
    return LedgerObject(ObjectKey("dns", name), 1, 1, items, held=True, deleting=False, stale=False)


def test_only_changed_ledger_objects_are_searched_again() -> None:
    tested: list[str] = []

    def leaves(each: Item) -> bool:
        tested.append(each.key.name)
        return each.leaving

    same, deleted = piece("one", item("a"), item("b")), replace(item("c"), leaving=True)
    assert list(matching(merge([same, piece("two", item("c"))])[1], leaves)) == []
    assert list(matching(merge([same, piece("two", deleted)])[1], leaves)) == [deleted]
    assert tested == ["a", "b", "c", "c"]


def test_an_item_that_moves_is_found_once() -> None:
    deleted = replace(item("a"), leaving=True)
    _, unsettled_items = merge([piece("one", deleted), piece("two", deleted)])
    assert [each.key for each in matching(unsettled_items, is_leaving)] == [deleted.key]


@pytest.mark.parametrize("preview", [False, True])
async def test_a_name_that_waits_for_a_long_read_is_not_decided_in_each_round(
    monkeypatch: pytest.MonkeyPatch, preview: bool
) -> None:
    world = await TestedZone.open(setup_of(Traits(guard=Guard.CONTENT, atomic=True)))
    await world.run()
    look_up, state_of, decided = type(world.service).look_up, ZoneContext.state_of, list[str]()

    async def one_name(
        _: object, zone_id: str, names: Collection[str], known: int, goes_on: Callable[[], bool], priority: Priority
    ) -> Mapping[str, tuple[RecordSet, ...]]:
        return await look_up(world.service, zone_id, [min(names)], known, goes_on, priority)

    def counted(context: ZoneContext, each: Item) -> RecordState:
        decided.append(each.key.name)
        return state_of(context, each)

    monkeypatch.setattr(type(world.service), "look_up", one_name)
    monkeypatch.setattr(ZoneContext, "state_of", counted)
    adoption: JsonObject = {"enabled": True, "preview": preview}
    await world.set_items(*(a(f"n{number:02}", adoption=adoption) for number in range(20)))
    await world.run()

    assert set(world.all_programmed().values()) == {"False ExternalResourceNotFound"}
    assert decided.count("n19") <= 5
