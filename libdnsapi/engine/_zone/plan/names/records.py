"""Decides about each record set, one name at a time. Only our own record sets are ever deleted or changed."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime

from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.engine._zone.model import outcomes
from libdnsapi.engine._zone.model.changes import ChangeGroup
from libdnsapi.engine._zone.model.descriptions import shown
from libdnsapi.engine._zone.model.items import Item
from libdnsapi.engine._zone.model.outcomes import RecordOutcome, outcome, unprogrammed
from libdnsapi.engine._zone.model.record_sets import in_place_of, others
from libdnsapi.engine._zone.model.snapshot import earliest
from libdnsapi.engine._zone.plan.evidence.context import NameContext, is_as_desired, own_mark, programmed_outcome
from libdnsapi.engine._zone.plan.evidence.ownership import is_marked, own_part, owns
from libdnsapi.engine._zone.plan.names import restores
from libdnsapi.engine._zone.plan.names.adoptions import decide_foreign
from libdnsapi.engine._zone.plan.names.delegations import wait_for_delegation
from libdnsapi.engine._zone.plan.names.draft import NameDraft
from libdnsapi.engine._zone.plan.names.groups import refuse_blocked, refuse_joining
from libdnsapi.engine._zone.plan.names.pending import busy, decide_busy, hold_completion
from libdnsapi.engine._zone.plan.names.refusals import (
    comes_again,
    is_rejected,
    is_repeated,
    leaves,
    refuse_content,
    refuse_oversized,
    routed_message,
)
from libdnsapi.engine._zone.plan.names.settled import is_settled
from libdnsapi.engine._zone.plan.names.successors import wait_for_successors
from libdnsapi.engine.adapter import Guard, RecordSet


@dataclass(slots=True)
class RecordPlan:
    """The decisions about all names: new results, and groups of changes to send."""

    outcomes: dict[ObjectKey, RecordOutcome] = field(default_factory=dict)
    groups: list[ChangeGroup] = field(default_factory=list)
    later: list[ChangeGroup] = field(default_factory=list)
    """Changes that follow another group of the same name, because both are too large for one batch."""
    withdrawn: set[ObjectKey] = field(default_factory=set)
    """Items whose records are being removed from somebody else's record sets."""
    open_names: set[str] = field(default_factory=set)
    """Names that are not settled."""
    retry_at: datetime | None = None
    unsure: set[str] = field(default_factory=set)
    """Names whose decision waits for a second read."""


def decide_records(items: Mapping[str, Sequence[Item]], context: NameContext) -> RecordPlan:
    """Decide about these items. `items` contains all items of each owner name."""
    plan = RecordPlan()
    for name, at_name in items.items():
        seen = context.records.get(name, ())
        if is_settled(at_name, seen, context):
            continue
        draft = decide_name(at_name, NameDraft(name, seen), context)
        if not _waits_for_its_change(at_name, draft, context):
            plan.open_names.add(name)
        plan.outcomes.update(draft.outcomes)
        plan.later.extend(draft.later)
        plan.withdrawn.update(draft.kept)
        if draft.unsure:
            plan.unsure.add(name)
        group = draft.group(context.dialect)
        if group is not None:
            plan.groups.append(group)
        plan.retry_at = earliest(draft.retry_at, plan.retry_at)
    return plan


def _waits_for_its_change(items: Sequence[Item], draft: NameDraft, context: NameContext) -> bool:
    """Return True if nothing is left to do at a name until its pending changes are complete."""
    if draft.affected or draft.retry_at is not None or context.denied is not None or draft.name in context.doubtful:
        return False
    return all(item.key in context.in_flight for item in items) and all(
        outcomes.says_nothing_new(item, draft.outcomes[item.key]) for item in items if item.key in draft.outcomes
    )


def decide_name(items: Sequence[Item], draft: NameDraft, context: NameContext) -> NameDraft:
    """Decide about the items of one name."""
    waiting = busy(items, draft.seen, context)
    decide_busy(waiting, draft, context)
    if len(waiting) < len(items):
        free = [item for item in items if item not in waiting]
        _decide_free(free, draft, context)
        wait_for_delegation(free, waiting, draft, context)
        refuse_oversized(free, draft, context.dialect)
        wait_for_delegation(free, waiting, draft, context)  # a new NS may have been too large
        hold_completion(free, draft, context)
    return draft


