"""`make traces`: plays the same stories at a commit and in the working tree, and compares all that happens in them."""

import argparse
import gzip
import os
import sys
import time
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from itertools import zip_longest
from pathlib import Path

from tests.simulation.traces.trees import folder_of, traces, tree_of, working_tree

PROGRESS = 15
"""Seconds between two lines of progress."""


def difference(base: list[str], now: list[str]) -> str:
    """Return the first differing line of both traces, or "" if they are equal."""
    for number, (old, new) in enumerate(zip_longest(base, now, fillvalue="(the end)"), 1):
        if old != new:
            column = next(place for place, (a, b) in enumerate(zip_longest(old, new), 1) if a != b)
            return f"line {number}, column {column}\n  base: {old}\n  now:  {new}"
    return ""


def compare(base: Mapping[str, Path], now: Iterable[tuple[str, Path]]) -> bool:
    """Print each difference at once. Return True if the base has stories, and all of them are equal now."""
    left, counts = dict(base), Counter(equal=0, different=0)
    for story, file in now:
        lines = _read(file)
        if lines[-1] == "failed":
            print(f"Fails in the working tree: {story}")
        if story not in left:
            counts["new and not compared"] += 1
        elif found := difference(_read(left.pop(story)), lines):
            counts["different"] += 1
            print(f"Different: {story}, in {file.name}, {found}")
        else:
            counts["equal"] += 1
    for story in left:
        counts["missing"] += 1
        print(f"Missing in the working tree: {story}")
    print("Stories:", ", ".join(f"{number:,} {what}" for what, number in counts.items()))
    return counts["equal"] == len(base) > 0


def _read(file: Path) -> list[str]:
    return gzip.decompress(file.read_bytes()).decode().split("\n")


def _with_progress(name: str, tree: str, **choice: object) -> Iterator[tuple[str, Path]]:
    print(f"{name}: traces in {folder_of(tree)}")
    began = printed = time.monotonic()
    for number, (story, file) in enumerate(traces(tree, **choice), 1):
        if time.monotonic() > printed + PROGRESS:
            printed = time.monotonic()
            print(f"{name}: {(printed - began) / 60:.1f} min, story {number:,}: {story}")
        yield story, file


def main(arguments: list[str]) -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--base", required=True, help="the commit to compare with")
    parser.add_argument("--stories", type=int, default=100, help="the number of random stories, of all kinds in turn")
    parser.add_argument("--seed", type=int, default=1000, help="their first seed")
    parser.add_argument("--kept", type=int, choices=(0, 1), default=1, help="0 skips the kept stories")
    parser.add_argument("--only", default="", help="play only stories with this text in their name")
    parser.add_argument("--processes", type=int, default=os.cpu_count() or 1)
    parser.add_argument("--record", type=int, choices=(0, 1), default=0, help="1 only records the base")
    choice = vars(parser.parse_args(arguments))
    commit, now = choice.pop("base"), None if choice.pop("record") else working_tree()
    base = dict(_with_progress(commit, tree_of(commit), **choice))
    print(f"{commit}: {len(base):,} stories recorded")
    return 0 if now is None or compare(base, _with_progress("working tree", now, **choice)) else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
