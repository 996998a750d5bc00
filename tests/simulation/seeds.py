"""The stories of some seeds, which must all pass."""

from collections.abc import Sequence

from tests.simulation.hunt import SHORTENING
from tests.simulation.search import Search, search


def play(kind: str, seeds: Sequence[int]) -> Search:
    found = search(kind, seeds)
    assert found.failure is None, found.failure.report(SHORTENING)
    assert found.counts["stories"] == len(seeds)
    return found
