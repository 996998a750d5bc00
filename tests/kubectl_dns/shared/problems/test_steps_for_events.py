"""A pipeline, a setting or another controller keeps a name from its answer, until the test takes the given step."""

import json
from collections.abc import Callable
from pathlib import Path

import pytest

from libdnsapi.api.advice.reasons import NOTHING
from libdnsapi.api.advice.sources import REMARKS, SOURCES
from libdnsapi.sources.objects import namespace_limits
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.shared.problems import next_steps
from tests.kubectl_dns.shared.problems.event_stories import MAIN, RULES, SOURCE_FLAGS, STORIES, Story, delete, play
from tests.kubectl_dns.shared.problems.faults import APP, COMMON, HOST, RARE
from tests.kubectl_dns.shared.problems.installation import (
    ADDRESS,
    TEAM,
    Installation,
    explain,
    ingress,
    list_problems,
)
from tests.libdnsapi.sources.kinds.service.pods import PODS
from tests.sources_controller import world as kinds


@pytest.mark.sample(10)
@pytest.mark.slow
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


@pytest.mark.slow
def test_a_name_past_the_limit_of_its_namespace_answers_after_the_step(
    install: Callable[..., Installation], monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    monkeypatch.setattr(namespace_limits, "MOST_UNPUBLISHED_NAMES", 2)
    flood = ingress("flood.example.com", hostname=",".join(f"f{number}.example.com" for number in range(5)))
    file = tmp_path / "app.json"
    file.write_text(json.dumps(APP))
    cluster = install(allowedRecordSets=RULES)
    cluster.run_sources(["ingress"])
    play(cluster, [MAIN, flood])

    planned = called("plan", f"--namespace={TEAM}", f"--filename={file}")
    play(cluster, [APP])
    explained = explain("ingress/app")
    waited = called("wait", "ingress/app", f"--namespace={TEAM}", "--timeout=0s")

    assert f"{HOST} may get no RecordSet" in planned.out
    assert cluster.answer(HOST) == []
    assert (explained.status, waited.status) == (1, 4)
    assert SOURCES["TooManyNames"].action in explained.out
    assert "more than 2 names without a RecordSet" in waited.out
    assert explain("ingress/flood").status == 1

    play(cluster, [delete(flood)])

    assert cluster.answer(HOST) == [ADDRESS]
    assert (explain("ingress/app").status, list_problems()["problems"]) == (0, [])


TAKEN_ELSEWHERE = {
    "NoPipeline": next_steps.CASES["no pipeline"],
    "TooManyNames": test_a_name_past_the_limit_of_its_namespace_answers_after_the_step,
}
WITHOUT_A_STEP = {"EvaluationFailed": "It is a bug of ours, which the user can only report."}


def test_a_test_takes_the_step_of_each_reason_that_can_keep_a_name_from_its_answer() -> None:
    reasons = {reason for reason, advice in SOURCES.items() if advice.action != NOTHING} - REMARKS
    taken = {row.reason for row in (STORIES | COMMON | RARE).values()} | TAKEN_ELSEWHERE.keys()

    assert reasons - taken == WITHOUT_A_STEP.keys()
