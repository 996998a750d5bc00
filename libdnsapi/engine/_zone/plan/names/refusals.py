"""Finds record sets that cannot be written, now or ever. Their status says why, and their changes are not sent."""

from collections.abc import Sequence

from libdnsapi.api.reasons import Reason
from libdnsapi.engine._zone.model import outcomes
from libdnsapi.engine._zone.model.attempts import Rejection
from libdnsapi.engine._zone.model.changes import ChangeGroup
from libdnsapi.engine._zone.model.descriptions import refused, shown
from libdnsapi.engine._zone.model.items import ConditionValue, Item
from libdnsapi.engine._zone.model.outcomes import RecordOutcome, outcome, unprogrammed
from libdnsapi.engine._zone.model.record_sets import fits
from libdnsapi.engine._zone.model.snapshot import earliest
from libdnsapi.engine._zone.plan.evidence.context import NameContext
from libdnsapi.engine._zone.plan.names.draft import NameDraft
from libdnsapi.engine.adapter import Dialect, RecordSet

_TOO_LARGE = (
    "The provider's records at this name are too large to change in one batch. Remove some values at the provider."
)
_ALTERED = "Somebody else changes it, or the provider cannot store it unchanged."
_IGNORED = (
    "It may ignore this name or type (check its domain filter and its log), or list old data (turn its cache off). "
    "Or somebody else undoes the change."
)


def leaves(item: Item, context: NameContext) -> bool:
    """Return True if the item's record set is to be deleted, alone or with its zone."""
    return item.leaving or item.key in context.leaving


def _wanted(item: Item, context: NameContext) -> str:
    return "" if leaves(item, context) else item.digest


def refuse_content(item: Item, draft: NameDraft, dialect: Dialect) -> None:
    """Report why the provider cannot store this content, or why the adoption is invalid."""
    if item.invalid_adoption:
        fact = ConditionValue("False", Reason.INVALID_ADOPTION, item.invalid_adoption, item.generation)
        draft.outcomes[item.key] = RecordOutcome(fact, outcomes.while_unaccepted(item), item.facts.mark)
        return
    message = f"{dialect.words.subject} cannot store this record set: {item.problem}."
    draft.say(item, unprogrammed(item, Reason.PROVIDER_INVALID_REQUEST, message), item.facts.mark)


def is_rejected(item: Item, draft: NameDraft, context: NameContext) -> bool:
    """Return True if the provider refused this content and it must not be sent now. The item's status then says so."""
    digest = _wanted(item, context)
    rejection = context.rejections.get(item.key)
    if rejection is not None and rejection.digest == digest:
        if rejection.retry_at is not None and rejection.retry_at <= context.now:
            return False
        _say_rejected(item, rejection, draft)
        return True
    if digest and item.facts.rejected == digest:
        draft.outcomes[item.key] = outcome(
            item, _refused_before(item, context.dialect), mark=item.facts.mark, rejected=digest
        )
        return True
    return False


def _refused_before(item: Item, dialect: Dialect) -> ConditionValue:
    """Return the earlier message about the refusal. If the status has another message now, return a general one."""
    condition = item.facts.programmed
    if condition is not None and condition.reason in (Reason.PROVIDER_INVALID_REQUEST, Reason.PROVIDER_CONFLICT):
        return condition._replace(generation=item.generation)
    message = f"{refused(dialect)} earlier, and it has not changed since. Edit it to try again."
    return unprogrammed(item, Reason.PROVIDER_INVALID_REQUEST, message)


def _say_rejected(item: Item, rejection: Rejection, draft: NameDraft) -> None:
    fact = unprogrammed(item, rejection.reason, rejection.message)
    kept = "" if rejection.retry_at else rejection.digest
    draft.outcomes[item.key] = outcome(item, fact, mark=item.facts.mark, rejected=kept)
    draft.retry_at = earliest(rejection.retry_at, draft.retry_at)


def comes_again(item: Item, context: NameContext) -> bool:
    """Return True if the provider accepted this same change before but does not show it."""
    repeat = context.repeats.get(item.key)
    accepted = (context.left.get(item.key), context.ignored.get(item.key), repeat.digest if repeat else None)
    return _wanted(item, context) in accepted


def is_repeated(item: Item, observed: RecordSet | None, draft: NameDraft, context: NameContext) -> bool:
    """Return True if this change was accepted several times and must not be sent again yet.

    The item's status then says so.
    """
    repeat = context.repeats.get(item.key)
    if repeat is None or repeat.digest != _wanted(item, context) or repeat.retry_at <= context.now:
        return False
    found = "nothing" if observed is None else shown(observed, context.dialect)
    what = "this record set" if repeat.digest else "the deletion"
    why = _IGNORED if context.dialect.traits.best_effort else _ALTERED
    if observed is None and context.dialect.words.unlisted:
        why = f"{context.dialect.words.unlisted} {why}"
    message = (
        f"{context.dialect.words.provider} accepted {what} but shows {found}. {why} It is sent again from time to time."
    )
    draft.say(item, unprogrammed(item, Reason.PROVIDER_CONFLICT, message), item.facts.mark)
    draft.retry_at = earliest(repeat.retry_at, draft.retry_at)
    return True


def refuse_oversized(items: Sequence[Item], draft: NameDraft, dialect: Dialect) -> None:
    """Limit the changes of a name to the size of one batch.

    If each record type fits alone, the types are sent one after the other. If types exclude each other, the deletion
    goes first. If the existing record set is too large for any batch, the change is refused.
    """
    group = draft.group(dialect)
    if group is None or fits(dialect.load(group.record_sets), dialect):
        return
    going: tuple[RecordSet, ...] = ()
    blocked, too_large = False, False
    for part in group.steps:
        alone = fits(dialect.load(part.record_sets), dialect)
        if alone and not blocked and fits(dialect.load((*going, *part.record_sets)), dialect):
            going = (*going, *part.record_sets)
            continue
        too_large = not alone or (blocked and too_large)
        blocked = blocked or group.bound or not group.shifts.isdisjoint(part.types)
        _leave_out(part, items, draft, "" if too_large else outcomes.SIZE_MESSAGE)


def _leave_out(part: ChangeGroup, items: Sequence[Item], draft: NameDraft, deferred: str) -> None:
    """Remove a part from the changes of a name.

    It waits with the message `deferred`, or is refused if that is empty.
    """
    keys = {affected.key for affected in part.affected}
    if deferred:
        draft.later.append(part)
    reason = Reason.PROVIDER_CHANGE_DEFERRED if deferred else Reason.PROVIDER_INVALID_REQUEST
    for item in items:
        if item.key in keys:
            draft.say(item, unprogrammed(item, reason, deferred or _TOO_LARGE), item.facts.mark)
            draft.keep(item)


def routed_message(record_set: RecordSet) -> str:
    """Return the message about a record set that can never be ours and is in the way."""
    named = f", set identifier {record_set.key.set_identifier}" if record_set.key.set_identifier else ""
    return f"This name and type has a record set that dnsapi cannot manage ({record_set.foreign}{named})."
