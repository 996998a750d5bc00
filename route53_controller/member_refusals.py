"""Finds the set identifier of the record set that a Route 53 error is about. Pure.

Route 53 repeats a set identifier in its sentences without escaping it, and tenants write identifiers.
"""

import re
from collections.abc import Collection, Sequence

from libdnsapi.provider import Cause, NameChange, RecordKey, Refusal
from route53_controller.aws.codes import masked
from route53_controller.aws.wire.routing import routing_of

PUNCTUATION = re.compile(r"[',\[\]]")
"""The characters of a set identifier that make Route 53's error messages ambiguous to parse."""
_IDENTIFIER = re.compile(r""", set-identifier='(?P<quoted>[^']*)'|, SetIdentifier (?P<rest>.*)""")


def named_member(text: str, sent: Collection[str]) -> str | None:
    """Return the set identifier that a Route 53 error message names; `text` is what follows the name and type.

    `sent` are the batch's identifiers of that name and type. The result is "" if the sentence is about all of them, and
    None if it is not clear which one is meant. Ids are masked in the sentence, so two identifiers can read alike.
    """
    if len(sent) <= 1:
        return next(iter(sent), "")
    found = _IDENTIFIER.match(text)
    if found is None:
        return ""
    meant = [
        identifier
        for identifier in sent
        if identifier and (_is_named(found, identifier) or _is_named(found, masked(identifier)))
    ]
    return meant[0] if len(meant) == 1 else None


def _is_named(found: re.Match[str], identifier: str) -> bool:
    return found["quoted"] == identifier or (found["rest"] or "").startswith(f"{identifier} cannot be created")


def health_check_refusals(batch: Sequence[NameChange]) -> tuple[Refusal, ...]:
    """Return the refusals for NoSuchHealthCheck, which names no record set.

    If the batch has several health checks, no record set is blamed, and the engine splits the batch.
    """
    users: dict[str, dict[RecordKey, None]] = {}
    for change in batch:
        for record_set in change.after:
            if (routing := routing_of(record_set)) is not None and routing.health_check:
                users.setdefault(routing.health_check, {})[record_set.key] = None
    named = " or ".join(sorted(users)) or "of the existing record set"
    message = f"health check {named} does not exist in this AWS account. Correct spec.options.healthCheckID."
    if len(users) != 1:
        return (Refusal("", "", Cause.OTHER, message, about_one=True),)
    (keys,) = users.values()
    return tuple(Refusal(key.name, key.type, Cause.OTHER, message, set_identifier=key.set_identifier) for key in keys)
