"""Plays the stories of some seeds until one breaks a promise."""

import re
from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass, field
from math import inf

from tests.simulation.authors.kinds import KINDS
from tests.simulation.judge.exceptions import USES
from tests.simulation.judge.judge import BrokenPromiseError
from tests.simulation.judge.lifecycle import REACHED
from tests.simulation.story import TOO_LONG, Story, errors_as_findings, limited_cpu

_WORD = re.compile(r"[A-Za-z][a-z][A-Za-z]*")


@dataclass(frozen=True)
class Failure:
    """A story up to the step that broke a promise."""

    kind: str
    seed: int
    story: Story
    error: BrokenPromiseError

    def __str__(self) -> str:
        return f"SEED={self.seed} PROVIDER={self.kind} {self.error}"

    @property
    def signature(self) -> str:
        """The finding without its names, types and numbers. Two faults that break the same rule can have the same."""
        return " ".join(word for word in re.split(r"[\s,:()\[\]']+", str(self.error)) if _WORD.fullmatch(word))

    def report(self, seconds: float = inf) -> str:
        """Return the shortest story found in this time that breaks this promise, as a test that can be pasted."""
        if self.error.promise == TOO_LONG:  # each attempt would take as long
            return f"{self}\n\n{self.story}"
        story = self.story.shortest(self.error.promise, seconds)
        return f"SEED={self.seed} PROVIDER={self.kind}\n{story.play() or self.error}\n\n{story}"


@dataclass
class Search:
    """What the stories had in them, and the first failure."""

    counts: Counter[str] = field(default_factory=Counter)
    excuses: Counter[str] = field(default_factory=Counter)
    """By name: the stories in which the judge made an exception."""
    transitions: set[tuple[str | None, str | None]] = field(default_factory=set)
    failure: Failure | None = None


def search(kind: str, seeds: Iterable[int]) -> Search:
    """Play one story of a kind for each seed."""
    provider, new_author = KINDS[kind]
    found = Search()
    for seed in seeds:
        author = new_author(seed)
        USES.clear()
        REACHED.clear()
        story = Story(provider if isinstance(provider, str) else provider[seed % len(provider)], author.options)
        simulation = story.begin()
        try:
            with limited_cpu(), errors_as_findings(), simulation:
                for step in author.steps(*(judge.objects for judge in simulation.time.judges)):
                    story.steps.append(step)
                    step.play(simulation)
        except BrokenPromiseError as error:
            found.failure = Failure(kind, seed, story, error)
            break
        finally:
            found.counts.update(simulation.world.network.counts, stories=1)
            found.excuses.update(USES.keys())
            found.transitions.update(REACHED)
    return found
