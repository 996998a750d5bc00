"""Identities of providers that need a Secret and little more."""

import pytest
from pydantic import JsonValue

from libdnsapi.api.meta import JsonObject
from libdnsapi.api.providers.cloudflare.identity import ACCOUNT_ID_WORDS, CLOUDFLARE_IDENTITY_KIND
from tests.webhook.objects import changed, condition, creation, status_update
from webhook.answer import message
from webhook.validators.identity import IdentityRules
from webhook.validators.snapshot import Snapshot

RULES = IdentityRules(CLOUDFLARE_IDENTITY_KIND, {"spec.accountID": ACCOUNT_ID_WORDS})
IDENTITY: JsonObject = {
    "apiVersion": "cloudflare.dns.appthrust.io/v1alpha1",
    "kind": "CloudflareIdentity",
    "metadata": {"namespace": "platform", "name": "main", "generation": 3},
    "spec": {"accessToken": {"secretRef": {"name": "cloudflare", "key": "api-token"}}},
}


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({}, ""),
        ({"spec__zoneDiscovery": {"enabled": True, "domains": ["example.com"]}}, ""),
        ({"spec__zoneDiscovery": {"enabled": True, "domains": ["*.example.com"]}}, "spec.zoneDiscovery.domains[0]"),
        ({"spec__accountID": "0a" * 16}, ""),
        ({"spec__accountID": "main"}, "spec.accountID: must be a Cloudflare account id: 32 digits"),
        ({"spec__accessToken": None}, "spec.accessToken: is required"),
        ({"spec__accessToken__secretRef__key": None}, "spec.accessToken.secretRef.key: is required"),
        (
            {"spec__accessToken__secretRef__name": "No Name"},
            "spec.accessToken.secretRef.name: is not a valid object name",
        ),
    ],
)
def test_a_spec_is_checked_by_its_schema_and_the_name_of_its_secret(
    changes: dict[str, JsonValue], expected: str
) -> None:
    answer = RULES.validate_spec(creation(changed(IDENTITY, **changes)), Snapshot())
    assert expected in message(answer.problems)
    assert len(answer.problems) == (1 if expected else 0)


@pytest.mark.parametrize(("reason", "allowed"), [("AccountMismatch", True), ("AssumeRoleFailed", False)])
def test_a_status_has_reasons_that_such_identities_can_have(reason: str, allowed: bool) -> None:
    review = status_update(IDENTITY, {"conditions": [condition("Ready", "False", reason)]})
    assert RULES.validate_status(review, Snapshot()).allowed is allowed
