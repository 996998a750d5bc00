"""`python -m benchmarks.large_objects [--shape NAME,NAME] [--only server|memory]`: the largest source objects.

Prints two tables as JSON lines, with one row for each shape: what it does to a real process at a real API server, and
how its CPU time grows in memory. Exits with 1 if a row misses a goal, except in a trial.
"""

import argparse
import sys
from itertools import chain

from benchmarks.large_objects import in_memory, server
from benchmarks.machine import facts
from benchmarks.rig import emit
from benchmarks.trial import IS_TRIAL
from e2e.toolchain.endings import make_orderly
from libdnsapi.api.meta import JsonObject
from tests.sources_controller.large_shapes import SHAPES

TABLES = {"server": server.measure, "memory": in_memory.measure}
MOST: dict[str, float] = {"pause_seconds": 1, "added_mib": 100, "edit_seconds": 5, "cpu_growth": 12}
"""The goals for figures."""
REQUIRED = ("lease_kept", "finished")
"""The goals that are true or false."""


def list_misses(row: JsonObject) -> list[str]:
    """Return the columns in which a row misses its goal."""
    misses = [column for column in REQUIRED if row.get(column) is False]
    for column, most in MOST.items():
        figure = row.get(column)
        if isinstance(figure, int | float) and figure > most:
            misses.append(column)
    return misses


def main() -> int:
    """Read the options, measure and print."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--shape", default=",".join(SHAPES))
    parser.add_argument("--only", choices=TABLES)
    options = parser.parse_args()
    names = options.shape.split(",")
    if not set(names) <= set(SHAPES):
        parser.error(f"the shapes are {', '.join(SHAPES)}")
    shapes = [SHAPES[name] for name in names]

    make_orderly()
    emit(facts())
    emit({"fact": "goals", **MOST})
    tables = [TABLES[options.only]] if options.only else list(TABLES.values())
    has_missed = False
    for row in chain.from_iterable(measure(shapes) for measure in tables):
        misses = list_misses(row)
        has_missed |= bool(misses)
        emit({"bench": "large-objects", **row, "misses": [*misses]})
    return 1 if has_missed and not IS_TRIAL else 0


if __name__ == "__main__":
    sys.exit(main())
