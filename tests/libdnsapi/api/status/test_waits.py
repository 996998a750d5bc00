"""How `waitsFor` decides the state, and how a status without it is read."""

import pytest

from libdnsapi.api.status.released_waits import released_cause
from libdnsapi.api.status.states import State, summarise
from libdnsapi.api.status.waits import WAITS, WaitCause

DEFERRED = "ProviderChangeDeferred"


def test_every_cause_has_a_row() -> None:
    assert set(WAITS) == set(WaitCause)


@pytest.mark.parametrize(
    ("needs_person", "generation", "expected"),
    [(True, 1, (State.HELD, "New")), (False, 1, (State.PENDING, "New")), (True, 2, (State.PENDING, ""))],
)
def test_a_cause_of_a_later_release_counts_while_its_condition_is_current(
    *, needs_person: bool, generation: int, expected: tuple[State, str]
) -> None:
    said = {"type": "Programmed", "status": "False", "reason": DEFERRED, "message": "Queued: ", "observedGeneration": 1}
    status = {"conditions": [said], "waitsFor": {"cause": "New", "needsPerson": needs_person}}
    found = summarise({"metadata": {"generation": generation}, "status": status}, ["Programmed"])

    assert (found.state, found.waits_for) == expected


@pytest.mark.parametrize(
    ("message", "cause"),
    [
        ("The deletion is held, for unusually many are wanted in this Zone: its owner finds", "Confirmation"),
        ("Deletion held: this Zone has unusually many deletions.", "Confirmation"),
        ("The zone is paused: a change is due and is not sent.", "Resume"),
        ("The record stays until RecordSet a/paused-cname can replace it", None),
    ],
)
def test_the_messages_of_released_controllers_are_recognised(message: str, cause: str | None) -> None:
    assert released_cause(DEFERRED, message) == cause


def test_the_way_to_give_up_a_record_covers_several_successors() -> None:
    assert "delete all RecordSets" in WAITS[WaitCause.SUCCESSOR].message
