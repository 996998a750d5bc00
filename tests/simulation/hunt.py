"""`make simulate`: plays new stories on all processors until the time is over, and reports each distinct finding."""

import argparse
import gc
import os
import secrets
import sys
import time
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from concurrent.futures import FIRST_COMPLETED, Executor, ProcessPoolExecutor, wait
from functools import partial
from itertools import count, islice, repeat
from math import inf
from random import Random

from libdnsapi.ledger.lifecycle import LIFE_CYCLE, TRANSITIONS
from tests.simulation.authors.kinds import ELSEWHERE, KINDS, SHORT
from tests.simulation.judge.exceptions import Excuse
from tests.simulation.search import ALL_KINDS, Failure, Search, search

SHORTENING = 30
"""Seconds that a long run spends on making the story of one finding shorter."""
LONG = tuple(kind for kind in KINDS if kind not in SHORT)
EVERYWHERE = "sources-everywhere"
GROUPS = {None: LONG, EVERYWHERE: (*ELSEWHERE, "protected-pipelines", "troubles-sources")}
"""The values of `--provider` that stand for several kinds. The last two kinds are at Route 53."""


class Tally:
    """What the stories of a run had in them."""

    def __init__(self) -> None:
        self.counts, self.excuses = Counter[str](), Counter[str]()
        self.failures: list[Failure] = []
        self.missed = set(TRANSITIONS)

    def add(self, found: Search) -> None:
        self.counts.update(found.counts)
        self.excuses.update(found.excuses)
        self.missed -= found.transitions
        if found.failure:
            self.failures.append(found.failure)

    def report_findings(self, pool: Executor, seconds: float) -> int:
        """Shorten every failed story, and print one for each new finding. Return the exit status."""
        failures = [*pool.map(partial(Failure.shorten, seconds=seconds), self.failures)]
        for cause, stories in Counter(failure.cause for failure in failures if failure.cause).items():
            print(f"Known fault, in {stories} stories: {cause}")
        findings = group_failures(failure for failure in failures if not failure.cause)
        for number, alike in enumerate(findings, 1):
            print(f"\nFinding {number} of {len(findings)}, in {len(alike)} stories: {alike[0]}\n\n{alike[0].story}")
        return 1 if findings else 0

    def coverage(self) -> Iterator[str]:
        yield f"The stories missed {len(self.missed)} of the {len(TRANSITIONS)} transitions of a ledger item."
        for source in LIFE_CYCLE:
            if targets := [each or "none" for each in LIFE_CYCLE if (source, each) in self.missed]:
                yield f"  from {source or 'none'} to {', '.join(targets)}"

    def __str__(self) -> str:
        counts = (f"{number:,} {what}" for what, number in sorted(self.counts.items()))
        return f"{', '.join(counts)}, {len(self.failures)} failed"


def group_failures(failures: Iterable[Failure]) -> list[list[Failure]]:
    findings = defaultdict(list)
    for failure in failures:
        findings[failure.signature].append(failure)
    return [*findings.values()]


def schedule(seed: int, kinds: Iterable[str] = LONG) -> Iterator[tuple[str, int]]:
    """Yield kinds and seeds. A brief run does not get to all kinds, so their order differs between runs."""
    kinds = list(kinds)
    Random(seed).shuffle(kinds)  # noqa: S311 — no secret
    # Authors choose their variants by remainders of the seed, so each kind needs consecutive seeds.
    for number in count(seed):
        yield from zip(kinds, repeat(number))


def collect_rarely() -> None:
    """With the default, a tenth of the time goes into looking for garbage."""
    gc.freeze()
    gc.set_threshold(50_000)


def play(pool: Executor, stories: Iterator[tuple[str, int]], at_once: int, until: float) -> Iterator[Search]:
    """Yield the result of each story. No story begins after the time `until`, except the first ones."""
    running = {pool.submit(search, kind, [seed]) for kind, seed in islice(stories, at_once)}
    while running:
        done, running = wait(running, return_when=FIRST_COMPLETED)
        if time.monotonic() < until:
            running |= {pool.submit(search, kind, [seed]) for kind, seed in islice(stories, len(done))}
        yield from (each.result() for each in done)


def main(arguments: list[str]) -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument(
        "--minutes", type=float, default=10, help="0 plays one story, and makes it as short as possible"
    )
    parser.add_argument("--seed", type=int, default=secrets.randbelow(10**9), help="the first seed; default: a new one")
    parser.add_argument(
        "--provider", choices=(*ALL_KINDS, EVERYWHERE), help="the kind of story; default: all long ones, in turn"
    )
    parser.add_argument("--stories", type=int, help="play this many stories, however long they take")
    options = parser.parse_args(arguments)
    stories = schedule(options.seed, GROUPS.get(options.provider, [options.provider]))
    tally, began, workers = Tally(), time.monotonic(), (os.cpu_count() or 1) if options.minutes else 1
    until = inf if options.stories else began + 60 * options.minutes
    with ProcessPoolExecutor(workers, initializer=collect_rarely) as pool:
        for found in play(pool, islice(stories, options.stories), workers, until):
            tally.add(found)
            if found.failure or tally.counts["stories"] % 200 == 0:
                print(f"{(time.monotonic() - began) / 60:5.1f} min: {found.failure or tally}")
        status = tally.report_findings(pool, SHORTENING if options.minutes else inf)
    if options.minutes:
        print("Stories in which the judge made each exception:")
        print(*(f"{tally.excuses[each.name]:7,} {each.name}" for each in Excuse), sep="\n")
        print(*tally.coverage(), sep="\n")
    print(f"{tally}. The first seed was {options.seed}.")
    return status


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
