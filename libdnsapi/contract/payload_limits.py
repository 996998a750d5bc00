"""What a payload must not have, because it could not be stored whole: deep nesting, and very large numbers."""

import math

from pydantic import JsonValue

DEEPEST = 100
"""The maximum number of levels of objects and lists. Parsers stop at about two hundred, and the ledger adds some."""
INT_MIN, INT_MAX = -(2**63), 2**63 - 1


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


def number_problem(value: JsonValue) -> str | None:
    """Return a problem for a number that the API server would change or replace by null.

    It must be finite, and an integer needs 64 bits at most (RFC 8259).
    """
    match value:
        case bool():
            return None
        case int():
            return None if INT_MIN <= value <= INT_MAX else "an integer of more than 64 bits"
        case float():
            return None if math.isfinite(value) else "a number that is not finite"
        case list():
            return next((found for item in value if (found := number_problem(item))), None)
        case dict():
            return number_problem(list(value.values()))
        case _:
            return None