def _decide_free(items: Sequence[Item], draft: NameDraft, context: NameContext) -> None:
    live = [item for item in items if not leaves(item, context)]
    leaving = [item for item in items if leaves(item, context)]
    for item in live:
        if _has_twin(item, live):
            _decide_twin(item, live, draft, context)
        elif item.allowed and context.serving:
            _decide_live(item, leaving, draft, context)
        else:
            _decide_withheld(item, draft, context)
    for item in leaving:
        if context.partial:
            draft.say(item, outcomes.unsent_deletion(item), item.facts.mark)
        else:
            _decide_leaving(item, live, draft, context)
    refuse_joining(items, draft, context)
    refuse_blocked(live, draft, context.dialect)
    wait_for_successors(leaving, live, draft, context)


def _decide_live(item: Item, leaving: Sequence[Item], draft: NameDraft, context: NameContext) -> None:
    if item.desired is None or item.invalid_adoption:
        refuse_content(item, draft, context.dialect)
        return
    observed = draft.observed(item)
    was_applied = context.dialect.traits.bulk and observed is not None and is_as_desired(item, observed, context)
    if not was_applied and is_rejected(item, draft, context):
        return
    if obstacle := _in_the_way(item, leaving, draft, context):
        draft.say(item, unprogrammed(item, Reason.PROVIDER_CONFLICT, obstacle), item.facts.mark)
    elif observed is None:
        _decide_missing(item, item.desired, draft, context)
    elif owners := [each for each in (item, *_predecessors(item, leaving)) if owns(each, observed, context)]:
        parts = [part for each in (item, *owners) if (part := own_part(each, observed, context))]
        _decide_owned(item, item.desired, observed, others(observed, parts), draft, context)
    elif own := own_part(item, observed, context):
        _delete(item, observed, own, draft)
    elif item.restored and item.facts.mark == own_mark(item, context) and not restores.may_overwrite(item):
        draft.say(item, restores.conflict(item, observed, context.dialect), item.facts.mark)
    else:
        decide_foreign(item, item.desired, observed, draft, context)


def _in_the_way(item: Item, leaving: Sequence[Item], draft: NameDraft, context: NameContext) -> str:
    """Return a message if a record set that the item cannot own occupies its name and type, otherwise ""."""
    for other in in_place_of(item, draft.seen):
        if other.foreign:
            return routed_message(other)
        owners = (each for each in leaving if each.set_key == other.key.set_key)
        if other.key.set_key != item.set_key and not any(owns(each, other, context) for each in owners):
            return (
                f"{context.dialect.words.subject} has {shown(other, context.dialect)} at this name. Record sets of "
                "one type cannot exist with and without a set identifier. Delete that one, or adopt it as it is."
            )
    return ""


def _decide_missing(item: Item, desired: RecordSet, draft: NameDraft, context: NameContext) -> None:
    """Create a missing record set.

    An adoption needs an existing record set, unless it has whenMissing: Create or succeeded before.
    """
    adopted_before = is_marked(item, context) or item.facts.mark is not None
    if item.adopts and not item.creates_missing and not adopted_before:
        message = f"{context.dialect.words.subject} has no record set of this name and type to adopt."
        draft.say(item, unprogrammed(item, Reason.EXTERNAL_RESOURCE_NOT_FOUND, message))
    elif not is_repeated(item, None, draft, context):
        draft.create(item, desired, again=comes_again(item, context))


def _decide_owned(
    item: Item, desired: RecordSet, observed: RecordSet, added: RecordSet | None, draft: NameDraft, context: NameContext
) -> None:
    """Keep a correct record set. Replace a wrong one: delete exactly what was read, and create the desired one.

    `added` are records that somebody else has added. With them, nothing is changed.
    """
    if is_as_desired(item, observed, context):
        draft.outcomes[item.key] = programmed_outcome(item, observed, context)
    elif added is not None:
        message = (
            f"{context.dialect.words.provider} has {shown(added, context.dialect)} in this record set, and no "
            "RecordSet owns that value. Remove it there, or add it to this RecordSet, which then owns it. Until "
            "then, edits wait."
        )
        draft.say(item, unprogrammed(item, Reason.PROVIDER_CONFLICT, message), item.facts.mark)
    elif not is_repeated(item, observed, draft, context):
        draft.delete(item, observed)
        draft.create(item, desired, again=comes_again(item, context))


