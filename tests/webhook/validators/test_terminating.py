"""Who applies an object that is being deleted learns that it goes anyway."""

import pytest

from libdnsapi.api.meta import JsonObject
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION, DESCRIPTION_ANNOTATION
from tests.webhook.objects import NOW, changed, record_set, update
from tests.webhook.validators.requests import OBJECTS
from webhook.routes import ENTRIES
from webhook.validators.snapshot import Snapshot

IN_VAIN = "is being deleted, and applying it does not stop that"


def warnings(document: JsonObject, changes: JsonObject) -> tuple[str, ...]:
    old = changed(document, metadata__deletionTimestamp=NOW, metadata__finalizers=["a", "b"])
    review = update(old, changed(old, **changes))
    [entry] = [one for one in ENTRIES if one.warns and one.resource.kind == document["kind"]]
    assert entry.update is not None
    return () if entry.leaves_alone(review) else entry.update(review, Snapshot()).warnings


@pytest.mark.parametrize("document", OBJECTS, ids=lambda document: str(document["kind"]))
def test_an_unchanged_apply_gets_the_warning(document: JsonObject) -> None:
    [warning] = warnings(document, {})
    assert IN_VAIN in warning


@pytest.mark.parametrize(
    ("changes", "told"),
    [
        ({"spec__ttl": 5}, IN_VAIN),
        ({"metadata__labels": {"chart": "2"}}, IN_VAIN),
        ({"metadata__annotations": {DESCRIPTION_ANNOTATION: "shop"}}, IN_VAIN),
        ({"metadata__finalizers": ["a"]}, ""),
        ({"metadata__annotations": {DELETION_POLICY_ANNOTATION: "Retain"}}, ""),
        ({"metadata__annotations": {DELETION_POLICY_ANNOTATION: "retain"}}, 'has the value "retain"'),
    ],
)
def test_steering_the_deletion_is_no_apply(changes: JsonObject, told: str) -> None:
    found = warnings(record_set(), changes)
    assert len(found) == bool(told)
    assert told in "".join(found)
