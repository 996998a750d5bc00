"""Says whether an ACME token should wait for copies of a wildcard, and what DNS loses if it goes on. Pure."""

from collections.abc import Mapping

from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.dns.names import fqdn
from sources_controller.acme.wildcards.copies import Copy, CoveredToken, is_decided, refusal_of, relying_on

Copies = Mapping[ObjectKey, RecordSet]
Refusals = Mapping[ObjectKey, str]


def should_wait(token: CoveredToken, copies: Copies, refused: Refusals) -> bool:
    """Return True if copies for this token are on their way."""
    possible = (copy for level in token.levels for copy in level if copy.can_be_written and copy.key not in refused)
    return not all(_is_ready(copies.get(copy.key), token) for copy in possible)


def loss(token: CoveredToken, copies: Copies, refused: Refusals) -> str:
    """Return the warning for a token that is published now, or "" if all names keep their answers."""
    if (refusal := refusal_of(token.wildcard[0])) and refusal.reason == Reason.PASSIVE:
        return ""  # The provider's controller holds the token back.
    domain, source = token.zone.spec.domain_name, token.wildcard[0].spec.name
    for copy in (copy for level in reversed(token.levels) for copy in level):
        if remedy := _remedy(token, copy, copies.get(copy.key), refused):
            return (
                f"The wildcard record {fqdn(source, domain)} may not answer for {fqdn(copy.name, domain)} while this "
                f"Challenge's token exists. {remedy}"
            )
    return ""


def _is_ready(found: RecordSet | None, token: CoveredToken) -> bool:
    return found is not None and is_decided(found) and token.challenges <= relying_on(found)


def _remedy(token: CoveredToken, copy: Copy, found: RecordSet | None, refused: Refusals) -> str:
    """Return why a copy is missing and who can change that, or "". Other namespaces' objects are not named."""
    ask, own = f"Ask the owner of Zone {token.zone.key}", "Or give the host a RecordSet of its own."
    if found is None and (refusal := refusal_of(copy.source)):
        return (
            f"The wildcard's RecordSet says {refusal.reason}, so it cannot be copied. Ask its owner to mend it. {own}"
        )
    if copy.key in refused:
        ask_for_room = "Ask the wildcard's owner" if copy.namespace != token.zone.key.namespace else ask
        return f"The API server refused its copy ({refused[copy.key]}). {ask_for_room} to make room. {own}"
    if found is not None and (refusal := refusal_of(found)):
        return f"Its copy says {refusal.reason}. {ask} to run `kubectl dns explain` for that name. {own}"
    return "" if is_decided(found) else f"Its copy is not live in time. {ask} to run `kubectl dns check`. {own}"
