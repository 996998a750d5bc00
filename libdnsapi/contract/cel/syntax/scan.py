"""Checks and prepares the text before the parser gets it.

The grammar of cel-python lacks the optional syntax (`.?`, `[?`, `{?`). Each such `?` is replaced by a space and its
position is stored, so all offsets stay the same.

Some texts are refused here, because the parser would need too long for an unterminated string, would read some raw
strings wrongly, or would overflow the stack for deep nesting.
"""

import re
from dataclasses import dataclass

from libdnsapi.contract.cel.syntax.nodes import CompileError

MAX_LENGTH = 10_240
MAX_BRACKETS = 40
MAX_WORDS = 3000
"""The maximum number of tokens in one expression. The parser's time depends on it."""
_STRING = re.compile(r"([bB]?[rR]?|[rR][bB])(\"\"\"|'''|\"|')")
_WORD = re.compile(r"[A-Za-z0-9_]+")
_SPACE = re.compile(r"(?:\s|//[^\n]*)*")


@dataclass(frozen=True, slots=True)
class Scanned:
    """The text for the parser, and the offsets of what follows each optional `?`."""

    text: str
    optional: frozenset[int]


def scan(text: str) -> Scanned:
    """Replace the optional `?` by spaces. Raise CompileError for text that the parser must not get."""
    if len(text) > MAX_LENGTH:
        raise CompileError(0, f"an expression may have at most {MAX_LENGTH} characters")
    return _Scanner(text).run()


class _Scanner:
    """Scans the text of a CEL expression in one pass."""

    def __init__(self, text: str) -> None:
        self._text = text
        self._at = 0
        self._depth = 0
        self._words = 0
        self._previous = ""
        self._marks: list[int] = []

    def run(self) -> Scanned:
        while self._at < len(self._text):
            self._step()
        blanked = list(self._text)
        for mark in self._marks:
            blanked[mark] = " "
        return Scanned("".join(blanked), frozenset(self._following(mark + 1) for mark in self._marks))

    def _following(self, offset: int) -> int:
        found = _SPACE.match(self._text, offset)
        return found.end() if found else offset

    def _step(self) -> None:
        text = self._text
        self._words += not text[self._at].isspace()
        if self._words > MAX_WORDS:
            raise CompileError(self._at, f"an expression may have at most {MAX_WORDS} tokens")
        quote = _STRING.match(text, self._at)
        if quote is not None:
            self._string(quote)
        elif text.startswith("//", self._at):
            end = text.find("\n", self._at)
            self._at = len(text) if end < 0 else end
        elif (word := _WORD.match(text, self._at)) is not None:
            self._previous, self._at = word.group()[-1], word.end()
        else:
            self._character(text[self._at])

    def _character(self, character: str) -> None:
        if character in "([{":
            self._depth += 1
            if self._depth > MAX_BRACKETS:
                raise CompileError(self._at, f"brackets may be nested at most {MAX_BRACKETS} deep")
        elif character in ")]}":
            self._depth -= 1
        elif character == "?" and self._previous and self._previous in ".[{,":
            self._mark()
        if not character.isspace():
            self._previous = character
        self._at += 1

    def _mark(self) -> None:
        """Store the position of an optional `?`. After these characters, a `?` has no other meaning."""
        self._marks.append(self._at)

    def _string(self, quote: re.Match[str]) -> None:
        prefix, mark = quote.groups()
        raw = "r" in prefix.lower()
        at = quote.end()
        while not self._text.startswith(mark, at):
            ended = at >= len(self._text) or (len(mark) == 1 and self._text[at] == "\n")
            if ended:
                raise CompileError(self._at, "a string is not terminated")
            at += 2 if self._text[at] == "\\" and not raw else 1
        if raw and self._text[at - 1] == "\\" and at > quote.end():
            raise CompileError(at - 1, "a raw string must not end with a backslash")
        self._previous, self._at = '"', at + len(mark)
