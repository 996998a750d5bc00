"""Hypothesis chooses the steps. A broken promise ends the search with a short story that can be pasted as a test."""

from collections import Counter
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace

from hypothesis import HealthCheck, Phase, seed, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, rule, run_state_machine_as_test

from tests.simulation import steps
from tests.simulation.judge.judge import BrokenPromiseError
from tests.simulation.steps import ALL_CLAIMS, Subject, one
from tests.simulation.story import Step, Story

STEPS = 30
SUBJECT = one(*[None] * 12, *range(8))
"""Mostly the story stays with its RecordSet, so that things collide. A number chooses another one."""


@dataclass
class Search:
    """What the stories of one search had in them, and the first that broke a promise."""

    counts: Counter[str] = field(default_factory=Counter)
    failure: tuple[Story, BrokenPromiseError] | None = None

    def report(self) -> str:
        story, error = self.failure
        story = story.shortest(error.promise)
        return f"{story.play() or error}\n\n{story}"


class FoundError(BaseException):
    """Ends the search at once, so that Hypothesis does not play the story again."""


class Stories(RuleBasedStateMachine):
    """One story."""

    def __init__(self, provider: str, search: Search) -> None:
        super().__init__()
        self._provider, self._search = provider, search
        self._subject = "team-a/www-a"
        self._simulation = None

    @initialize(deletes_zones=st.booleans(), first=steps.FIRST_CLAIMS, wait=one(60, 60, 60, 0))
    def begin(self, *, deletes_zones: bool, first: Sequence[Step], wait: float) -> None:
        self._story = Story(self._provider, deletes_zones)
        self._simulation = self._story.begin()
        self._play(0, *first, Step("time.wait", (wait,)))

    @rule(subject=SUBJECT, step=one(steps.CREATION, steps.EDIT), pause=steps.PAUSE)
    def tenants_write(self, subject: int | None, step: Step, pause: Step) -> None:
        self._play(subject, step, pause)

    @rule(subject=SUBJECT, step=one(steps.DELETION, steps.REPLACEMENT), pause=steps.PAUSE)
    def tenants_delete(self, subject: int | None, step: Step, pause: Step) -> None:
        self._play(subject, step, pause)

    @rule(
        subject=SUBJECT,
        faults=st.lists(one(steps.PROVIDER, steps.MACHINE, steps.STRANGER), min_size=1, max_size=3),
        step=one(steps.CREATION, steps.EDIT, steps.DELETION, steps.REPLACEMENT),
        pause=steps.PAUSE,
    )
    def tenants_have_bad_luck(self, subject: int | None, faults: Sequence[Step], step: Step, pause: Step) -> None:
        self._play(subject, *faults, step, pause)

    @rule(step=steps.OWNER, pause=steps.PAUSE)
    def owner(self, step: Step, pause: Step) -> None:
        self._play(None, step, pause)

    @rule(subject=SUBJECT, step=steps.STRANGER, pause=steps.PAUSE)
    def stranger(self, subject: int | None, step: Step, pause: Step) -> None:
        self._play(subject, step, pause)

    @rule(step=one(steps.PROVIDER, steps.MACHINE))
    def fault(self, step: Step) -> None:
        self._play(None, step)

    @rule(step=steps.JUMP)
    def time(self, step: Step) -> None:
        self._play(None, step)

    def teardown(self) -> None:
        if self._simulation is None:
            return
        try:
            if self._search.failure is None:
                self._simulation.end()
        except BrokenPromiseError as error:
            self._fail(error)
        finally:
            self._search.counts.update(self._simulation.world.network.counts, stories=1)
            self._simulation.world.close()

    def _play(self, subject: int | None, *drawn: Step) -> None:
        if subject is not None and (claims := self._simulation.claims):
            self._subject = claims[subject % len(claims)]
        for step in map(self._filled_in, drawn):
            self._story.steps.append(step)
            known = self._simulation.claims
            try:
                step.play(self._simulation)
            except BrokenPromiseError as error:
                self._fail(error)
            self._subject = next((claim for claim in self._simulation.claims if claim not in known), self._subject)

    def _filled_in(self, step: Step) -> Step:
        if any(each is ALL_CLAIMS for each in step.args):
            return replace(step, args=tuple(self._simulation.claims))
        namespace, _, object_name = self._subject.partition("/")
        name, type_, *_ = object_name.split("-")
        parts = {"claim": self._subject, "namespace": namespace, "name": name, "type": type_.upper()}
        return replace(step, args=tuple(parts[each] if isinstance(each, Subject) else each for each in step.args))

    def _fail(self, error: BrokenPromiseError) -> None:
        self._search.failure = self._story, error
        raise FoundError


def search(provider: str, seed_: int, stories: int) -> Search:
    """Play stories until one breaks a promise. The same seed gives the same stories."""
    found = Search()
    profile = settings(
        max_examples=stories,
        stateful_step_count=STEPS,
        phases=[Phase.generate],
        derandomize=False,
        database=None,
        deadline=None,
        suppress_health_check=list(HealthCheck),
    )
    with suppress(FoundError):
        run_state_machine_as_test(seed(seed_)(lambda: Stories(provider, found)), settings=profile)
    return found
