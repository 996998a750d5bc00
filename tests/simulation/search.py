"""Plays the stories of some seeds until one breaks a promise."""

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass, field

from tests.simulation.author import Author
from tests.simulation.judge.judge import BrokenPromiseError
from tests.simulation.story import Story


@dataclass(frozen=True)
class Failure:
    """A story up to the step that broke a promise."""

    seed: int
    story: Story
    error: BrokenPromiseError

    def report(self) -> str:
        """Return the shortest story that breaks this promise, as a test that can be pasted."""
        story = self.story.shortest(self.error.promise)
        return f"SEED={self.seed} PROVIDER={story.provider}\n{story.play() or self.error}\n\n{story}"


@dataclass
class Search:
    """What the stories had in them, and the first failure."""

    counts: Counter[str] = field(default_factory=Counter)
    failure: Failure | None = None


def search(provider: str, seeds: Iterable[int]) -> Search:
    """Play one story for each seed."""
    found = Search()
    for seed in seeds:
        author = Author(seed)
        story = Story(provider, author.deletes_zones)
        simulation = story.begin()
        try:
            with simulation:
                for step in author.steps(simulation.world.judge.objects):
                    story.steps.append(step)
                    step.play(simulation)
        except BrokenPromiseError as error:
            found.failure = Failure(seed, story, error)
            break
        finally:
            found.counts.update(simulation.world.network.counts, stories=1)
    return found
