"""Builds merge patches that replace a value completely. Pure."""

from pydantic import JsonValue


def replacing(old: JsonValue, new: JsonValue) -> JsonValue:
    """Return the merge patch that replaces the old value with the new one, and removes the fields that are gone."""
    if not isinstance(old, dict) or not isinstance(new, dict):
        return new
    replaced: dict[str, JsonValue] = dict.fromkeys(old.keys() - new.keys())
    return replaced | {key: replacing(old.get(key), value) for key, value in new.items() if old.get(key) != value}
