"""Adds the Go names of fields to objects, because ExternalDNS's FQDN templates use these names. Pure.

`spec.clusterIP` is also available as `Spec.ClusterIP`. Maps with user-chosen keys are not changed.
"""

import re

from pydantic import JsonValue

_INITIALISM = re.compile(r"(?:api|dns|http|id|ip|tls|uid|url)(?=[A-Z]|$)")
_FREE_MAPS = frozenset({"annotations", "labels", "matchLabels", "selector"})


def go_name(key: str) -> str:
    """Return a JSON field's name in Go: exported, and with a leading initialism in capitals."""
    found = _INITIALISM.match(key)
    if found is not None:
        return found.group().upper() + key[found.end() :]
    return key[:1].upper() + key[1:]


def with_go_fields(value: JsonValue) -> JsonValue:
    """Return a value in which each field, at any depth, is also available under its Go name."""
    match value:
        case dict():
            made: dict[str, JsonValue] = {}
            for key, item in value.items():
                made[key] = made[go_name(key)] = item if key in _FREE_MAPS else with_go_fields(item)
            return made
        case list():
            return [with_go_fields(item) for item in value]
        case _:
            return value
