"""Each rule of ownership decides one case, and does not decide a similar one."""

from dataclasses import replace

import pytest

from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zone.model.attempts import Attempt
from libdnsapi.engine.zone.plan.evidence import ownership as rules
from libdnsapi.engine.zone.plan.evidence.ownership import Ownership, ownership
from route53_controller.dialect import ROUTE53
from tests.libdnsapi.engine.zone.plan.cases import (
    OLD,
    THEIRS,
    UNMARKED,
    Case,
    Sent,
)
from tests.libdnsapi.engine.zone.plan.evidence.tables import (
    DECIDED_BY,
    KINDS,
)


@pytest.mark.parametrize("rule", list(dict.fromkeys((*rules.DENIALS, *rules.PROOFS, *rules.PROOFS_AFTER_RESTORE))))
def test_each_rule_alone_decides_a_case(rule: object, monkeypatch: pytest.MonkeyPatch) -> None:
    state, denies = DECIDED_BY[rule].state, rule in rules.DENIALS
    assert (ownership(state).ours is None) is denies

    for table in ("DENIALS", "PROOFS", "PROOFS_AFTER_RESTORE"):
        monkeypatch.setattr(rules, table, [each for each in getattr(rules, table) if each is not rule])

    assert (ownership(state).ours is None) is not denies


@pytest.mark.parametrize(("case", "kind"), KINDS.values(), ids=KINDS)
def test_the_kind_of_ownership_follows_from_the_proofs(case: Case, kind: Ownership) -> None:
    assert ownership(case.state).kind is kind


def test_what_a_predecessor_owns_is_ours() -> None:
    assert ownership(Case(OLD, item=UNMARKED).state, [Case(OLD).state]).kind is Ownership.OURS
    assert ownership(Case(OLD, item=UNMARKED).state, [Case(OLD, item=UNMARKED).state]).kind is Ownership.THEIRS


@pytest.mark.parametrize("seen", [OLD, THEIRS, None], ids=["ours", "drift", "nothing"])
def test_a_mark_names_what_we_wrote_and_never_drift(seen: RecordSet | None) -> None:
    work = Case(seen, [Sent(None, OLD, age=900)], UNMARKED).planned()

    assert work.items[UNMARKED.key].mark.digest == ROUTE53.digest(OLD)


def test_an_old_mark_covers_the_content_before_an_edit_that_this_process_saw() -> None:
    state = replace(Case(OLD, is_shared=True).state, attempt=Attempt(edited_from=ROUTE53.digest(OLD)))

    assert ownership(state).kind is Ownership.OURS
