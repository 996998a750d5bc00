"""Which ledger objects count as restored."""

import pytest

from libdnsapi.api.dns.zoneunit import ZoneUnit
from libdnsapi.api.dns.zoneunitslice import ZoneUnitSlice
from libdnsapi.api.names import RESTORED_ANNOTATION, ZONE_UNIT_LABEL
from libdnsapi.ledger.restores import is_from_backup
from libdnsapi.testing.items import a, slice_document, unit_document

TRUE = {"type": "Programmed", "status": "True", "reason": "Programmed", "lastTransitionTime": "2026-01-01T00:00:00Z"}
ENTRY = {"recordSetNamespace": "app", "recordSetName": "www", "conditions": [TRUE | {"message": ""}]}
OWNED = {"ownerReferences": [{"apiVersion": "v", "kind": "ZoneUnit", "name": "z", "uid": "z", "controller": True}]}
CASES = {
    "a unit in use": (ZoneUnit, {"generation": 5}, 5, False),
    "a unit that the provider has not seen": (ZoneUnit, {"generation": 2}, "none", False),
    "a unit that an earlier release has restored and served": (ZoneUnit, {}, 1, False),
    "a unit that core has marked": (ZoneUnit, {"annotations": {RESTORED_ANNOTATION: "own"}}, 5, False),
    "a new slice": (ZoneUnitSlice, OWNED, "none", False),
    "a unit before its status": (ZoneUnit, {}, "none", True),
    "the same, deleted": (ZoneUnit, {"generation": 2, "deletionTimestamp": "2026-01-01T00:00:00Z"}, "none", True),
    "a unit with its saved status": (ZoneUnit, {}, 5, True),
    "a status without generations on a unit of core": (ZoneUnit, {"generation": 2}, None, True),
    "a unit that is restored a second time": (ZoneUnit, {"annotations": {RESTORED_ANNOTATION: "old"}}, 1, True),
    "a slice without its owner": (ZoneUnitSlice, {}, 1, True),
}


@pytest.mark.parametrize("case", CASES)
def test_only_what_our_controllers_never_leave_counts_as_restored(case: str) -> None:
    model, metadata, observed, expected = CASES[case]
    document = unit_document("example") if model is ZoneUnit else slice_document("z-0")
    document["metadata"] |= {"uid": "own", "labels": {ZONE_UNIT_LABEL: "z"}, "finalizers": ["x/zoneunit-finalizer"]}
    document["metadata"] |= metadata
    document["spec"]["recordSets"] = [a("www")]
    if observed != "none":
        document["status"] = {"observedGeneration": observed, "recordSets": [ENTRY]}
    assert is_from_backup(model.model_validate(document)) is expected
