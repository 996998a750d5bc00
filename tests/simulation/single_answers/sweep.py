"""Plays a story again for each of its requests to the API server, with one wrong answer to that request."""

from collections import Counter
from collections.abc import Iterator
from contextlib import closing
from dataclasses import dataclass
from functools import cache

from tests.simulation.judge.judge import BrokenPromiseError
from tests.simulation.judge.objects import COMPARISON
from tests.simulation.single_answers.answers import LONGEST_DELAY, Case, Interceptor, list_answers
from tests.simulation.single_answers.outcomes import Outcome, list_differences, read_outcome
from tests.simulation.single_answers.stories import CHANGES
from tests.simulation.sources.judge import ZoneLog
from tests.simulation.story import errors_as_findings, limited_cpu
from tests.simulation.world.zone import Write

PROMISE = "One wrong answer changes nothing"
LONGEST_STORY = 400
"""Seconds in which each story ends if nothing goes wrong."""


@dataclass(frozen=True)
class Baseline:
    """A story without a wrong answer."""

    seconds: int
    requests: Counter[str]
    outcome: Outcome
    changes: set[str]


class Run:
    """A story's world after its set-up."""

    def __init__(self, story: str) -> None:
        self._change = CHANGES[story]
        self.simulation = self._change.set_up.begin()
        self.world = self.simulation.world
        for step in self._change.set_up.steps:
            step.play(self.simulation)
        self.changes: set[str] = set()
        """What was added and removed at the provider since the set-up."""
        self._judged = self.world.zone.logs[self.world.network].written
        self.world.zone.logs[self.world.network] = ZoneLog(self._note_write, self.world.judge.read)

    def begin(self, case: Case | None = None) -> Interceptor:
        """Make the story's change."""
        interceptor = self.world.network.intercept = Interceptor(self.world.network, case)
        for step in self._change.steps:
            step.play(self.simulation)
        return interceptor

    def check(self, case: Case, baseline: Baseline) -> bool:
        """Raise BrokenPromiseError unless the story ends in time as its baseline does, and stays so.

        Return False if the request was never sent. After a restart, a race can decide that.
        """
        interceptor = self.begin(case)
        for seconds in (baseline.seconds + LONGEST_DELAY, COMPARISON):
            self.world.wait(seconds)
            if findings := [*self._find_deviations(baseline)]:
                raise BrokenPromiseError(PROMISE, f"at {self.world.judge.now:.0f} s, {'; '.join(findings[:4])}")
        return interceptor.has_struck

    def close(self) -> None:
        self.simulation.time.close()

    def _find_deviations(self, baseline: Baseline) -> Iterator[str]:
        yield from sorted(self.changes - baseline.changes)
        if self.world.network.counts["exits"]:
            yield "a process has ended"
        # A wrong cache harms only the next story.
        for name, process in self.world.processes.items():
            yield from (f"{name} caches an old {found}" for found in process.stale_objects())
            yield from (f"{name} has lost {found}" for found in process.uncached_objects())
        yield from list_differences(baseline.outcome, read_outcome(self.world))

    def _note_write(self, write: Write) -> None:
        before, after = ({str(record) for record in side.values()} for side in (write.before, write.after))
        self.changes.update(f"{record} was removed" for record in before - after)
        self.changes.update(f"{record} was added" for record in after - before)
        old_names, new_names = ({record.key.name for record in side.values()} for side in (write.before, write.after))
        self.changes.update(f"{name} was left without a record" for name in old_names - new_names)
        self._judged(write)


@cache
def play_baseline(story: str) -> Baseline:
    with closing(Run(story)) as run:
        requests, version = run.begin().requests, 0
        baseline = Baseline(0, Counter(), {}, run.changes)
        for second in range(1, LONGEST_STORY):
            run.world.wait(1)
            if version == run.world.api._version:
                continue
            version = run.world.api._version
            if (outcome := read_outcome(run.world)) != baseline.outcome:
                baseline = Baseline(second, requests.copy(), outcome, run.changes)
        run.world.judge.check_end()
    return baseline


def list_cases(story: str) -> list[Case]:
    cases = []
    for request, count in play_baseline(story).requests.items():
        for number in range(1, count + 1):
            cases += [Case(story, request, answer, number) for answer in list_answers(request)]
    return cases


def play_case(case: Case) -> bool:
    """Return True if the wrong answer was given. Raises BrokenPromiseError."""
    baseline = play_baseline(case.story)
    with limited_cpu(), errors_as_findings(), closing(Run(case.story)) as run:
        return run.check(case, baseline)
