"""The values that templates work on, with Go's rules for their kinds, truth and length.

A value is None (a null, or nothing at all), bool, int (Go's int64), float, str, list or dict with str keys: what JSON
gives. In Go a null inside of data and a missing value differ in one place only, which `NOTHING` marks: a field of a
null is always an error, a field of nothing is one with `missingkey=error` only.
"""

from typing import Final, cast

from libdnsapi.api.meta import JsonObject
from libdnsapi.sources.templates.errors import EvaluationError, LimitError

type Scalar = bool | int | float | str | None
type Value = Scalar | list[Value] | dict[str, Value] | Nothing

MAX_STEPS = 10_000
MAX_VALUE = 64 * 1024
MAX_OUTPUT = 64 * 1024
MAX_PRINTED_DEPTH = 100
CHARACTERS_PER_STEP = 64
CHARACTERS_READ_PER_STEP = 1024


class Nothing:
    """The type of NOTHING."""

    __slots__ = ()


NOTHING: Final = Nothing()


def as_value(document: JsonObject) -> Value:
    """Return a JSON object as a template value."""
    return cast("Value", document)


class RenderBudget:
    """The remaining steps of one evaluation. A step takes about a microsecond."""

    __slots__ = ("_left",)

    def __init__(self, steps: int = MAX_STEPS) -> None:
        """Start with the full budget."""
        self._left = steps

    def spend(self, steps: int = 1) -> None:
        """Use up steps. Raises LimitError if none are left."""
        self._left -= steps
        if self._left < 0:
            raise LimitError(f"the template takes more than {MAX_STEPS} steps")

    def text(self, size: int) -> None:
        """Charge a string of this size before it is created. Raises LimitError if it is too long."""
        if size > MAX_VALUE:
            raise LimitError(f"a value is longer than {MAX_VALUE} characters")
        self.spend(1 + size // CHARACTERS_PER_STEP)

    def read(self, value: Value) -> None:
        """Charge one pass over a string. It may be longer than any that a template can create."""
        if isinstance(value, str):
            self.spend(len(value) // CHARACTERS_READ_PER_STEP)


_KINDS: dict[type, str] = {
    bool: "bool",
    int: "int64",
    float: "float64",
    str: "string",
    list: "[]interface {}",
    dict: "map[string]interface {}",
}


def kind(value: Value) -> str:
    """Return Go's name of a value's type, as its error messages show it."""
    return _KINDS.get(type(value), "nil")


def is_nil(value: Value) -> bool:
    """Whether there is no value."""
    return value is None or isinstance(value, Nothing)


def is_true(value: Value) -> bool:
    """Return True if `if` treats the value as true: it is not false, zero, nil or empty."""
    return not is_nil(value) and bool(value)


def length(value: Value) -> int:
    """Return the result of `len`: the bytes of a string, or the number of items. Raises EvaluationError."""
    match value:
        case str():
            return len(value.encode())
        case list() | dict():
            return len(value)
        case _:
            raise EvaluationError("len of nil pointer" if is_nil(value) else f"len of type {kind(value)}")


def text_of(value: Value, name: str) -> str:
    """Return a string argument; raises EvaluationError for any other type."""
    if not isinstance(value, str):
        raise EvaluationError(f"{name}: wrong type for value; expected string; got {kind(value)}")
    return value
