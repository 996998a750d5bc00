"""Tables of stored writes and reads, with the phase and the owner that they prove."""

from dataclasses import replace

from libdnsapi.engine.zone.model.items import ItemFacts
from libdnsapi.engine.zone.model.restored import Restored
from libdnsapi.engine.zone.model.state import Answer
from libdnsapi.engine.zone.plan.evidence import ownership as rules
from libdnsapi.engine.zone.plan.evidence.ownership import Ownership
from libdnsapi.engine.zone.plan.evidence.phases import Phase
from route53_controller.dialect import ROUTE53
from tests.libdnsapi.engine.zone.plan.builders import NOW
from tests.libdnsapi.engine.zone.plan.cases import (
    LISTING,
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
LOST, PARTLY = Answer.NONE, Answer.REFUSED_AFTER_A_PART
WAYS = {
    "the intent is stored": (Case(OLD, [Sent(answer=LOST, over=False)]), Phase.UNANSWERED),
    "it shows, but the call may still arrive": (Case(NEW, [Sent(answer=LOST, over=False)]), Phase.UNANSWERED),
    "it is accepted": (Case(NEW, [Sent(over=False)]), Phase.PENDING),
    "a restart forgot that it was over": (Case(NEW, [Sent(over=False, age=900)]), Phase.PENDING),
    "it is refused after a part": (Case(NEW, [Sent(answer=PARTLY, over=False)], traits=LISTING), Phase.PENDING),
    "reads could show it, but do not": (Case(OLD, [Sent(over=False)], traits=LISTING), Phase.PENDING),
    "reads show it while it is pending": (Case(NEW, [Sent(over=False)], traits=LISTING), Phase.LISTED),
    "the call can no longer arrive": (Case(NEW, [Sent(answer=LOST, age=900)]), Phase.UNPROVEN),
    "the name is read after a refusal": (Case(OLD, [Sent(answer=PARTLY)]), Phase.UNPROVEN),
    "the read shows the earlier state": (Case(OLD, [Sent()]), Phase.LAGGING),
    "the read lacks a new record set": (Case(None, [Sent(None)]), Phase.LAGGING),
    "the read has a deleted record set": (Case(OLD, [Sent(OLD, None)]), Phase.LAGGING),
    "the read shows it": (Case(NEW, [Sent()]), Phase.APPLIED),
    "the read shows a later edit": (Case(THEIRS, [Sent()]), Phase.APPLIED),
    "reads cannot lag so long": (Case(OLD, [Sent(age=600)]), Phase.APPLIED),
    "the provider keeps altering it": (Case(OLD, [Sent()], is_repeat=True), Phase.APPLIED),
    "a weak provider may still show it": (Case(OLD, [Sent(age=29)], traits=WEAK), Phase.LAGGING),
    "a weak provider never shows it": (Case(OLD, [Sent(age=30)], traits=WEAK), Phase.IGNORED),
    "a weak provider drops it again": (Case(OLD, [Sent()], traits=WEAK, is_repeat=True), Phase.IGNORED),
    "it shows after all": (Case(NEW, [Sent(age=300)], traits=WEAK), Phase.APPLIED),
    "its item was deleted meanwhile": (
        Case(None, [Sent(None, age=599)], replace(MARKED, leaving=True), WEAK),
        Phase.LAGGING,
    ),
}
