"""Rules for identities. Their schema covers everything except the name of their Secret and the domains to discover.

The controller checks whether the credentials work.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any

from libdnsapi.api.dns.identity import Identity, IdentityKind, ZoneDiscovery
from libdnsapi.api.reasons import IDENTITY_REASONS
from libdnsapi.dns.names import domain_name_problem
from libdnsapi.dns.problems import Problem
from webhook.answer import AdmissionAnswer
from webhook.review import Review
from webhook.validators import shape, statuses
from webhook.validators.references import name_problem
from webhook.validators.snapshot import Snapshot


@dataclass(frozen=True, slots=True)
class IdentityRules:
    """The rules of one kind. `secret` is the path of the reference to the Secret.

    `words` explains patterns, by path.
    """

    kind: IdentityKind[Any]
    secret: str
    words: Mapping[str, str] = field(default_factory=dict)

    def validate_spec(self, review: Review, snapshot: Snapshot) -> AdmissionAnswer:
        """Check a new or edited identity."""
        del snapshot
        identity = shape.read(self.kind.model, review.object, bulky=review.bulky)
        if isinstance(identity, tuple):
            return AdmissionAnswer(tuple(map(self._in_plain_words, identity)))
        wrong = name_problem(identity.secret_name) if identity.secret_name else None
        secret = (Problem(f"{self.secret}.name", wrong),) if wrong else ()
        return AdmissionAnswer((*secret, *discovery_problems(getattr(identity.spec, "zone_discovery", None))))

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


def discovery_problems(discovery: ZoneDiscovery | None) -> Iterator[Problem]:
    """Yield the problems of the domains whose zones are listed."""
    seen: set[str] = set()
    for position, domain in enumerate((discovery.domains if discovery else None) or ()):
        wrong = domain_name_problem(domain) or ("is listed twice" if domain in seen else None)
        seen.add(domain)
        if wrong:
            yield Problem(f"spec.zoneDiscovery.domains[{position}]", wrong)
