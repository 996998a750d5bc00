"""Plays the stories of some seeds until one breaks a promise."""

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass, field

from tests.simulation.authors.kinds import KINDS
from tests.simulation.judge.judge import BrokenPromiseError
from tests.simulation.story import Story


@dataclass(frozen=True)
class Failure:
    """A story up to the step that broke a promise."""

    kind: str
    seed: int
    story: Story
    error: BrokenPromiseError

    def report(self) -> str:
        """Return the shortest story that breaks this promise, as a test that can be pasted."""
        story = self.story.shortest(self.error.promise)
        return f"SEED={self.seed} PROVIDER={self.kind}\n{story.play() or self.error}\n\n{story}"


@dataclass
class Search:
    """What the stories had in them, and the first failure."""

    counts: Counter[str] = field(default_factory=Counter)
    failure: Failure | None = None


def search(kind: str, seeds: Iterable[int]) -> Search:
    """Play one story of a kind for each seed."""
    provider, new_author = KINDS[kind]
    found = Search()
    for seed in seeds:
        author = new_author(seed)
        story = Story(provider, author.options)
        simulation = story.begin()
        try:
            with simulation:
                for step in author.steps(*(judge.objects for judge in simulation.time.judges)):
                    story.steps.append(step)
                    step.play(simulation)
        except BrokenPromiseError as error:
            found.failure = Failure(kind, seed, story, error)
            break
        except Exception as error:
            error.add_note(f"SEED={seed} PROVIDER={kind}")
            raise
        finally:
            found.counts.update(simulation.world.network.counts, stories=1)
    return found
