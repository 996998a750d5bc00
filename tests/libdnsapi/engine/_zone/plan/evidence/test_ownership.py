"""Each rule of ownership decides one case, and does not decide a similar one."""

from dataclasses import replace

import pytest

from libdnsapi.engine._zone.model.attempts import Attempt
from libdnsapi.engine._zone.model.items import ItemFacts
from libdnsapi.engine._zone.model.restored import Restored
from libdnsapi.engine._zone.model.state import Answer
from libdnsapi.engine._zone.plan.evidence import ownership as rules
from libdnsapi.engine._zone.plan.evidence.ownership import Ownership, ownership
from libdnsapi.engine.adapter import RecordSet
from route53_controller.dialect import ROUTE53
from tests.libdnsapi.engine._zone.plan.builders import NOW
from tests.libdnsapi.engine._zone.plan.cases import (
    MARKED,
    NEW,
    OLD,
    THEIRS,
    UNGUARDED,
    UNMARKED,
    WEAK,
    WITH_ID,
    Case,
    Sent,
    with_ids,
)

CREATION, EDIT, DELETION = (Sent(*sides, answer=Answer.NONE) for sides in ((None, NEW), (OLD, NEW), (OLD, None)))
WROTE_OLD = replace(MARKED, facts=ItemFacts(mark=replace(MARKED.facts.mark, digest=ROUTE53.digest(OLD))))
RESTORED = replace(MARKED, restored=Restored(NOW, confirmed=True, saved=OLD))
BOTH = with_ids(NEW, THEIRS)
DECIDED_BY = {
    rules._zones_own_name_servers: Case(OLD, item=replace(MARKED, zones_own=True)),
    rules._applied_deletion: Case(with_ids(OLD), [Sent(with_ids(OLD), None, age=600)], WITH_ID, UNGUARDED),
    rules._takeover_that_never_arrived: Case(BOTH, [Sent(BOTH, NEW, Answer.NONE)], UNMARKED, UNGUARDED),
    rules._mark: Case(THEIRS),
    rules._written_content: Case(NEW, [CREATION], UNMARKED),
    rules._unapplied_deletion: Case(OLD, [DELETION]),
    rules._altered_content: Case(replace(NEW, ttl=60), [CREATION], UNMARKED, WEAK),
    rules._known_content: Case(OLD, item=RESTORED),
}
KINDS = {
    "nothing is there": (Case(None), Ownership.ABSENT),
    "equal content alone proves nothing": (Case(NEW, item=UNMARKED), Ownership.THEIRS),
    "a lost write proves no other content": (Case(THEIRS, [CREATION], UNMARKED), Ownership.THEIRS),
    "a compared write is like a mark": (Case(THEIRS, [Sent(None)], UNMARKED), Ownership.OURS),
    "a write without a guard is not": (Case(THEIRS, [Sent(None, age=600)], UNMARKED, UNGUARDED), Ownership.THEIRS),
    "nor is that of a namesake": (Case(THEIRS, [Sent(None, OLD)], replace(UNMARKED, generation=1)), Ownership.THEIRS),
    "a deletion ends the mark": (Case(THEIRS, [DELETION]), Ownership.THEIRS),
    "a weak provider invents no values": (Case(THEIRS, [EDIT], UNMARKED, WEAK), Ownership.THEIRS),
    "shared, with the marked content": (Case(OLD, item=WROTE_OLD, is_shared=True), Ownership.OURS),
    "shared, with other content": (Case(THEIRS, item=WROTE_OLD, is_shared=True), Ownership.THEIRS),
    "shared, with altered content": (replace(DECIDED_BY[rules._altered_content], is_shared=True), Ownership.THEIRS),
    "shared, with an old mark and the declared content": (Case(NEW, is_shared=True), Ownership.OURS),
    "shared, with an old mark and other content": (Case(OLD, is_shared=True), Ownership.THEIRS),
    "shared since a lost deletion of drift": (
        Case(THEIRS, [Sent(THEIRS, None, Answer.NONE)], WROTE_OLD, is_shared=True),
        Ownership.THEIRS,
    ),
    "shared, after an edit and a lost deletion": (
        Case(NEW, [Sent(age=9), Sent(NEW, None, Answer.NONE)], WROTE_OLD, is_shared=True),
        Ownership.OURS,
    ),
    "restored, with other content": (Case(THEIRS, item=RESTORED), Ownership.THEIRS),
    "restored without a proof": (Case(OLD, item=replace(RESTORED, facts=ItemFacts())), Ownership.THEIRS),
    "the status has all ids": (Case(with_ids(OLD), item=WITH_ID), Ownership.OURS),
    "the status has some ids": (Case(with_ids(OLD, THEIRS), item=WITH_ID), Ownership.OURS_WITH_THEIRS),
    "our first write joined others": (Case(BOTH, [Sent(None)], UNMARKED, UNGUARDED), Ownership.THEIRS_WITH_OURS),
}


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
