"""Rules for a kind of identity whose model is in its provider's package, which the webhook does not have.

The API server checks the schema of the CRD. These rules add what all identities have in common.
"""

from collections.abc import Iterator
from itertools import islice

from pydantic import Field

from libdnsapi.api.dns.identity import Identity, ZoneDiscovery
from libdnsapi.api.meta import JsonObject, WireModel
from libdnsapi.dns.problems import Problem
from webhook.answer import AdmissionAnswer
from webhook.documents import object_at
from webhook.review import Review
from webhook.validators import shape
from webhook.validators.identity import discovery_problems, status_answer
from webhook.validators.references import name_problem
from webhook.validators.snapshot import Snapshot

MAX_DEPTH = 8
"""How deep in a spec a reference to a Secret is looked for."""


class AnySpec(WireModel):
    """The fields that mean the same in every kind of identity."""

    zone_discovery: ZoneDiscovery | None = None


class AnyIdentity(Identity):
    """An identity of any kind."""

    spec: AnySpec = Field(default_factory=AnySpec)

    @property
    def account(self) -> str:
        """An empty string, because only the provider's own model knows the identity's account."""
        return ""


def validate_spec(review: Review, snapshot: Snapshot) -> AdmissionAnswer:
    """Check the name in each `secretRef`, and the domains to discover."""
    del snapshot
    identity = shape.read(AnyIdentity, review.object, bulky=review.bulky)
    if isinstance(identity, tuple):
        return AdmissionAnswer(identity)
    secrets = islice(_secret_problems("spec", object_at(review.object, "spec"), MAX_DEPTH), shape.MAX_PROBLEMS)
    return AdmissionAnswer((*secrets, *discovery_problems(identity.spec.zone_discovery)))


def validate_status(review: Review, snapshot: Snapshot) -> AdmissionAnswer:
    """Check the generations and conditions of the status."""
    del snapshot
    return status_answer(AnyIdentity, review)


def _secret_problems(path: str, fields: JsonObject, depth: int) -> Iterator[Problem]:
    name = object_at(fields, "secretRef").get("name")
    if isinstance(name, str) and (wrong := name_problem(name)):
        yield Problem(f"{path}.secretRef.name", wrong)
    for key, value in fields.items():
        if depth and isinstance(value, dict):
            yield from _secret_problems(f"{path}.{key}", value, depth - 1)
