"""Plays the stories of some seeds until one breaks a promise."""

import re
from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from math import inf

from tests.simulation.authors.author import Author
from tests.simulation.authors.kinds import KINDS
from tests.simulation.causes import CAUSES
from tests.simulation.enumerations.worlds import SUBJECTS, draw_story, list_stories
from tests.simulation.judge.exceptions import USES
from tests.simulation.judge.judge import BrokenPromiseError
from tests.simulation.judge.lifecycle import REACHED
from tests.simulation.story import TOO_LONG, Story, errors_as_findings, limited_cpu

SMALL_WORLDS = "small-worlds"
ALL_KINDS = (*KINDS, *SUBJECTS, SMALL_WORLDS)
_WORD = re.compile(r"[A-Za-z][a-z][A-Za-z]*")


@dataclass(frozen=True)
class Failure:
    """A story up to the step that broke a promise."""

    origin: str
    story: Story
    error: BrokenPromiseError
    seed: int = 0
    cause: str = ""
    """The name of a known fault. `shorten` finds it."""

    def __str__(self) -> str:
        return f"{self.origin} {self.error}"

    @property
    def signature(self) -> tuple[object, ...]:
        """The broken rule, and what the story needs for it. Shorten the story first.

        Different faults break the same rule. So one fault rather counts twice than hides another.
        """
        rule = " ".join(word for word in re.split(r"[\s,:()\[\]']+", str(self.error)) if _WORD.fullmatch(word))
        actions = sorted(step.action for step in self.story.steps if step.action != "time.wait")
        return rule, bool(self.story.options.get("protected")), *actions

    def shorten(self, seconds: float = inf) -> Failure:
        """Return the shortest story found in this time that breaks this promise."""
        if self.error.promise == TOO_LONG:  # each attempt would take as long
            return self
        story = self.story.shortest(self.error.promise, seconds)
        error = story.play() or self.error
        known = next((cause.name for cause in CAUSES if cause.explains(story, error)), "")
        return replace(self, story=story, error=error, cause=known)

    def report(self, seconds: float = inf) -> str:
        """Return the finding with a short test that can be pasted."""
        short = self.shorten(seconds)
        return f"{short}\n\n{short.story}"


@dataclass
class Search:
    """What the stories had in them, and the first failure."""

    counts: Counter[str] = field(default_factory=Counter)
    excuses: Counter[str] = field(default_factory=Counter)
    """By name: the stories in which the judge made an exception."""
    transitions: set[tuple[str | None, str | None]] = field(default_factory=set)
    failure: Failure | None = None

    def play(self, story: Story, origin: str, author: Author | None = None, seed: int = 0) -> None:
        """Play a story's own steps, or those that an author writes on the way."""
        USES.clear()
        REACHED.clear()
        played, simulation = replace(story, steps=[]), story.begin()
        steps = author.steps(*(judge.objects for judge in simulation.time.judges)) if author else story.steps
        try:
            with limited_cpu(), errors_as_findings(), simulation:
                for step in steps:
                    played.steps.append(step)
                    step.play(simulation)
        except BrokenPromiseError as error:
            self.failure = Failure(origin, played, error, seed)
        self.counts.update(simulation.world.network.counts, stories=1)
        self.excuses.update(USES.keys())
        self.transitions.update(REACHED)


def search(kind: str, seeds: Iterable[int]) -> Search:
    """Play one story of a kind for each seed. The seeds of an enumeration number its stories."""
    found = Search()
    for seed in seeds:
        story, author = _choose_story(kind, seed)
        found.play(story, f"SEED={seed} PROVIDER={kind}", author, seed)
        if found.failure:
            break
    return found


def _choose_story(kind: str, seed: int) -> tuple[Story, Author | None]:
    if kind == SMALL_WORLDS:
        return draw_story(seed), None
    if kind in SUBJECTS:
        stories = list_stories(kind)
        return stories[seed % len(stories)], None
    provider, new_author = KINDS[kind]
    author = new_author(seed)
    return Story(provider if isinstance(provider, str) else provider[seed % len(provider)], author.options), author
