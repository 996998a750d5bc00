"""Checks the provider-specific part of an object: its size, then its schema, then the Provider's rules."""

from libdnsapi.api.meta import JsonObject
from libdnsapi.contract.cel.engine import Deadline
from libdnsapi.contract.schema.payload import holds_more_than
from libdnsapi.contract.targets import Target, payload_of
from libdnsapi.contract.versions import VersionContract
from libdnsapi.dns.problems import Problem, all_at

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
    payload = payload_of(target, spec_of(document))
    found = size_problems(payload) or version.payload_problems(target, payload)
    return all_at("spec", found) if found else version.rule_problems(target, document, deadline)


def size_problems(payload: JsonObject, limit: int = MAX_VALUES) -> tuple[Problem, ...]:
    """Yield a problem for each field with too many values."""
    text = f"must have at most {limit} values in all"
    return tuple(Problem(name, text) for name, value in payload.items() if holds_more_than(value, limit))


def spec_of(document: JsonObject) -> JsonObject:
    """Return an object's spec, or an empty one."""
    spec = document.get("spec")
    return spec if isinstance(spec, dict) else {}
