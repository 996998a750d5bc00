"""The names that an entry of a Zone's rules leaves out: `name.except`. Pure.

A wrong pattern allows nothing, which is safe. A wrong exception would leave its name open, so it excepts every name.
Admission refuses such an exception, but it can be stored while no webhook runs.
"""

import re
from functools import lru_cache

from libdnsapi.api.dns.zone import NamePattern
from libdnsapi.rules.access.patterns import CACHED_PATTERNS, matches_fully, pattern_problem

_PLACEHOLDER = re.compile(r"\{(?:namespace\}|label:)")
_ANY_NAME = ".*"


def is_excepted(names: NamePattern, name: str) -> bool:
    """Return True if one of an entry's exceptions matches the whole name."""
    if not names.except_:
        return False
    return any(matches_fully(pattern, name) for pattern in _join_exceptions(names.except_))


def exception_problem(exception: str) -> str | None:
    """Return why a text cannot be an exception, or None."""
    if _PLACEHOLDER.search(exception):
        return "must not have a placeholder; write .+ in its place"
    return pattern_problem(exception)


@lru_cache(maxsize=CACHED_PATTERNS)
def _join_exceptions(exceptions: tuple[str, ...]) -> tuple[str, ...]:
    """Return as few patterns as RE2 can compile, usually one. It matches a thousand alternatives in one pass."""
    if any(map(exception_problem, exceptions)):
        return (_ANY_NAME,)
    # A quotation may run to the end of its pattern, and would then swallow the next alternatives.
    quoting = [exception for exception in exceptions if r"\Q" in exception]
    joinable = [exception for exception in exceptions if r"\Q" not in exception]
    return (*_join_alternatives(joinable), *quoting)


def _join_alternatives(patterns: list[str]) -> list[str]:
    if len(patterns) <= 1:
        return patterns
    joined = "|".join(f"(?:{pattern})" for pattern in patterns)
    if pattern_problem(joined) is None:
        return [joined]
    middle = len(patterns) // 2  # together they are too large
    return _join_alternatives(patterns[:middle]) + _join_alternatives(patterns[middle:])
