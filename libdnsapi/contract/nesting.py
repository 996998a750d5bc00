"""Limits the depth of payloads. Parsers stop at about two hundred levels, and the ledger adds some levels."""

from pydantic import JsonValue

DEEPEST = 100
"""The maximum number of levels of objects and lists."""


def nesting_problem(value: JsonValue) -> str | None:
    """Return a problem if a payload is nested too deeply.

    An object with such a payload could be read, but the ledger of its zone could not.
    """
    return f"must not be nested more than {DEEPEST} levels deep" if _is_deeper(value, DEEPEST) else None


def _is_deeper(value: JsonValue, levels: int) -> bool:
    if not isinstance(value, dict | list):
        return False
    inner = value.values() if isinstance(value, dict) else value
    return levels == 0 or any(_is_deeper(child, levels - 1) for child in inner)
