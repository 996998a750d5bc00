"""Rules for BridgeIdentities."""

from libdnsapi.api.bridge.identity import (
    BRIDGE_IDENTITY_KIND,
    MAX_ZONES,
    WITNESS_NAME_WORDS,
    WITNESS_TYPE_WORDS,
    BridgeIdentity,
)
from libdnsapi.api.bridge.names import INSTANCE_WORDS
from libdnsapi.dns.names import domain_name_problem
from libdnsapi.dns.problems import Problem
from webhook.answer import AdmissionAnswer
from webhook.review import Review
from webhook.validators.identity import IdentityRules
from webhook.validators.snapshot import Snapshot

_WORDS = {
    "spec.instance": INSTANCE_WORDS,
    **{f"spec.zones[{position}].witness.name": WITNESS_NAME_WORDS for position in range(MAX_ZONES)},
    **{f"spec.zones[{position}].witness.type": WITNESS_TYPE_WORDS for position in range(MAX_ZONES)},
}
_RULES = IdentityRules(BRIDGE_IDENTITY_KIND, "", _WORDS)


def validate_spec(review: Review, snapshot: Snapshot) -> AdmissionAnswer:
    """Check a new or edited identity."""
    answer = _RULES.validate_spec(review, snapshot)
    if not answer.allowed:
        return answer
    spec = BridgeIdentity.model_validate(review.object).spec
    domains = [(f"spec.zones[{at}].domain", domain_name_problem(zone.domain)) for at, zone in enumerate(spec.zones)]
    return AdmissionAnswer(tuple(Problem(path, words) for path, words in (*domains, *spec.problems()) if words))


validate_status = _RULES.validate_status
