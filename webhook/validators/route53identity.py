"""Rules for Route53Identities. They check only the object. The controller checks whether the credentials work."""

from libdnsapi.api.providers.route53.identity import (
    ACCOUNT_ID_WORDS,
    REGION_WORDS,
    ROLE_ARN_WORDS,
    SESSION_NAME_WORDS,
    Route53Identity,
)
from libdnsapi.api.providers.route53.rules import region_advice
from libdnsapi.api.reasons import ROUTE53_IDENTITY_REASONS
from libdnsapi.contract.specs.identities import identity_problems
from libdnsapi.dns.problems import Problem
from webhook.answer import AdmissionAnswer
from webhook.review import Review
from webhook.validators import shape, statuses
from webhook.validators.snapshot import Snapshot

_PLAIN_WORDS = {
    "spec.accountID": ACCOUNT_ID_WORDS,
    "spec.region": REGION_WORDS,
    "roleARN": ROLE_ARN_WORDS,
    "sessionName": SESSION_NAME_WORDS,
}


def validate_spec(review: Review, snapshot: Snapshot) -> AdmissionAnswer:
    """Check a new or edited identity."""
    del snapshot
    identity = shape.read(Route53Identity, review.object, bulky=review.bulky)
    if isinstance(identity, tuple):
        return AdmissionAnswer(tuple(_in_plain_words(problem) for problem in identity))
    return AdmissionAnswer(
        tuple(identity_problems(identity)), tuple(region_advice("spec.region", identity.spec.region))
    )


def validate_status(review: Review, snapshot: Snapshot) -> AdmissionAnswer:
    """Check an identity's status."""
    del snapshot
    identity = shape.read(Route53Identity, review.object, bulky=review.bulky)
    if isinstance(identity, tuple):
        return AdmissionAnswer(identity)
    status, generation = identity.status, identity.metadata.generation
    problems = (
        *statuses.generation_problems("status", status.observed_generation, generation),
        *statuses.condition_problems("status", status.conditions, ROUTE53_IDENTITY_REASONS, generation),
    )
    return AdmissionAnswer(problems)


def _in_plain_words(problem: Problem) -> Problem:
    """Replace a pattern in a message by its meaning."""
    if not problem.message.startswith("must match"):
        return problem
    words = _PLAIN_WORDS.get(problem.path) or _PLAIN_WORDS.get(problem.path.rpartition(".")[2])
    return Problem(problem.path, words) if words else problem
