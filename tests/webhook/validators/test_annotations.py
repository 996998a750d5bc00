"""Annotations are answered on every kind, after an edit of them alone too."""

import pytest
from pydantic import JsonValue

from libdnsapi.api.meta import JsonObject
from tests.webhook.objects import (
    changed,
    creation,
    record_set,
    update,
    zone,
)
from tests.webhook.validators.requests import OBJECTS
from webhook.review import Review
from webhook.routes import BY_PATH, ENTRIES
from webhook.validators.snapshot import Snapshot

PAUSED = "dns.appthrust.io/paused"
CONFIRM = "dns.appthrust.io/confirm-deletions"


def warnings(document: JsonObject, **annotations: JsonValue) -> tuple[str, ...]:
    """Return what is said when somebody annotates an object."""
    marks: JsonObject = {name.replace("_", "-"): value for name, value in annotations.items()}
    review = update(
        document, changed(document, metadata__annotations={f"dns.appthrust.io/{n}": v for n, v in marks.items()})
    )
    [entry] = [one for one in ENTRIES if one.warns and one.resource.kind == document["kind"]]
    assert not entry.leaves_alone(review)
    rule = entry.rule(review)
    assert rule is not None
    return rule(review, Snapshot()).warnings


@pytest.mark.parametrize("document", OBJECTS, ids=lambda document: str(document["kind"]))
def test_a_pause_has_an_effect_or_is_answered(document: JsonObject) -> None:
    assert bool(warnings(document, paused="True")) is (document["kind"] != "Zone")
    assert warnings(document, pause="true")


@pytest.mark.parametrize(
    ("held", "given", "told"),
    [
        ({"count": 42, "since": "2026-01-01T00:00:00Z", "token": "abc"}, "abc", ""),
        (
            {"count": 42, "since": "2026-01-01T00:00:00Z", "token": "abc"},
            "old",
            "To confirm the 42 held deletions, write abc",
        ),
        (None, "old", "status.heldDeletions names none now"),
    ],
)
def test_a_used_or_wrong_token_is_answered(held: JsonValue, given: str, told: str) -> None:
    found = warnings(zone(status={"heldDeletions": held} if held else {}), confirm_deletions=given)
    assert len(found) == bool(told)
    assert told in "".join(found)


def test_an_edit_of_spec_alone_says_nothing_of_old_annotations() -> None:
    old = zone(metadata__annotations={PAUSED: "yes", CONFIRM: "old"})
    rule = BY_PATH["/warn-dns-appthrust-io-v1alpha1-zone"].update
    assert rule is not None
    assert not rule(update(old, changed(old, spec__adoption={"id": "Z1"})), Snapshot()).warnings


def refusals(review: Review) -> set[str]:
    """Return the field paths that any entry of RecordSets refuses."""
    entries = [entry for entry in ENTRIES if entry.resource.kind == "RecordSet" and not entry.leaves_alone(review)]
    paths = {problem.path for entry in entries for problem in entry.rule(review)(review, Snapshot()).problems}
    return {path for path in paths if path.startswith("metadata")}


@pytest.mark.parametrize(
    ("field", "key", "value", "is_refused"),
    [
        ("annotations", "dns.appthrust.io/deletion-polcy", "Retain", True),
        ("annotations", "dns.appthrust.io/deletionPolicy", "Retain", True),
        ("annotations", "dns.appthrust.io/Deletion-Policy", "Retain", True),
        ("annotations", "dns.appthrust.io/delete-policy", "Immediate", True),
        ("annotations", "dns.appthrust.io/reclaim", "retain", True),
        ("annotations", "dns.appthrust.io.deletion-policy", "Retain", True),
        ("annotations", "dns.apptrust.io/deletion-policy", "Retain", True),
        ("annotations", "appthrust.io/deletion-policy", "Retain", True),
        ("annotations", "cloudflare.dns.appthrust.io/deletion-policy", "Retain", True),
        ("annotations", "dnsapi.io/deletion-policy", "Retain", True),
        ("annotations", "deletion-policy", "Retain", True),
        ("labels", "dns.appthrust.io/deletion-policy", "Retain", True),
        ("annotations", "dns.appthrust.io/deletion-policy", "Retain", False),
        ("annotations", "dns.appthrust.io/description", "retain", False),
        ("annotations", "dns.appthrust.io/delegation", "true", False),
        ("annotations", "services.k8s.aws/deletion-policy", "retain", False),
        ("annotations", "helm.sh/resource-policy", "keep", False),
        ("annotations", "deletion-policy", "weekly", False),
        ("labels", "sources.dns.appthrust.io/pipeline", "retain", False),
    ],
)
def test_a_near_miss_of_the_deletion_policy_is_refused_when_it_is_added(
    field: str, key: str, value: str, is_refused: bool
) -> None:
    plain = record_set()
    marked = changed(plain, **{f"metadata__{field}": {key: value}})
    leaving = {"metadata__deletionTimestamp": "2026-01-01T00:00:00Z", "metadata__finalizers": ["a"]}
    expected = {f"metadata.{field}[{key}]"} if is_refused else set()

    assert refusals(creation(marked)) == expected
    assert refusals(update(plain, marked)) == expected
    assert refusals(update(changed(plain, **leaving), changed(marked, **leaving))) == expected
    assert not refusals(update(marked, changed(marked, spec__ttl=5)))


@pytest.mark.parametrize("key", ["dns.appthrust.io/deletion-policy", "dns.appthrust.io/deletionPolicy"])
@pytest.mark.parametrize("document", OBJECTS, ids=lambda document: str(document["kind"]))
def test_a_deletion_policy_that_would_keep_nothing_is_refused_only_when_it_is_added(
    document: JsonObject, key: str
) -> None:
    [entry] = [one for one in ENTRIES if one.warns and one.resource.kind == document["kind"]]
    annotated = changed(document, metadata__annotations={key: "Retain"})
    edited = changed(annotated, metadata__labels={"team": "a"})
    is_right = document["kind"] == "RecordSet" and key.endswith("-policy")

    added = entry.update(update(document, annotated), Snapshot())

    assert [problem.path for problem in added.problems] == ([] if is_right else [f"metadata.annotations[{key}]"])
    assert not entry.update(update(annotated, edited), Snapshot()).problems
