"""A record set is known by its type and set identifier. Only exclusion goes by the type alone."""

import pytest

from libdnsapi.api.dns.zoneunit import RecordSetItemStatus
from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.adapter import RecordKey, RecordSet
from libdnsapi.engine.zone.model.changes import ChangeGroup
from libdnsapi.engine.zone.model.items import Mark
from libdnsapi.engine.zone.model.ledger import item_facts, mark_state
from libdnsapi.engine.zone.model.record_sets import in_place_of, same_set
from tests.libdnsapi.engine.zone.plan.blanks import blank_item

NAME = "www.example.com"
PLAIN, BLUE, GREEN = (RecordSet(RecordKey(NAME, "A", each), 60, ("192.0.2.1",)) for each in ("", "blue", "green"))
TEXT = RecordSet(RecordKey(NAME, "TXT"), 60, ('"x"',))


@pytest.mark.parametrize(
    ("identifier", "seen", "same", "in_place"),
    [
        ("", (TEXT, PLAIN), PLAIN, (PLAIN,)),
        ("", (BLUE, GREEN), None, (BLUE, GREEN)),
        ("blue", (GREEN, BLUE), BLUE, (BLUE,)),
        ("blue", (GREEN, TEXT), None, ()),
        ("blue", (PLAIN,), None, (PLAIN,)),
    ],
)
def test_an_item_finds_its_record_set_and_those_in_its_way(
    identifier: str, seen: tuple[RecordSet, ...], same: RecordSet | None, in_place: tuple[RecordSet, ...]
) -> None:
    item = blank_item(ObjectKey("app", "www"), NAME, set_identifier=identifier)

    assert (same_set(item, seen), in_place_of(item, seen)) == (same, in_place)


def test_record_sets_of_one_type_are_separate_parts_of_a_change() -> None:
    group = ChangeGroup(NAME, (BLUE,), (BLUE, GREEN), ())

    assert [(part.before, part.after) for part in group.parts] == [((BLUE,), (BLUE,)), ((), (GREEN,))]


@pytest.mark.parametrize("identifier", ["", "blue"])
def test_a_mark_stores_its_identifier_only_if_it_has_one(identifier: str) -> None:
    mark = Mark("Z1", NAME, "A", identifier)
    state = mark_state(mark)
    entry = {"recordSetNamespace": "app", "recordSetName": "www", "provider": {"state": state}}

    assert ("setIdentifier" in state) is bool(identifier)
    assert item_facts(RecordSetItemStatus.model_validate(entry)).mark == mark
