"""Each cell of the decision table."""

from dataclasses import replace

import pytest

from libdnsapi.api.status.waits import WaitCause
from libdnsapi.engine.zone.model.decisions import Complete, Decision, Delete, HandOver, Wait
from libdnsapi.engine.zone.plan.names.decision import Successor, decide_leaving, decide_staying
from libdnsapi.engine.zone.plan.names.draft import NameDraft
from tests.libdnsapi.engine.zone.plan.cases import (
    MARKED,
    NEW,
    OLD,
    UNGUARDED,
    UNMARKED,
    Case,
    Sent,
    with_ids,
)
from tests.libdnsapi.engine.zone.plan.names.decisions import ADDED, JOINED, STAYS

LEAVES = {
    "absent": (Case(None), Successor.NONE, Complete()),
    "absent in one unguarded read": (Case(None, traits=UNGUARDED), Successor.NONE, Wait(WaitCause.SECOND_READ)),
    "absent in two": (Case(None, traits=UNGUARDED, read_twice=True), Successor.NONE, Complete()),
    "absent after our deletion": (Case(None, [Sent(OLD, None)], traits=UNGUARDED), Successor.NONE, Complete()),
    "ours": (Case(OLD), Successor.NONE, Delete(OLD, OLD)),
    "ours, and the heir replaces it": (Case(OLD), Successor.REPLACES, HandOver(OLD)),
    "ours, and the heir keeps it": (Case(OLD), Successor.KEEPS, Wait(WaitCause.DELETION)),
    "ours, and the heir has its mark": (Case(OLD), Successor.OWNS, Complete()),
    "ours with theirs": (ADDED, Successor.NONE, Delete(ADDED.seen, with_ids(OLD))),
    "theirs with ours": (JOINED, Successor.NONE, Delete(JOINED.seen, with_ids(NEW))),
    "theirs": (Case(NEW, item=UNMARKED), Successor.NONE, Complete()),
}


@pytest.mark.parametrize(("case", "decision"), STAYS.values(), ids=STAYS)
def test_an_item_stays(case: Case, decision: Decision) -> None:
    assert decide_staying(case.state, (), case.context) == decision


@pytest.mark.parametrize(("case", "successor", "decision"), LEAVES.values(), ids=LEAVES)
def test_an_item_leaves(case: Case, successor: Successor, decision: Decision) -> None:
    case = replace(case, item=replace(case.item, leaving=True))

    assert decide_leaving(case.state, successor, case.context) == decision


@pytest.mark.parametrize("cause", WaitCause)
def test_a_wait_keeps_the_mark_and_sends_nothing(cause: WaitCause) -> None:
    state, draft = Case(OLD).state, NameDraft(MARKED.name, (OLD,))

    draft.take(state, Wait(cause))

    assert draft.outcomes[state.key].mark == MARKED.facts.mark
    assert draft.group(state.dialect) is None
