"""Reads a few fields of ledger objects from their JSON, and compares two versions of an object.

Creating the models of an object with a hundred items takes ten times as long. A field of the wrong type counts as
empty.
"""

from collections.abc import Iterator, Mapping
from typing import Literal

import orjson

from libdnsapi.api.conditions import ConditionType
from libdnsapi.api.meta import JsonObject, ObjectKey

Half = Literal["spec", "status"]
"""`spec` contains the items from core, `status` contains the provider's entries for them."""
Pair = tuple[JsonObject | None, JsonObject | None]
"""An item and its status entry."""


def entries(document: JsonObject, half: Half) -> Iterator[JsonObject]:
    """Yield the entries of `recordSets` in the spec or status of a ledger object, in order."""
    found = object_at(document, half).get("recordSets")
    return (entry for entry in (found if isinstance(found, list) else ()) if isinstance(entry, dict))


def claim_key(entry: JsonObject) -> ObjectKey:
    """Return the key of the RecordSet that an item or status entry belongs to."""
    return ObjectKey(str(entry.get("recordSetNamespace")), str(entry.get("recordSetName")))


def object_at(parent: JsonObject, name: str) -> JsonObject:
    """Return the object in a field, or a new empty one."""
    found = parent.get(name)
    return found if isinstance(found, dict) else {}


def number_at(parent: JsonObject, name: str) -> int:
    """Return the whole number in a field, or 0."""
    found = parent.get(name)
    return found if isinstance(found, int) else 0


class LedgerState:
    """One version of a ledger object. Without bytes, the object does not exist."""

    def __init__(self, raw: bytes | None) -> None:
        """Parse the object's bytes once."""
        found = orjson.loads(raw) if raw is not None else {}
        self._document: JsonObject = found if isinstance(found, dict) else {}

    def pairs(self) -> dict[ObjectKey, Pair]:
        """Return items and status entries by the keys of their RecordSets."""
        statuses = {claim_key(entry): entry for entry in entries(self._document, "status")}
        items: dict[ObjectKey, Pair] = {
            (key := claim_key(entry)): (entry, statuses.pop(key, None)) for entry in entries(self._document, "spec")
        }
        return items | {key: (None, entry) for key, entry in statuses.items()}

    def find_disposable(self) -> set[tuple[ObjectKey, str]]:
        """Return the key and owner name of each disposable item."""
        return {
            (claim_key(item), str(item["name"])) for item in entries(self._document, "spec") if item.get("disposable")
        }

    def unmanaged_names(self) -> object:
        """Return what a ZoneUnit tells of the names of unmanaged records: their filter, and whether there are none."""
        reported = object_at(object_at(self._document, "status"), "zone")
        return reported.get("unmanagedFilter"), reported.get("unmanagedRecordSets") == 0

    def zone(self) -> object:
        """Return the data that all record sets of a ZoneUnit need: its identity, and whether the zone is accepted."""
        conditions = object_at(object_at(self._document, "status"), "zone").get("conditions")
        accepted = [
            (condition.get("status"), condition.get("reason"), condition.get("observedGeneration"))
            for condition in (conditions if isinstance(conditions, list) else ())
            if isinstance(condition, dict) and condition.get("type") == ConditionType.ACCEPTED
        ]
        metadata = object_at(self._document, "metadata")
        return metadata.get("uid"), bool(metadata.get("deletionTimestamp")), accepted


def changed_names(
    old: LedgerState, new: LedgerState, expected: Mapping[ObjectKey, JsonObject] | None = None
) -> tuple[frozenset[str], frozenset[ObjectKey]]:
    """Return the owner names with changed items or status entries, and the changed RecordSets without an item.

    An item that has become the `expected` one counts only if its status entry has changed too.
    """
    before, after = old.pairs(), new.pairs()
    names: set[str] = set()
    bare: set[ObjectKey] = set()
    for key in before.keys() | after.keys():
        old_pair = before.get(key)
        new_pair = after.get(key)
        is_expected = expected and key in expected and new_pair == (expected[key], old_pair[1] if old_pair else None)
        if old_pair == new_pair or is_expected:
            continue
        items = [pair[0] for pair in (old_pair, new_pair) if pair is not None and pair[0] is not None]
        names.update(str(item.get("name")) for item in items)
        if not items:
            bare.add(key)
    return frozenset(names), frozenset(bare)
