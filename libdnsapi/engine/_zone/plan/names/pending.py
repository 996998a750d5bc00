"""Decides what must wait for a pending change at its name. Pure.

Completion always waits: while a change of a record set is pending, no item of that record set is programmed or deleted.
The next change also waits, unless the pending one is `listed`: accepted by a provider that shows it at once.
"""

from collections.abc import Sequence
from datetime import datetime, timedelta

from libdnsapi.api.reasons import Reason
from libdnsapi.engine._pacing_limits import BETWEEN_EDITS
from libdnsapi.engine._zone.model import outcomes
from libdnsapi.engine._zone.model.items import Item
from libdnsapi.engine._zone.model.outcomes import unprogrammed
from libdnsapi.engine._zone.model.record_sets import Seen
from libdnsapi.engine._zone.model.snapshot import earliest
from libdnsapi.engine._zone.plan.evidence.context import NameContext, is_as_desired
from libdnsapi.engine._zone.plan.names.draft import NameDraft
from libdnsapi.engine._zone.plan.names.refusals import leaves


def busy(items: Sequence[Item], seen: Seen, context: NameContext) -> Sequence[Item]:
    """Return the items of a name that get no decision now, because a change of their type is pending.

    All items wait if the name must be read again, or if its types exclude each other, as a CNAME does. Otherwise the
    pending change does not affect the other types.
    """
    if items[0].name in context.doubtful:
        return items
    pending = {item.type for item in items if _holds_up(item, context)}
    types = {*(item.type for item in items), *(record_set.key.type for record_set in seen)} if pending else ()
    excluding = any(one != other and context.dialect.excludes(one, other) for one in pending for other in types)
    return items if excluding else [item for item in items if item.type in pending]


def decide_busy(items: Sequence[Item], draft: NameDraft, context: NameContext) -> None:
    """Set the status of waiting items: a change is pending, or the name must be read again."""
    pending = [item for item in items if item.key in context.in_flight]
    for item in items:
        if item.key in context.in_flight and context.denied is not None:
            draft.say(item, outcomes.unseen(item, context.denied), item.facts.mark)
        elif item.key in context.in_flight and not context.in_flight[item.key][0].id:
            draft.say(item, outcomes.unconfirmed(item), item.facts.mark)
        elif _is_on_its_way(item, context):
            _say_on_its_way(item, draft, context)
        elif item.key in context.in_flight or not _says_of_present(item, draft, context):
            _say_waiting(item, pending, draft, context)
        else:
            draft.retry_at = earliest(_free_at(pending, context), draft.retry_at)


def hold_completion(items: Sequence[Item], draft: NameDraft, context: NameContext) -> None:
    """Withdraw the results that are true only after the pending changes are complete. Call this after all decisions."""
    pending = {item.set_key for item in items if item.key in context.in_flight}
    for item in (item for item in items if item.set_key in pending and item.key not in draft.affected):
        result = draft.outcomes.get(item.key)
        if _is_on_its_way(item, context):
            draft.outcomes.pop(item.key, None)
            _say_on_its_way(item, draft, context)
        elif result is not None and outcomes.is_final(result):
            draft.say(item, outcomes.pending(item), item.facts.mark)


def _holds_up(item: Item, context: NameContext) -> bool:
    if item.key not in context.in_flight:
        return False
    return item.key not in context.listed or context.denied is not None or _free_at([item], context) is not None


def _free_at(items: Sequence[Item], context: NameContext) -> datetime | None:
    """Return when the next change may follow these items' listed changes, or None if it waits for something else."""
    sent = (context.in_flight[item.key][0].submitted_at for item in items if item.key in context.listed)
    return max((at + BETWEEN_EDITS for at in sent if timedelta() <= context.now - at < BETWEEN_EDITS), default=None)


def _is_on_its_way(item: Item, context: NameContext) -> bool:
    """Return True if the item's pending change is the one that it wants."""
    entry = context.in_flight.get(item.key)
    return entry is not None and entry[1] == ("" if leaves(item, context) else item.digest)


def _say_on_its_way(item: Item, draft: NameDraft, context: NameContext) -> None:
    if item.key in context.in_bulk:
        return
    change, _ = context.in_flight[item.key]
    age = context.now - change.submitted_at
    if item.key in context.unseen and age >= context.quiet and not context.dialect.traits.best_effort:
        draft.say(item, unprogrammed(item, Reason.PROVIDER_CHANGE_PENDING, outcomes.LAGGING_MESSAGE), item.facts.mark)
    elif timedelta() <= age < context.quiet:
        draft.outcomes[item.key] = outcomes.under_way(item)
        draft.retry_at = earliest(change.submitted_at + context.quiet, draft.retry_at)
    else:
        draft.say(item, outcomes.pending(item), item.facts.mark)


def _say_waiting(item: Item, pending: Sequence[Item], draft: NameDraft, context: NameContext) -> None:
    if free_at := _free_at(pending, context):
        draft.outcomes[item.key] = outcomes.under_way(item)
        draft.retry_at = earliest(free_at, draft.retry_at)
    elif any(other.key not in context.listed for other in pending):
        draft.say(
            item, unprogrammed(item, Reason.PROVIDER_CHANGE_DEFERRED, outcomes.OVERTAKEN_MESSAGE), item.facts.mark
        )
    elif context.denied is not None:
        draft.say(item, outcomes.failed(item, context.denied), item.facts.mark)
    else:
        draft.say(item, unprogrammed(item, Reason.PROVIDER_CHANGE_DEFERRED, outcomes.UNREAD_MESSAGE), item.facts.mark)


def _says_of_present(item: Item, draft: NameDraft, context: NameContext) -> bool:
    """Return True if the item's status is about its current content.

    The content can change without a new generation.
    """
    condition, desired = item.facts.programmed, item.desired
    if condition is None or condition.generation != item.generation:
        return False
    served = context.serving and item.allowed and not item.leaving
    if desired is None or not served or not outcomes.claims_programmed(item):
        return True
    observed = draft.observed(item)
    return observed is not None and is_as_desired(item, observed, context)
