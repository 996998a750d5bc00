"""How soon DNS follows a bulk, such as a Gateway's new address, and what that costs.

It prints a JSON line for each measurement, and then the medians of each program. In those, the figures by kind or
process are those of the last run.
"""

import argparse
import re

from benchmarks.bulks import Cnames, Deletions, Ingresses, Routes, Shape
from benchmarks.machine import facts
from benchmarks.rig import deadline, emit
from benchmarks.series import add_options, run_series
from e2e.toolchain.endings import make_orderly

BULKS = {"routes": Routes, "ingresses": Ingresses, "deletions": Deletions, "cnames": Cnames}


def shape_of(text: str) -> Shape:
    """Read ROUTES/ZONES. Raises ArgumentTypeError."""
    match = re.fullmatch(r"(\d+)/(\d+)", text)
    if not match or not int(match[1]) >= int(match[2]) > 0:
        raise argparse.ArgumentTypeError(f"{text!r} is not ROUTES/ZONES with a route for each zone, such as 600/200")
    return Shape(int(match[1]), int(match[2]))


def main() -> None:
    """Read the options and run."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--shape", type=shape_of, default=Shape(1000, 1), help="ROUTES/ZONES; default: 1000/1")
    parser.add_argument("--bulk", choices=BULKS, default="routes")
    add_options(parser)
    options = parser.parse_args()
    make_orderly()
    emit(facts())
    with deadline(60 * options.minutes):
        run_series({"bench": "failover", "bulk": options.bulk}, BULKS[options.bulk], options.shape, options)


if __name__ == "__main__":
    main()
