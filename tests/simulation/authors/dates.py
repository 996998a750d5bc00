"""Puts steps of the nodes' dates between the steps of another author."""

from collections.abc import Iterator
from random import Random

from tests.simulation.authors.author import Author
from tests.simulation.story import Step, step

HOURS = (5, -5, 5, -5, 0.1, -0.1)
CHANCE = 0.15


def with_dates(author: type[Author], *more_processes: str) -> type[Author]:
    """Return an author whose stories move the dates of core, the providers' controllers and these processes.

    It draws from its own generator, so the rest of a story is the one that `author` writes for the same seed.
    """
    processes = ("core", "engine", *more_processes)

    class DatesAuthor(author):
        def __init__(self, seed: int) -> None:
            super().__init__(seed)
            self._dates = Random(f"dates {seed}")  # noqa: S311 — no secret

        def steps(self, *objects: object) -> Iterator[Step]:
            for usual in super().steps(*objects):
                yield usual
                if self._dates.random() < CHANCE:
                    process, hours = self._dates.choice(processes), self._dates.choice(HOURS)
                    yield step("time.move_date", process, hours, node=self._dates.randrange(6))

    return DatesAuthor
