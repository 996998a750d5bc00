"""The Headlamp plugin's table says what the library says. e2e/headlamp/test_states.py runs the code that reads it."""

import json

import pytest

from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.states import CONDITIONS, State, state_of_condition, summarise
from tools.headlamp_states import TABLE

COMMITTED = json.loads(TABLE.read_text())


@pytest.mark.parametrize("kind", ["RecordSet", "Zone"])
def test_the_table_has_the_conditions_of_the_kind_in_their_order(kind: str) -> None:
    assert [row["type"] for row in COMMITTED["conditions"]] == list(CONDITIONS[kind])


def test_every_reason_and_an_unknown_one_have_the_librarys_state() -> None:
    for row in COMMITTED["conditions"]:
        for reason in (*Reason, "OfALaterRelease"):
            assert row["byReason"].get(reason, row["whenFalse"]) == state_of_condition(row["type"], "False", reason)


def test_a_wait_of_an_old_release_needs_a_person_only_if_the_library_calls_it_held() -> None:
    deferred = [row for row in COMMITTED["releasedWaits"] if row["reason"] == Reason.PROVIDER_CHANGE_DEFERRED]

    assert {row["needsPerson"] for row in deferred} == {True, False}
    for row in deferred:
        condition = {"type": "Programmed", "status": "False", "reason": row["reason"], "message": row["beginning"]}
        state = summarise({"status": {"conditions": [condition]}}, ["Programmed"]).state
        assert (state is State.HELD) == row["needsPerson"]
