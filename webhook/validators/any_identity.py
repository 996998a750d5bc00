"""Rules for a kind of identity whose model is in its provider's package, which the webhook does not have.

The API server checks the schema of the CRD. These rules add what all identities have in common.
"""

from itertools import islice

from pydantic import Field

from libdnsapi.api.dns.identity import Identity, ZoneDiscovery
from libdnsapi.api.meta import WireModel
from libdnsapi.contract.specs.identities import discovery_problems, secret_problems
from webhook.answer import AdmissionAnswer
from webhook.documents import object_at
from webhook.review import Review
from webhook.validators import shape
from webhook.validators.identity import status_answer
from webhook.validators.snapshot import Snapshot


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
    secrets = islice(secret_problems(object_at(review.object, "spec")), shape.MAX_PROBLEMS)
    return AdmissionAnswer((*secrets, *discovery_problems(identity.spec.zone_discovery)))


def validate_status(review: Review, snapshot: Snapshot) -> AdmissionAnswer:
    """Check the generations and conditions of the status."""
    del snapshot
    return status_answer(AnyIdentity, review)
