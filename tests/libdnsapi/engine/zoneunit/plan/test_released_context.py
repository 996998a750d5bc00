"""The released context, with its maps, leads to the same decisions as the engine's own."""

from dataclasses import replace
from datetime import timedelta

import pytest

from libdnsapi.api.reasons import Reason
from libdnsapi.engine._zone.model.attempts import Rejection
from libdnsapi.engine._zone.model.work import ZoneWork
from libdnsapi.engine._zone.plan.evidence.ownership import owns
from libdnsapi.engine._zone.plan.names.records import decide_records
from libdnsapi.engine.zoneunit.plan import names, outcomes, records, refusals
from libdnsapi.engine.zoneunit.plan.stored_changes import StoredChanges, read_changes
from libdnsapi.engine.zoneunit.plan.zone_records import name_context
from route53_controller.dialect import ROUTE53
from tests.libdnsapi.engine._zone.plan.builders import NOW, ZONE_ID, item
from tests.libdnsapi.engine._zone.plan.cases import (
    MARKED,
    OLD,
    Case,
    Sent,
)
from tests.libdnsapi.engine._zone.plan.evidence.tables import DECIDED_BY, KINDS, WAYS
from tests.libdnsapi.engine._zone.plan.names.decisions import STAYS


def released(case: Case) -> names.NameContext:
    work = ZoneWork(case.snapshot.state, {}, [], [])
    context = name_context(case.snapshot, case.observation, work, [case.item], serving=True, leaving=frozenset())
    return replace(context, is_shared=case.is_shared)


@pytest.mark.parametrize("case", [*DECIDED_BY.values(), *(case for case, _ in (WAYS | KINDS | STAYS).values())])
def test_both_contexts_decide_alike(case: Case) -> None:
    items, context = {case.item.name: [case.item]}, released(case)

    assert records.decide_records(items, context) == decide_records(items, case.context)
    assert names.owns(case.item, case.seen, context) is owns(case.state)


def test_changes_noted_by_hand_give_the_same_maps() -> None:
    case, noted = Case(None, [Sent(OLD, None, age=9), Sent(None, over=False)]), StoredChanges()
    deletion, creation = case.snapshot.state.pending_record_set_changes

    noted.note(MARKED, deletion, "", over=True, fingerprints=deletion.fingerprints_of(MARKED.hash))
    assert noted.left == {MARKED.key: ""}
    noted.note(MARKED, creation, MARKED.digest, over=False)

    assert (noted.left, noted.in_flight) == ({}, {MARKED.key: (creation, MARKED.digest)})
    assert noted == read_changes(case.snapshot, case.observation, [MARKED])


def test_a_result_without_a_mark_drops_the_mark() -> None:
    draft = names.NameDraft(MARKED.name, ())

    draft.say(MARKED, outcomes.pending(MARKED))

    assert draft.outcomes[MARKED.key].mark is None


def test_the_question_about_a_repeat_also_writes_the_status() -> None:
    draft = names.NameDraft(MARKED.name, (OLD,))

    assert refusals.is_repeated(MARKED, OLD, draft, released(Case(OLD, is_repeat=True)))
    assert draft.outcomes[MARKED.key].programmed.reason == Reason.PROVIDER_CONFLICT


def test_a_context_made_by_hand_passes_on_rejections_and_restored_items() -> None:
    wanted, empty = item("www"), names.NameContext(NOW, ROUTE53, ZONE_ID, {})
    rejection = Rejection(wanted.digest, Reason.PROVIDER_CONFLICT, "no", NOW + timedelta(minutes=1))
    there = {wanted.name: (wanted.desired,)}

    def decided(**fields: object) -> records.RecordPlan:
        return records.decide_records({wanted.name: [wanted]}, replace(empty, **fields))

    assert decided().groups
    assert not decided(rejections={wanted.key: rejection}).groups
    assert not decided(records=there).outcomes[wanted.key].mark
    assert decided(records=there, covered=frozenset({outcomes.short_hash(wanted.key)})).outcomes[wanted.key].mark
