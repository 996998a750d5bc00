"""The small worlds. `.ci/run` plays the first story of each subject, and `make enumerations` all of them."""

import re

import pytest

from tests.simulation.actors.contents import MORE_NAMES
from tests.simulation.enumerations.run import try_each_call
from tests.simulation.enumerations.worlds import AT_ONE_NAME, FAULTS, SUBJECTS, list_stories, list_worlds
from tests.simulation.seeds import play
from tests.simulation.story import Step, Story, step

FAULTS_IN_CI = (step("machine.kill_at", "write", after=True), step("provider.lose_answer"))
WORLD_WITH_WRITE = {
    "activations": 2,
    "disposables": 1,
    "holds": 1,
    "origins": 1,
    "pipelines": 13,
    "returns": 1,
    "takeovers": 6,
}
"""After its set-up, the first world of these subjects writes nothing to the provider, and may read nothing."""


@pytest.mark.parametrize("subject", SUBJECTS)
def test_the_first_small_worlds_keep_the_promises(subject: str) -> None:
    play(subject, [0])


@pytest.mark.parametrize(
    "fault",
    [fault if fault in FAULTS_IN_CI else pytest.param(fault, marks=pytest.mark.repetition) for fault in FAULTS],
    ids=str,
)
@pytest.mark.parametrize(
    "subject", [name if name == "contests" else pytest.param(name, marks=pytest.mark.repetition) for name in SUBJECTS]
)
def test_a_small_world_keeps_the_promises_with_a_fault_at_each_call(subject: str, fault: Step) -> None:
    is_at_provider = {"core", "engine"}.isdisjoint(fault.args)
    found = try_each_call(subject, WORLD_WITH_WRITE.get(subject, 0) if is_at_provider else 0, fault)
    assert found.failure is None, found.failure.report()
    assert found.counts["calls with a fault"] > 0


@pytest.mark.parametrize("subject", AT_ONE_NAME)
def test_worlds_that_are_played_side_by_side_lose_no_step(subject: str) -> None:
    def count_own_steps(stories: list[Story]) -> int:
        return sum(len(re.findall(rf"s\..*({'|'.join(MORE_NAMES)})", str(story))) for story in stories)

    assert count_own_steps(list_stories(subject)) == count_own_steps(list_worlds(subject))


def test_the_calls_of_a_world_with_its_own_fault_come_to_an_end() -> None:
    number = next(number for number, world in enumerate(list_worlds("writes")) if "lose_call" in str(world))
    found = try_each_call("writes", number, FAULTS[-1])
    assert found.failure is None
    assert found.counts["accidents"] == found.counts["stories"] + found.counts["calls with a fault"]
