"""A story as data: it can be played again, made shorter, and printed as a test."""

import re
import signal
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from math import inf
from operator import attrgetter
from traceback import extract_tb
from typing import Any

from tests.simulation.acme.simulation import ChallengeSimulation
from tests.simulation.active_passive.simulation import RebuildSimulation
from tests.simulation.actors.contents import MORE_NAMES
from tests.simulation.dnssec.provider import SIGNERS
from tests.simulation.dnssec.simulation import DnssecSimulation
from tests.simulation.followers.simulation import PairSimulation
from tests.simulation.judge.judge import BrokenPromiseError
from tests.simulation.reports.simulation import HeardSimulation, HeardSourcesSimulation
from tests.simulation.simulation import Simulation
from tests.simulation.sources.simulation import SourcesSimulation

RUNS = "The simulation itself works"
TOO_LONG = "A story ends"
CPU_LIMIT = 60
"""Seconds for one story. The longest ones need less than ten."""


class _OutOfTime(SystemExit):
    """Neither asyncio nor a controller catches this."""


@contextmanager
def limited_cpu(seconds: float = CPU_LIMIT) -> Iterator[None]:
    """Report an endless loop as a finding. Simulated time cannot show one, because it stands still meanwhile."""
    if threading.current_thread() is not threading.main_thread():  # only that one gets signals
        yield
        return

    def interrupt(*_: object) -> None:
        raise _OutOfTime

    before = signal.signal(signal.SIGVTALRM, interrupt)
    signal.setitimer(signal.ITIMER_VIRTUAL, seconds, 1)  # again and again, because the clean-up may loop too
    try:
        yield
    except _OutOfTime as error:
        frame = extract_tb(error.__traceback__)[-2]
        raise BrokenPromiseError(
            TOO_LONG, f"it used {seconds} s of CPU, last in {frame.filename}:{frame.lineno}"
        ) from None
    finally:
        signal.setitimer(signal.ITIMER_VIRTUAL, 0)
        signal.signal(signal.SIGVTALRM, before)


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
        if self.provider in SIGNERS:
            return DnssecSimulation
        if "follower" in self.options:
            return PairSimulation
        if "zones" in self.options:
            return RebuildSimulation
        if "teams" in self.options:
            return ChallengeSimulation
        if "reports" in self.options:
            return HeardSourcesSimulation if "pipeline" in self.options else HeardSimulation
        return SourcesSimulation if "pipeline" in self.options else Simulation

    def begin(self) -> Simulation:
        return self._world(self.provider, **self.options)

    def play(self) -> BrokenPromiseError | None:
        try:
            with limited_cpu(), errors_as_findings(), self.begin() as simulation:
                for each in self.steps:
                    each.play(simulation)
        except BrokenPromiseError as error:
            return error
        return None

    def shortest(self, promise: str, seconds: float = inf) -> Story:
        """Leave out all steps without which the same promise breaks: those of a name or an action, many, each."""
        story, until = self, time.monotonic() + seconds
        for name in MORE_NAMES:
            story = story._with([each for each in story.steps if not re.search(rf"\b{name}\b", str(each))], promise)
        for action in sorted({each.action for each in story.steps} - {"time.wait"}):
            if time.monotonic() < until:
                story = story._with([each for each in story.steps if each.action != action], promise)
        for size in (32, 16, 8, 4, 2, 1, 1):
            for end in range(len(story.steps), 0, -size):
                if time.monotonic() > until:
                    return story
                story = story._with([*story.steps[: max(0, end - size)], *story.steps[end:]], promise)
        return story

    def _with(self, steps: list[Step], promise: str) -> Story:
        """Return the story with only these steps if it still breaks the promise, or else as it is."""
        shorter = replace(self, steps=steps)
        is_possible = steps != self.steps and shorter._list_restore() in ([], self._list_restore())
        return shorter if is_possible and (error := shorter.play()) and error.promise == promise else self

    def _list_restore(self) -> list[Step]:
        """Half of a restore breaks promises for reasons of its own."""
        parts = ("etcd.", "backups.", "operator.lose_cluster", "operator.install")
        return [each for each in self.steps if each.action.startswith(parts)]

    def __str__(self) -> str:
        option = "".join(f", {name}={value!r}".replace("'", '"') for name, value in self.options.items() if value)
        lines = "".join(f"        s.{each}\n" for each in self.steps)
        return f'def test_story() -> None:\n    with {self._world.__name__}("{self.provider}"{option}) as s:\n{lines}'
