"""What new records cost: a Gateway with many routes gets its first address.

It prints a JSON line for each measurement, and then the medians of each program.
"""

import argparse

from benchmarks.bulks import FirstAddress, Shape
from benchmarks.machine import facts
from benchmarks.rig import deadline, emit
from benchmarks.series import add_options, run_series
from e2e.toolchain.endings import make_orderly


def main() -> None:
    """Read the options and run."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--routes", type=int, default=1000)
    add_options(parser)
    options = parser.parse_args()
    make_orderly()
    emit(facts())
    with deadline(60 * options.minutes):
        run_series({"bench": "first-address"}, FirstAddress, Shape(options.routes, 1), options)


if __name__ == "__main__":
    main()
