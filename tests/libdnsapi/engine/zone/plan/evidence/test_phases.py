"""Each way into a phase of a write, and what the phase holds up."""

from dataclasses import replace

import pytest

from libdnsapi.engine.adapter import Guard
from libdnsapi.engine.zone.model.outcomes import is_final
from libdnsapi.engine.zone.model.state import Answer
from libdnsapi.engine.zone.plan.evidence.phases import OPEN, Phase
from libdnsapi.engine.zone.plan.evidence.stored_changes import without_replaced
from tests.libdnsapi.engine.zone.plan.cases import (
    LISTING,
    MARKED,
    NEW,
    OLD,
    THEIRS,
    UNMARKED,
    WEAK,
    Case,
    Sent,
)
from tests.libdnsapi.engine.zone.plan.evidence.tables import LOST, PARTLY, WAYS


@pytest.mark.parametrize(("case", "phase"), WAYS.values(), ids=WAYS)
def test_the_phase_follows_from_the_answer_and_the_read(case: Case, phase: Phase) -> None:
    evidence = case.state.evidence

    assert evidence.last.phase is phase
    assert (evidence.applied is not None) == (phase in (Phase.LISTED, Phase.APPLIED))


@pytest.mark.parametrize("way", [way for way, (_, phase) in WAYS.items() if phase in OPEN])
def test_an_open_write_stays_stored_and_ends_nothing(way: str) -> None:
    case, _ = WAYS[way]

    work = case.planned()

    assert not is_final(work.items[case.item.key])
    assert (work.state, work.waiting) == (case.snapshot.state, None)


@pytest.mark.parametrize(("age", "follows"), [(1.9, False), (2, True)])
def test_the_next_change_follows_a_listed_one_after_two_seconds(age: float, follows: bool) -> None:
    case = Case(OLD, [Sent(None, OLD, over=False, age=age)], traits=LISTING)

    assert (case.planned().waiting is not None) is follows


def test_at_a_weak_provider_only_the_last_write_is_proven() -> None:
    sent = [Sent(None, OLD, age=9), Sent(answer=LOST, over=False)]

    assert Case(OLD, sent, traits=WEAK).state.evidence.applied is None
    assert Case(OLD, sent).state.evidence.applied is not None


@pytest.mark.parametrize(("answer", "left"), [(Answer.WITH_ID, 0), (LOST, 1), (PARTLY, 1)])
def test_only_an_accepted_change_removes_a_listed_one(answer: Answer, left: int) -> None:
    first, second = Case(OLD, [Sent(None, OLD, age=9), Sent(answer=answer)]).snapshot.state.pending_record_set_changes

    assert len(without_replaced([first], [second])) == left


@pytest.mark.parametrize("answer", [Answer.WITH_ID, LOST])
def test_a_finished_write_goes_when_the_status_gets_its_proof(answer: Answer) -> None:
    work = Case(OLD, [Sent(None, OLD, answer, age=900)], UNMARKED).planned()

    assert work.state.pending_record_set_changes == ()
    assert work.items[UNMARKED.key].mark == MARKED.facts.mark


@pytest.mark.parametrize(("age", "stored"), [(599, 1), (600, 0)])
def test_a_lost_write_is_sent_again_and_stays_while_it_may_appear(age: int, stored: int) -> None:
    work = Case(OLD, [Sent(answer=LOST, age=age)]).planned()

    assert [group.after for group in work.waiting.batch] == [(NEW,)]
    assert len(work.state.pending_record_set_changes) == stored


PROPAGATING = replace(LISTING, propagates=True)
READS = {
    "an edit shows": (Case(NEW, [Sent(answer=LOST, age=30)], traits=PROPAGATING), True),
    "a deletion shows": (Case(None, [Sent(OLD, None, LOST, age=30)], traits=PROPAGATING), True),
    "the earlier state shows": (Case(OLD, [Sent(answer=LOST, age=30)], traits=PROPAGATING), False),
    "other content shows": (Case(THEIRS, [Sent(answer=LOST, age=30)], traits=PROPAGATING), False),
    "the call may still arrive": (Case(NEW, [Sent(answer=LOST, over=False)], traits=PROPAGATING), False),
    "another call followed": (Case(NEW, [Sent(answer=LOST, age=40), Sent(over=False)], traits=PROPAGATING), False),
    "it has long propagated": (Case(NEW, [Sent(answer=LOST, age=600)], traits=PROPAGATING), False),
    "nothing propagates": (Case(NEW, [Sent(answer=LOST, age=30)]), False),
    "the list may be wrong": (
        Case(None, [Sent(OLD, None, LOST)], traits=replace(PROPAGATING, guard=Guard.NONE)),
        False,
    ),
}


@pytest.mark.parametrize(("case", "confirms"), READS.values(), ids=READS)
def test_a_read_stands_in_for_a_lost_answer_while_the_change_may_propagate(case: Case, confirms: bool) -> None:
    work = case.planned()

    assert any(each.is_confirmed_by_read for each in work.state.pending_record_set_changes) is confirms
    assert not (confirms and is_final(work.items[case.item.key]))
