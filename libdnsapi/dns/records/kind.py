"""The checks of one record type."""

from collections.abc import Hashable, Iterable, Iterator, Sequence
from typing import Protocol

from libdnsapi.api.dns.bodies import RecordContent, RecordType
from libdnsapi.dns.problems import Problem
from libdnsapi.dns.validations import RecordSetValidation


class RecordKind(Protocol):
    """One record type. Paths of problems are relative to `spec`. The body is present when the methods are called."""

    @property
    def type(self) -> RecordType:
        """The record type."""
        ...

    @property
    def required_by(self) -> RecordSetValidation | None:
        """The validation that requires the body. None if it cannot be switched off."""
        ...

    def problems(self, content: RecordContent, disabled: frozenset[str]) -> Iterator[Problem]:
        """Yield the problems of the body."""
        ...

    def values(self, content: RecordContent) -> Iterable[Hashable]:
        """Return the values in a form in which equal meanings compare equal."""
        ...


def repeats(path: str, values: Sequence[Hashable | None]) -> Iterator[Problem]:
    """Yield a problem for every repeated value. None stands for a value that is already reported as invalid."""
    first: dict[Hashable, int] = {}
    for index, value in enumerate(values):
        if value is None:
            continue
        if value in first:
            yield Problem(f"{path}[{index}]", f"repeats entry [{first[value]}] of this list")
        else:
            first[value] = index


def unprintable(text: str) -> str | None:
    """Return a message about the first character that is not printable ASCII, or None."""
    if text.isascii() and text.isprintable():
        return None
    wrong = next(index for index, character in enumerate(text) if not " " <= character <= "~")
    return f"must be printable ASCII: character {wrong + 1} is {text[wrong]!a}"
