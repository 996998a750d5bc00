"""Limits the work of compiling one object's patterns. It counts instructions, so no verdict depends on the machine."""

from libdnsapi.rules.access.patterns import count_instructions

MOST_INSTRUCTIONS = 1_000_000
"""RE2 compiles these in about a quarter of a second. A usual pattern has fewer than 300."""
LARGE = 1_000
LARGE_WEIGHT = 10
"""A large pattern counts several times, so that an object full of them is refused early."""
_UNICODE_CLASS = 500
"""To parse a class such as `\\pL` takes as long as this many instructions, even if it adds none."""
_INVALID = 10_000
"""RE2 may refuse a pattern only after it has compiled this much of it."""
TOO_COSTLY = (
    "is one too many: the new patterns are too costly to check together. Write .+ instead of a long repetition "
    "such as .{1,253}, and [a-z] instead of \\pL"
)


class PatternBudget:
    """What the new patterns of one object have cost so far."""

    def __init__(self) -> None:
        """Start without a pattern."""
        self._spent = 0
        self._seen: set[str] = set()

    @property
    def is_used_up(self) -> bool:
        """True if the object is refused, and no further pattern may be compiled."""
        return self._spent > MOST_INSTRUCTIONS

    def spend(self, pattern: str) -> None:
        """Compile and count a pattern, unless it has come before."""
        if pattern in self._seen:
            return
        self._seen.add(pattern)
        instructions = count_instructions(pattern) or _INVALID
        instructions += _UNICODE_CLASS * pattern.lower().count(r"\p")
        self._spent += instructions * LARGE_WEIGHT if instructions > LARGE else instructions
