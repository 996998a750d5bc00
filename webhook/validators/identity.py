"""Rules for identities. Their schema covers everything except the name of their Secret and the domains to discover.

The controller checks whether the credentials work.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from libdnsapi.api.dns.identity import Identity, IdentityKind
from libdnsapi.api.reasons import IDENTITY_REASONS
from libdnsapi.contract.specs.identities import identity_problems
from libdnsapi.dns.problems import Problem
from webhook.answer import AdmissionAnswer
from webhook.review import Review
from webhook.validators import shape, statuses
from webhook.validators.snapshot import Snapshot


@dataclass(frozen=True, slots=True)
class IdentityRules:
    """The rules of one kind. `words` explains patterns, by path."""

    kind: IdentityKind[Any]
    words: Mapping[str, str] = field(default_factory=dict)

    def validate_spec(self, review: Review, snapshot: Snapshot) -> AdmissionAnswer:
        """Check a new or edited identity."""
        del snapshot
        identity = shape.read(self.kind.model, review.object, bulky=review.bulky)
        if isinstance(identity, tuple):
            return AdmissionAnswer(tuple(map(self._in_plain_words, identity)))
        return AdmissionAnswer(tuple(identity_problems(identity)))

    def validate_status(self, review: Review, snapshot: Snapshot) -> AdmissionAnswer:
        """Check an identity's status."""
        del snapshot
        return status_answer(self.kind.model, review)

    def _in_plain_words(self, problem: Problem) -> Problem:
        words = self.words.get(problem.path)
        return Problem(problem.path, words) if words and problem.message.startswith("must match") else problem


def status_answer(model: type[Identity], review: Review) -> AdmissionAnswer:
    """Check the generations and conditions in the status of an identity of this model."""
    identity = shape.read(model, review.object, bulky=review.bulky)
    if isinstance(identity, tuple):
        return AdmissionAnswer(identity)
    status, generation = identity.status, identity.metadata.generation
    problems = (
        *statuses.generation_problems("status", status.observed_generation, generation),
        *statuses.condition_problems("status", status.conditions, IDENTITY_REASONS, generation),
    )
    return AdmissionAnswer(problems)
