"""A story as data: it can be played again, made shorter, and printed as a test."""

import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from math import inf
from operator import attrgetter
from traceback import extract_tb
from typing import Any

from tests.simulation.challenges.simulation import ChallengeSimulation
from tests.simulation.judge.judge import BrokenPromiseError
from tests.simulation.simulation import Simulation
from tests.simulation.sources.simulation import SourcesSimulation

RUNS = "The simulation itself works"


@contextmanager
def errors_as_findings() -> Iterator[None]:
    """Report an error in an actor or the judge like a broken promise, so that a long run goes on."""
    try:
        yield
    except BrokenPromiseError:
        raise
    except Exception as error:
        frame = extract_tb(error.__traceback__)[-1]
        raise BrokenPromiseError(RUNS, f"{error!r} in {frame.filename}:{frame.lineno}") from error


@dataclass(frozen=True)
class Step:
    """A call of an actor's method, such as `tenants.delete`."""

    action: str
    args: tuple[Any, ...] = ()
    kwargs: dict[str, Any] = field(default_factory=dict)

    def play(self, simulation: Simulation) -> None:
        simulation.world.network.counts["steps"] += 1
        attrgetter(self.action)(simulation)(*self.args, **self.kwargs)

    def __str__(self) -> str:
        arguments = (*map(repr, self.args), *(f"{name}={value!r}" for name, value in self.kwargs.items()))
        return f"{self.action}({', '.join(arguments)})".replace("'", '"')


def step(action: str, *args: object, **kwargs: object) -> Step:
    return Step(action, args, kwargs)


@dataclass(frozen=True)
class Story:
    """A world and what happens in it."""

    provider: str
    options: dict[str, Any]
    """The keyword arguments of its `Simulation`."""
    steps: list[Step] = field(default_factory=list)

    @property
    def _world(self) -> type[Simulation]:
        if "teams" in self.options:
            return ChallengeSimulation
        return SourcesSimulation if "pipeline" in self.options else Simulation

    def begin(self) -> Simulation:
        return self._world(self.provider, **self.options)

    def play(self) -> BrokenPromiseError | None:
        try:
            with errors_as_findings(), self.begin() as simulation:
                for each in self.steps:
                    each.play(simulation)
        except BrokenPromiseError as error:
            return error
        return None

    def shortest(self, promise: str, seconds: float = inf) -> "Story":
        """Leave out all steps without which the same promise breaks, first many at a time."""
        story, until = self, time.monotonic() + seconds
        for size in (32, 16, 8, 4, 2, 1, 1):
            for end in range(len(story.steps), 0, -size):
                if time.monotonic() > until:
                    return story
                shorter = replace(story, steps=[*story.steps[: max(0, end - size)], *story.steps[end:]])
                if (error := shorter.play()) and error.promise == promise:
                    story = shorter
        return story

    def __str__(self) -> str:
        option = "".join(f", {name}={value!r}".replace("'", '"') for name, value in self.options.items() if value)
        lines = "".join(f"        s.{each}\n" for each in self.steps)
        return f'def test_story() -> None:\n    with {self._world.__name__}("{self.provider}"{option}) as s:\n{lines}'
