"""Rules for Rfc2136Identities, and the warning that managed pipelines of the type rfc2136 share with them."""

from collections.abc import Callable
from dataclasses import replace

from libdnsapi.api.externaldns.pipeline_types import rfc2136
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.providers.rfc2136.identity import KEY_NAME_WORDS, RFC2136_IDENTITY_KIND, SERVER_WORDS, account_of
from webhook.answer import AdmissionAnswer
from webhook.documents import object_at, text_at, value_at
from webhook.review import Review
from webhook.validators.annotations import Rule
from webhook.validators.identity import IdentityRules
from webhook.validators.snapshot import Snapshot

RULES = IdentityRules(
    RFC2136_IDENTITY_KIND,
    {"spec.server": SERVER_WORDS, "spec.transferFrom": SERVER_WORDS, "spec.tsig.keyName": KEY_NAME_WORDS},
)
MOVED = (
    "This edit changes the server or the key name. Zones that were created with the old one get no more updates, "
    'even if it is the same machine; their records stay. Undo this edit, or follow "Move to another server" in the '
    "manual for DNS servers."
)


def identity_account(document: JsonObject) -> str:
    """Return the server and key of a valid identity."""
    return account_of(text_at(document, "spec", "server"), text_at(document, "spec", "tsig", "keyName"))


def pipeline_account(document: JsonObject) -> str:
    """Return the server and key of a valid managed pipeline of the type rfc2136, and "" for other pipelines."""
    config = {name: str(value) for name, value in object_at(document, "spec", "config").items()}
    managed = text_at(document, "spec", "type") == "rfc2136" and value_at(document, "spec", "zones") is None
    if not managed or rfc2136.missing_settings(config):
        return ""
    return account_of(rfc2136.server_of(config), config[rfc2136.KEY_NAME].removesuffix("."))


def warn_of_move(rule: Rule, account: Callable[[JsonObject], str]) -> Rule:
    """Return a rule for updates that runs another rule, and warns if the server or the key name changes."""

    def validate(review: Review, snapshot: Snapshot) -> AdmissionAnswer:
        answer = rule(review, snapshot)
        if not answer.allowed:
            return answer
        old, new = account(review.old), account(review.object)
        return replace(answer, warnings=(*answer.warnings, MOVED)) if old and new and old != new else answer

    return validate


validate_spec = RULES.validate_spec
validate_update = warn_of_move(validate_spec, identity_account)
validate_status = RULES.validate_status
