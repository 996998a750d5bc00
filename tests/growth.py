"""Counts the lines of Python that some work runs. Unlike a time, the count is the same on every machine."""

import sys
from collections.abc import Callable
from types import FrameType
from typing import Any

MOST_GROWTH = 12
"""Ten times the input may cost this many times the work."""

Work = Callable[[], object]


def count_lines(work: Work) -> int:
    """Return how many lines `work` runs. A loop inside a built-in function counts only if it calls Python code."""
    lines = 0

    def trace(_frame: FrameType, event: str, _argument: object) -> Callable[..., Any]:
        nonlocal lines
        if event == "line":
            lines += 1
        return trace

    earlier = sys.gettrace()
    sys.settrace(trace)
    try:
        work()
    finally:
        sys.settrace(earlier)
    return lines


def measure_growth(prepare: Callable[[int], Work], size: int) -> float:
    """Return how many times more lines ten times the size runs. `prepare` builds the input, which is not counted."""
    prepare(size)()  # fills the caches, which would make the small input look expensive
    return count_lines(prepare(10 * size)) / count_lines(prepare(size))
