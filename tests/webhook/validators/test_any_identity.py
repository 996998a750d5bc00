"""A kind of identity without rules of its own gets those that hold for every identity."""

import pytest
from pydantic import JsonValue

from libdnsapi.api.meta import JsonObject
from libdnsapi.api.provider_table import ProviderRow
from tests.webhook.objects import changed, condition, creation, status_update
from webhook.answer import message
from webhook.review import Review
from webhook.routes import identity_entry
from webhook.validators.snapshot import Snapshot

ENTRY = identity_entry(ProviderRow("other", "Other DNS", "OtherIdentity"))
IDENTITY: JsonObject = {
    "apiVersion": "other.dns.appthrust.io/v1alpha1",
    "kind": "OtherIdentity",
    "metadata": {"namespace": "platform", "name": "main", "generation": 3},
    "spec": {"project": "dns", "key": {"secretRef": {"name": "other", "key": "json"}}},
}


def problems(review: Review) -> list[str]:
    rule = ENTRY.rule(review)
    assert rule is not None
    return [message((problem,)) for problem in rule(review, Snapshot()).problems]


def test_a_valid_identity_is_allowed() -> None:
    assert problems(creation(IDENTITY)) == []


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({"spec__key__secretRef__name": "No Name"}, "spec.key.secretRef.name: is not a valid object name"),
        ({"spec__secretRef": {"name": ""}}, "spec.secretRef.name: is not a valid object name"),
        ({"spec__zoneDiscovery": {"enabled": True, "domains": ["*.example.com"]}}, "spec.zoneDiscovery.domains[0]"),
        ({"spec": "text"}, "spec: must be an object"),
    ],
)
def test_names_of_secrets_and_domains_are_checked(changes: dict[str, JsonValue], expected: str) -> None:
    (problem,) = problems(creation(changed(IDENTITY, **changes)))

    assert expected in problem


@pytest.mark.parametrize(("reason", "count"), [("Ready", 0), ("Invented", 1)])
def test_the_reasons_in_the_status_are_checked(reason: str, count: int) -> None:
    status: JsonObject = {"conditions": [condition("Ready", "True", reason)], "ownField": 1}

    assert len(problems(status_update(IDENTITY, status))) == count
