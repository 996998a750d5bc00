"""One word for the state of an object."""

from typing import Any

import pytest

from libdnsapi.api.reasons import RECORD_SET_REASONS, ZONE_REASONS, ReasonTable
from libdnsapi.api.status.states import CONDITIONS, State, state_of_condition, summarise


def claim(
    *conditions: tuple[str, str, str], generation: int = 2, observed: int = 2, leaving: bool = False
) -> dict[str, Any]:
    listed = [
        {"type": type_, "status": status, "reason": reason, "message": "why", "observedGeneration": observed}
        for type_, status, reason in conditions
    ]
    metadata = {"generation": generation, **({"deletionTimestamp": "2026-01-01T00:00:00Z"} if leaving else {})}
    return {"metadata": metadata, "status": {"conditions": listed}}


ACCEPTED = ("Accepted", "True", "Accepted")
PROGRAMMED = ("Programmed", "True", "Programmed")


@pytest.mark.parametrize(
    ("obj", "state"),
    [
        ({"metadata": {"generation": 1}}, State.PENDING),
        (claim(ACCEPTED), State.PENDING),
        (claim(ACCEPTED, PROGRAMMED), State.LIVE),
        (claim(ACCEPTED, PROGRAMMED, generation=3), State.PENDING),
        (claim(ACCEPTED, PROGRAMMED, leaving=True), State.LEAVING),
        (claim(ACCEPTED, ("Programmed", "False", "ProviderChangePending")), State.PENDING),
        (claim(ACCEPTED, ("Programmed", "Unknown", "Reconciling")), State.PENDING),
        (claim(ACCEPTED, ("Programmed", "False", "ProviderChangeDeferred")), State.HELD),
        (claim(ACCEPTED, ("Programmed", "False", "ProviderChangeDeferred"), leaving=True), State.HELD),
        (claim(ACCEPTED, ("Programmed", "False", "ProviderConflict")), State.CONFLICT),
        (claim(ACCEPTED, ("Programmed", "False", "ProviderInvalidRequest")), State.FAILED),
        (claim(("Accepted", "False", "RecordSetConflict"), PROGRAMMED), State.CONFLICT),
        (claim(("Accepted", "False", "NotAllowedByZone"), PROGRAMMED), State.REFUSED),
    ],
)
def test_the_first_condition_that_is_not_true_decides(obj: dict[str, Any], state: State) -> None:
    assert summarise(obj).state is state


def test_a_summary_carries_reason_and_message_of_the_condition_that_decides() -> None:
    summary = summarise(claim(("Accepted", "False", "NotAllowedByZone")))
    assert (summary.reason, summary.message) == ("NotAllowedByZone", "why")


@pytest.mark.parametrize("table", [ZONE_REASONS, RECORD_SET_REASONS])
def test_a_condition_that_is_true_is_live_and_one_that_is_false_never(table: ReasonTable) -> None:
    for type_, statuses in table.items():
        for status, reasons in statuses.items():
            states = {state_of_condition(type_, status, reason) for reason in reasons}
            assert (State.LIVE in states) == (status == "True"), (type_, status, states)


def test_every_kind_has_conditions_to_look_at() -> None:
    assert all(CONDITIONS.values())
