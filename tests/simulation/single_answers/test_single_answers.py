"""The short part of the sweep. `make enumerations SUBJECT=single-answers` plays all of it."""

import pytest

from tests.simulation.judge.judge import BrokenPromiseError
from tests.simulation.single_answers.answers import Case
from tests.simulation.single_answers.stories import CHANGES
from tests.simulation.single_answers.sweep import play_baseline, play_case


@pytest.mark.parametrize(
    ("story", "answer"),
    [
        ("deletion", "404"),
        pytest.param("create", "403", marks=pytest.mark.repetition),
        pytest.param("edit", "lost", marks=pytest.mark.repetition),
        *(pytest.param(story, "404", marks=pytest.mark.repetition) for story in CHANGES if story != "deletion"),
    ],
)
def test_a_wrong_answer_to_each_kind_of_request_changes_nothing(story: str, answer: str) -> None:
    requests = play_baseline(story).requests
    assert requests
    for request in requests:
        case = Case(story, request, answer)
        try:
            has_struck = play_case(case)
        except BrokenPromiseError as error:
            pytest.fail(f"{case}: {error}")
        assert has_struck, case
