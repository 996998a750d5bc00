"""`make simulate`: plays new stories on all processors until the time is over or a promise breaks."""

import argparse
import os
import secrets
import sys
import time
from collections import Counter
from concurrent.futures import ProcessPoolExecutor
from itertools import count, cycle

from tests.simulation.authors.kinds import KINDS
from tests.simulation.search import search

STORIES = 25
"""For each job."""


def play(provider: str, seed: int) -> tuple[Counter[str], str]:
    """Return what the stories from this seed on had in them, and the report if one broke a promise."""
    found = search(provider, range(seed, seed + STORIES))
    return found.counts, found.failure.report() if found.failure else ""


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--minutes", type=float, default=10)
    parser.add_argument("--seed", type=int, default=secrets.randbelow(10**9), help="the first seed; default: a new one")
    parser.add_argument("--provider", choices=KINDS, help="the kind of story; default: all, in turn")
    options = parser.parse_args()
    jobs = zip(cycle([options.provider] if options.provider else KINDS), count(options.seed, STORIES))
    total, began, workers = Counter[str](), time.monotonic(), os.cpu_count() or 1
    with ProcessPoolExecutor(workers) as pool:
        running = [pool.submit(play, *next(jobs)) for _ in range(workers + 1)]
        while running:
            counts, report = running.pop(0).result()
            total.update(counts)
            minutes = (time.monotonic() - began) / 60
            print(f"{minutes:5.1f} min: {', '.join(f'{number:,} {what}' for what, number in sorted(total.items()))}")
            if report:
                print(report)
                pool.shutdown(cancel_futures=True)
                return 1
            if minutes < options.minutes:
                running.append(pool.submit(play, *next(jobs)))
    print(f"No promise was broken. The first seed was {options.seed}.")
    return 0


if __name__ == "__main__":
    sys.exit(main())