def _delete(item: Item, observed: RecordSet, own: RecordSet, draft: NameDraft, *, again: bool = False) -> None:
    """Plan to delete the item's own records. Those of somebody else in the same record set stay.

    Some providers add a record to an existing record set, whoever created that.
    """
    earlier = next((owner for owner, rest in draft.kept.items() if rest.key == observed.key), None)
    remaining = observed if earlier is None else draft.kept.pop(earlier)
    is_deleted_whole = earlier is None and observed.key in draft.deletes
    draft.delete(item, observed, again=again)
    if not is_deleted_whole and (rest := others(remaining, [own])) is not None:
        draft.kept[item.key] = rest


def _predecessors(item: Item, leaving: Sequence[Item]) -> list[Item]:
    """Return the deleted items whose record set this item takes over."""
    return [
        other
        for other in leaving
        if other.set_key == item.set_key and (other.yields_to or other.key.namespace) == item.key.namespace
    ]


def _decide_leaving(item: Item, live: Sequence[Item], draft: NameDraft, context: NameContext) -> None:
    """Delete the item's own records, and nothing else. Then report that the cleanup is complete."""
    heir = next((other for other in live if other.set_key == item.set_key), None)
    observed = draft.observed(item)
    own = observed and own_part(item, observed, context)
    if observed is None and _absence_is_unproven(item, context):
        draft.say(item, outcomes.unsent_deletion(item), item.facts.mark)
        draft.unsure = True
    elif observed is None or own is None or (heir is not None and heir.facts.mark == own_mark(heir, context)):
        _complete(item, draft)
    elif heir is not None and (heir.key in draft.creates or _is_programmed(heir, draft)):
        draft.say(item, outcomes.pending(item), item.facts.mark)
        if heir.key in draft.creates:
            draft.delete(item, observed)
    elif not is_rejected(item, draft, context) and not is_repeated(item, observed, draft, context):
        _delete(item, observed, own, draft, again=comes_again(item, context))


def _absence_is_unproven(item: Item, context: NameContext) -> bool:
    """Return True if only one read says that a record set is gone which we may not have deleted.

    A provider without a guard may answer with an empty list instead of an error.
    """
    if any(each.key.set_key == item.set_key for each in context.records.get(item.name, ())):
        return False  # it is there, but can no longer be ours
    may_exist = (item.facts.mark is not None or item.key in context.intents) and context.left.get(item.key) != ""
    return may_exist and context.dialect.traits.guard is Guard.NONE and item.name not in context.read_again


def _is_programmed(item: Item, draft: NameDraft) -> bool:
    result = draft.outcomes.get(item.key)
    return result is not None and result.mark is not None


def _complete(item: Item, draft: NameDraft) -> None:
    if item.leaving:
        draft.outcomes[item.key] = outcome(item, outcomes.pending(item), completed=True)
    elif item.facts.mark is not None:
        draft.outcomes[item.key] = outcome(item, outcomes.pending(item))


def _has_twin(item: Item, live: Sequence[Item]) -> bool:
    return any(other.set_key == item.set_key and other.key != item.key for other in live)


def _decide_twin(item: Item, live: Sequence[Item], draft: NameDraft, context: NameContext) -> None:
    """Handle two items with the same name and type.

    Only the programmed one is managed, until core removes the other.
    """
    twins = [other for other in live if other.set_key == item.set_key]
    marked = [other for other in twins if other.facts.mark == own_mark(other, context)]
    if marked == [item] and item.allowed and context.serving:
        _decide_live(item, (), draft, context)
        return
    message = (
        "Another RecordSet of this Zone is recorded with this name and type: nothing is sent until one of the two is "
        "deleted."
    )
    draft.say(item, unprogrammed(item, Reason.PROVIDER_CHANGE_DEFERRED, message), item.facts.mark)


def _decide_withheld(item: Item, draft: NameDraft, context: NameContext) -> None:
    """Set the status of an item that may be neither created nor changed now."""
    observed = draft.observed(item)
    if observed is not None and is_as_desired(item, observed, context) and owns(item, observed, context):
        draft.outcomes[item.key] = programmed_outcome(item, observed, context)
    elif item.is_unconfirmed:
        said = restores.unconfirmed(item, observed, context.dialect, is_ours=owns(item, observed, context))
        draft.say(item, said, item.facts.mark)
    else:
        message = "Policy does not allow this record set now: it is neither created nor changed."
        draft.say(item, unprogrammed(item, Reason.PROVIDER_CHANGE_DEFERRED, message), item.facts.mark)
