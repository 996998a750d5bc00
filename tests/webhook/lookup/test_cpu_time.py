"""Which CPU time counts against the limit for rules."""

import gc

import pytest

from webhook.lookup.cpu_time import CPU_TIME
from webhook.lookup.gather import RULES_LIMIT, cpu_deadline


class _SlowGarbage:
    """A cycle whose collection takes more than the limit."""

    def __init__(self, spent: list[float]) -> None:
        self._spent, self._cycle = spent, self

    def __del__(self) -> None:
        self._spent.append(2 * RULES_LIMIT)


def test_rules_use_up_the_limit_and_a_garbage_collection_does_not(monkeypatch: pytest.MonkeyPatch) -> None:
    spent: list[float] = []
    monkeypatch.setattr(CPU_TIME, "_total", lambda: sum(spent))
    is_over = cpu_deadline()
    assert not is_over()
    _SlowGarbage(spent)
    gc.collect()
    assert spent
    assert not is_over()
    spent.append(2 * RULES_LIMIT)
    assert is_over()


def test_the_work_before_the_first_rule_does_not_count() -> None:
    spent: list[float] = []
    is_over = cpu_deadline(lambda: sum(spent))
    spent.append(2 * RULES_LIMIT)
    assert not is_over()
    spent.append(2 * RULES_LIMIT)
    assert is_over()
