"""An item is reused only if neither it nor its entry has changed."""

from dataclasses import replace
from functools import partial

import orjson
import pytest

from libdnsapi.api.dns.zoneunitslice import ZoneUnitSlice
from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.zone.model.item_versions import item_versions, unchanged_items
from libdnsapi.engine.zone.model.ledger import LedgerReader, read_object
from route53_controller.dialect import ROUTE53
from tests.libdnsapi.engine.zone.world import a, leaving, slice_document

ONE, TWO = ({"recordSetNamespace": "app", "recordSetName": name} for name in ("one", "two"))


def parsed(items: list[JsonObject], entries: list[JsonObject]) -> tuple[ZoneUnitSlice, bytes]:
    document = slice_document("slice")
    document["spec"]["recordSets"] = items
    raw = orjson.dumps(document | {"status": {"recordSets": entries}})
    model = ZoneUnitSlice.model_validate_json(raw)
    return model, item_versions(model, raw, "example.com")


@pytest.mark.parametrize(
    ("items", "entries", "reused"),
    [
        ([a("two"), a("one")], [ONE, TWO], {"one", "two"}),
        ([a("one", "192.0.2.9"), a("two")], [ONE, TWO], {"two"}),
        ([leaving(a("one")), a("two")], [ONE, TWO], {"two"}),
        ([a("one"), a("two")], [ONE | {"deletionCompleted": True}, TWO], {"two"}),
        ([a("one"), a("two")], [TWO], {"two"}),
        ([a("two")], [ONE, TWO], {"two"}),
    ],
)
def test_reusing_items_gives_the_same_as_parsing_all(
    items: list[JsonObject], entries: list[JsonObject], reused: set[str]
) -> None:
    read = partial(read_object, domain="example.com", reader=LedgerReader(ROUTE53, "finalizer"))
    (old, before), (new, after) = parsed([a("one"), a("two")], [ONE, TWO]), parsed(items, entries)
    unchanged = unchanged_items(replace(read(old), item_versions=before), after)
    assert {key.name for key in unchanged} == reused
    assert read(new, unchanged=unchanged) == read(new)
