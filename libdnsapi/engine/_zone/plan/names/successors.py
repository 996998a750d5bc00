"""Keeps a deleted item's record set until its successor can be created, so that the name always has an answer. Pure.

Each new member of a group succeeds the deleted ones. The members that remain may be standbys, or serve other clients.
"""

from collections.abc import Sequence

from libdnsapi.api.reasons import Reason
from libdnsapi.dns.ownership import waits_for_successor
from libdnsapi.engine._zone.model.items import Item
from libdnsapi.engine._zone.model.outcomes import unprogrammed
from libdnsapi.engine._zone.plan.evidence.context import NameContext
from libdnsapi.engine._zone.plan.names.draft import NameDraft
from libdnsapi.engine._zone.plan.names.groups import refuse_blocked
from libdnsapi.engine._zone.plan.names.shifts import wait_for_members


def wait_for_successors(leaving: Sequence[Item], live: Sequence[Item], draft: NameDraft, context: NameContext) -> None:
    """Cancel each deletion whose successor is not created in the same change, and each incomplete shift."""
    created, changed = len(draft.creates), len(draft.affected)
    for item in leaving:
        successors = (other for other in live if _succeeds(other, item, draft, context))
        missing = next((other for other in successors if other.key not in draft.creates), None)
        if missing and (item.key in draft.affected or _is_refused_with(item, missing, draft, context)):
            draft.keep(item)
            message = waits_for_successor(missing.key)
            draft.say(item, unprogrammed(item, Reason.PROVIDER_CHANGE_DEFERRED, message), item.facts.mark)
    wait_for_members((*live, *leaving), draft, context)
    if len(draft.affected) < changed:
        refuse_blocked(live, draft, context.dialect)
    if len(draft.creates) < created:  # a record that stays blocks a successor that earlier deletions counted on
        wait_for_successors(leaving, live, draft, context)


def _is_refused_with(old: Item, new: Item, draft: NameDraft, context: NameContext) -> bool:
    """Return True if the provider refused both without naming one. The new item's status has the provider's words."""
    result = draft.outcomes.get(old.key)
    is_waiting = result is not None and not result.deletion_completed
    return is_waiting and old.key in context.rejections and new.key in context.rejections


def _succeeds(new: Item, old: Item, draft: NameDraft, context: NameContext) -> bool:
    """Return True if `new` needs the place of `old`, or is a member of its group that does not exist yet."""
    namespace = old.yields_to or old.key.namespace
    if new.key.namespace != namespace or context.zone_deleting:
        return False
    if not old.yields_to and (namespace in context.terminating or not (new.allowed and context.serving)):
        return False
    if new.type != old.type:
        return context.dialect.excludes(new.type, old.type)
    return new.set_key.conflicts_with(old.set_key) or draft.observed(new) is None
