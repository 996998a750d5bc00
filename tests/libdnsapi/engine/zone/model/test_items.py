"""Which differences between two conditions are a reason to write a status."""

from dataclasses import replace

import pytest

from libdnsapi.api.status.waits import WaitCause
from libdnsapi.engine.zone.model.items import ConditionValue

WAITING = ConditionValue("False", "ProviderChangeDeferred", "It waits.", 1)
DONE = ConditionValue("True", "Programmed", "It is done.", 1)


def test_a_cause_alone_makes_no_difference() -> None:
    queued = WAITING.because(WaitCause.QUEUE)

    assert queued.cause is WaitCause.QUEUE
    assert queued == WAITING
    assert queued.says(WAITING)


@pytest.mark.parametrize(
    ("stored", "new", "is_equivalent"),
    [
        (DONE, replace(DONE, message="Other words."), True),
        (WAITING, replace(WAITING, message="Other words."), False),
        (DONE, replace(DONE, generation=2), False),
        (DONE, replace(DONE, reason="Adopted"), False),
        (DONE, replace(DONE, status="False"), False),
        (DONE, None, False),
    ],
)
def test_only_a_true_condition_may_keep_its_old_message(
    stored: ConditionValue, new: ConditionValue | None, *, is_equivalent: bool
) -> None:
    assert stored.says(new) is is_equivalent
