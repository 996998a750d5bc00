"""A pipeline, a setting or another controller keeps a name from its answer, until the test takes the given step."""

from collections.abc import Callable

import pytest

from libdnsapi.api._source_advice import REMARKS, SOURCES
from libdnsapi.api.advice import NOTHING
from tests.kubectl_dns.shared.problems import next_steps
from tests.kubectl_dns.shared.problems.event_stories import MAIN, RULES, SOURCE_FLAGS, STORIES, Story, play
from tests.kubectl_dns.shared.problems.faults import COMMON, HOST, RARE
from tests.kubectl_dns.shared.problems.installation import (
    Installation,
    explain,
    list_problems,
)
from tests.libdnsapi._sources.kinds.service.pods import PODS
from tests.sources_controller import world as kinds


@pytest.mark.slow
@pytest.mark.repetition
@pytest.mark.parametrize("story", STORIES.values(), ids=STORIES)
def test_the_name_answers_after_the_step_for_its_reason(story: Story, install: Callable[..., Installation]) -> None:
    cluster = install(allowedRecordSets=RULES, zoneClassRef={"name": story.zone_class})
    cluster.serve(kinds.ENDPOINT_SLICES, kinds.NODES, PODS)
    cluster.run_sources([SOURCE_FLAGS[story.kind]])
    play(cluster, [MAIN, *story.cause])

    explained = explain(f"{story.kind}/app")
    notes = [event.note for event in cluster.events if event.reason == story.reason]
    assert bool(notes or story.reason in explained.out) is not story.is_quiet
    assert explained.status == (1 if story.is_problem else 0)
    if story.is_problem:
        assert story.step in explained.out
    else:
        assert story.step in " ".join([*notes, SOURCES[story.reason].action])
    listed_steps = [problem["nextStep"] for problem in list_problems()["problems"] if problem["nextStep"]]
    assert not listed_steps or any(step in explained.out for step in listed_steps)

    play(cluster, story.remedy)

    assert cluster.answer(HOST) == [story.answer]
    assert (explain(f"{story.kind}/app").status, list_problems()["problems"]) == (0, [])


TAKEN_ELSEWHERE = {"NoPipeline": next_steps.CASES["no pipeline"]}
WITHOUT_A_STEP = {"EvaluationFailed": "It is a bug of ours, which the user can only report."}


def test_a_test_takes_the_step_of_each_reason_that_can_keep_a_name_from_its_answer() -> None:
    reasons = {reason for reason, advice in SOURCES.items() if advice.action != NOTHING} - REMARKS
    taken = {row.reason for row in (STORIES | COMMON | RARE).values()} | TAKEN_ELSEWHERE.keys()

    assert reasons - taken == WITHOUT_A_STEP.keys()
