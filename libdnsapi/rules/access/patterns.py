"""Regular expressions from users. They use RE2, and in policies they must match the whole text.

RE2 needs linear time, while Python's `re` takes seconds for `(a+)+b`. A search with `^` and `$` would be wrong for
`a|ab`, so RE2's own full match is used.
"""

from functools import lru_cache
from typing import TYPE_CHECKING

from libdnsapi.rules.access.regex import PatternError, compile_pattern

if TYPE_CHECKING:
    import re2

CACHED_PATTERNS = 1024
MAX_MEMORY = 1 << 20
"""The maximum memory of a compiled expression in bytes. This is enough for names.

With RE2's own limit, eight characters such as `\\pL{200}` would take 60 ms.
"""


_GLOB_HINT = "; patterns are regular expressions: any name is .+, any name below apps is .+[.]apps"


def pattern_problem(pattern: str) -> str | None:
    """Return why a pattern does not compile, or None."""
    try:
        _compiled(pattern)
    except PatternError as error:
        meant = _GLOB_HINT if pattern.startswith(("*", "?")) else ""
        return f"is not a valid RE2 expression: {error}{meant}"
    return None


def count_instructions(pattern: str) -> int | None:
    """Return the size of a pattern's program, or None if it does not compile."""
    try:
        return int(_compiled(pattern).programsize)
    except PatternError:
        return None


def matches_fully(pattern: str, text: str) -> bool:
    """Return True if the pattern matches the whole text. A pattern that does not compile matches nothing."""
    try:
        return _compiled(pattern).fullmatch(text) is not None
    except PatternError:
        return False


def matches_anywhere(pattern: str, text: str) -> bool:
    """Return True if the pattern matches a part of the text. A pattern that does not compile matches nothing."""
    try:
        return _compiled(pattern).search(text) is not None
    except PatternError:
        return False


@lru_cache(maxsize=CACHED_PATTERNS)
def _compiled(pattern: str) -> re2._Regexp[str]:
    return compile_pattern(pattern, MAX_MEMORY, captures=False)
