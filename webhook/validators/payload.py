"""Checks the provider-specific part of an object: its size, then its schema, then the Provider's rules."""

from libdnsapi.api.meta import JsonObject
from libdnsapi.contract._provider_rules import new_payload_problems, payload_advice
from libdnsapi.contract.cel.engine import Deadline
from libdnsapi.contract.schema.payload import holds_more_than
from libdnsapi.contract.targets import Target, payload_of
from libdnsapi.contract.versions import VersionContract
from libdnsapi.dns.problems import Problem, all_at
from webhook.answer import AdmissionAnswer
from webhook.documents import object_at
from webhook.review import Review

MAX_VALUES = 5000
"""The maximum number of nested values in a payload.

No provider needs as many, and all problems can still be described.
"""


def payload_problems(
    version: VersionContract | None, target: Target, document: JsonObject, deadline: Deadline
) -> tuple[Problem, ...]:
    """Check the payload and the whole object against a version. Without a version, there is nothing to check.

    The rules run only if the payload matches the schema, because they are written for such payloads.
    """
    if version is None:
        return ()
    payload = payload_of(target, object_at(document, "spec"))
    found = size_problems(payload) or version.payload_problems(target, payload)
    return all_at("spec", found) if found else version.rule_problems(target, document, deadline)


def size_problems(payload: JsonObject, limit: int = MAX_VALUES) -> tuple[Problem, ...]:
    """Yield a problem for each field with too many values."""
    text = f"must have at most {limit} values in all"
    return tuple(Problem(name, text) for name, value in payload.items() if holds_more_than(value, limit))


def with_provider_rules(answer: AdmissionAnswer, review: Review) -> AdmissionAnswer:
    """Add the rules for new values, and the warnings, of built-in providers. They need a payload of checked size."""
    if answer.problems:
        return answer
    spec = object_at(review.object, "spec")
    problems = tuple(new_payload_problems(spec, object_at(review.old, "spec")))
    return AdmissionAnswer(problems, (*answer.warnings, *payload_advice(spec)))
