"""Members of a group: record sets of one name and type, each with a set identifier and a routing policy."""

from collections.abc import Mapping
from typing import Any

Spec = Mapping[str, Any]
POLICIES = {
    "weight": "weight",
    "failover": "failover",
    "latencyRegion": "latency",
    "geolocation": "location",
    "multiValueAnswer": "multivalue",
}
"""The options that are routing policies, and their words in tables."""
HEALTH_CHECK = "healthCheckID"


def identifier(spec: Spec) -> str:
    """Return the set identifier in the spec of a manifest, or "". The spec may be invalid."""
    found = spec.get("setIdentifier")
    return str(found) if isinstance(found, str | int | float) else ""


def read_routing(set_identifier: str | None, options: object) -> dict[str, Any]:
    """Return a member's routing options. A simple record set has none."""
    if not set_identifier or not isinstance(options, dict):
        return {}
    return {name: options[name] for name in (*POLICIES, HEALTH_CHECK) if options.get(name) is not None}


def described(options: Spec) -> str:
    """Return a policy in words, such as `weight 90`, `location US CA` or `multivalue`."""
    return ", ".join(f"{word} {_words(options[name])}".strip() for name, word in POLICIES.items() if name in options)


def titled(type_: str, set_identifier: str) -> str:
    """Return the type with its set identifier, if there is one: `A` or `A [blue]`."""
    return f"{type_} [{set_identifier}]" if set_identifier else type_


def _words(value: object) -> str:
    if isinstance(value, dict):
        return " ".join(f"continent {code}" if name == "continent" else str(code) for name, code in value.items())
    return "" if value is True else str(value)
