"""Each cell of the decision table."""

from dataclasses import replace
from datetime import timedelta
from unittest.mock import ANY

import pytest

from libdnsapi.api._waits import WaitCause
from libdnsapi.api.reasons import Reason
from libdnsapi.engine._zone.model.decisions import Complete, Decision, Delete, HandOver, Keep, Put, Refuse, Wait
from libdnsapi.engine._zone.plan.names.decision import Successor, decide_leaving, decide_staying
from libdnsapi.engine._zone.plan.names.draft import NameDraft
from tests.libdnsapi.engine._zone.plan.builders import NOW, item
from tests.libdnsapi.engine._zone.plan.cases import (
    MARKED,
    NEW,
    OLD,
    THEIRS,
    UNGUARDED,
    UNMARKED,
    WITH_ID,
    Case,
    Sent,
    with_ids,
)

ADOPTS = replace(UNMARKED, adopts=True)
ADDED = Case(with_ids(OLD, THEIRS), item=WITH_ID)
JOINED = Case(with_ids(NEW, THEIRS), [Sent(None)], UNMARKED, UNGUARDED)
WANTS_ADDED = item("www", "A", *ADDED.seen.values, facts=WITH_ID.facts)
CONFLICT = Refuse(Reason.PROVIDER_CONFLICT, ANY)
STAYS = {
    "absent": (Case(None, item=UNMARKED), Put(NEW)),
    "absent, and must be adopted": (Case(None, item=ADOPTS), Refuse(Reason.EXTERNAL_RESOURCE_NOT_FOUND, ANY)),
    "absent after its adoption": (Case(None, item=replace(MARKED, adopts=True)), Put(NEW)),
    "ours and equal": (Case(NEW), Keep(NEW)),
    "ours and different": (Case(OLD), Put(NEW)),
    "ours, and our write was undone": (Case(OLD, [Sent(age=600)]), Put(NEW, again=True)),
    "ours, and it was undone again": (Case(OLD, is_repeat=True), replace(CONFLICT, until=NOW + timedelta(minutes=1))),
    "ours with theirs, equal": (replace(ADDED, item=WANTS_ADDED), Keep(ADDED.seen)),
    "ours with theirs, different": (ADDED, CONFLICT),
    "theirs with ours": (JOINED, Delete(JOINED.seen, with_ids(NEW))),
    "theirs": (Case(NEW, item=UNMARKED), replace(CONFLICT, drops_mark=True, adoptable=ANY)),
    "theirs, adopted": (Case(NEW, item=ADOPTS), Keep(NEW)),
    "theirs, overwritten": (
        Case(THEIRS, item=replace(ADOPTS, overwrites=True)),
        Put(NEW, overwrites="A (TTL 300, 198.51.100.9)"),
    ),
}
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
