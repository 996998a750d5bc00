"""Keeps a shift whole: the changes that move traffic between the members of a group. Pure.

Half of a shift gives a group that nobody asked for, such as only zero weights, or a Secondary without its Primary.
"""

from collections.abc import Sequence

from libdnsapi.api.reasons import Reason
from libdnsapi.dns._members import waits_for_member
from libdnsapi.engine._zone.model.items import Item
from libdnsapi.engine._zone.model.outcomes import unprogrammed
from libdnsapi.engine._zone.model.record_sets import standby_advice
from libdnsapi.engine._zone.plan.evidence.context import NameContext, is_as_desired
from libdnsapi.engine._zone.plan.names.draft import NameDraft
from libdnsapi.engine._zone.plan.names.refusals import leaves


def wait_for_members(items: Sequence[Item], draft: NameDraft, context: NameContext) -> None:
    """Cancel the shift of each group that has a member which cannot be written."""
    groups: dict[tuple[str, str], list[Item]] = {}
    for item in items:
        if item.set_identifier and item.key.namespace not in context.terminating and not context.zone_deleting:
            groups.setdefault((item.type, item.key.namespace), []).append(item)
    for members in groups.values():
        blocked = [item for item in members if _is_blocked(item, draft, context)]
        if not blocked or not _is_shift(members, blocked, draft, context):
            continue
        cause = min(blocked, key=lambda item: (item.key not in context.rejections, item.key))
        for item in [item for item in members if _moves_traffic(item, draft, context)]:
            draft.keep(item)
            waits = unprogrammed(item, Reason.PROVIDER_CHANGE_DEFERRED, waits_for_member(cause.key))
            draft.say(item, waits, item.facts.mark)


def _is_blocked(item: Item, draft: NameDraft, context: NameContext) -> bool:
    """Return True if the provider will not have this member's content after the batch."""
    if leaves(item, context) or not (item.allowed and context.serving) or item.key in draft.creates:
        return False
    observed = draft.observed(item)
    return observed is None or not is_as_desired(item, observed, context)


def _is_shift(members: Sequence[Item], blocked: Sequence[Item], draft: NameDraft, context: NameContext) -> bool:
    """Return True if a published member is to go or to get other routing, or if only standbys would answer.

    Otherwise the waiting changes are new members and new values, which do not depend on each other.
    """
    planned = (item for item in members if leaves(item, context) or item.key in draft.creates)
    waiting = (*planned, *(item for item in blocked if item.facts.mark is not None))
    if any(_gives_up_its_share(item, draft, context) for item in waiting):
        return True
    return _leaves_standbys(members[0].type, draft, context)


def _leaves_standbys(type_: str, draft: NameDraft, context: NameContext) -> bool:
    return bool(standby_advice(type_, (*draft.remaining, *draft.creates.values()), context.dialect))


def _gives_up_its_share(item: Item, draft: NameDraft, context: NameContext) -> bool:
    observed = draft.observed(item)
    if observed is None:
        return False
    return leaves(item, context) or item.desired is None or item.desired.routing != observed.routing


def _moves_traffic(item: Item, draft: NameDraft, context: NameContext) -> bool:
    """Return True if the item's planned change is part of a shift.

    New values never wait, because the old ones may be dead. Neither does a member that somebody else has deleted.
    Members are taken over one by one, because some may belong to another owner for good.
    """
    if item.key not in draft.affected:
        return False
    if draft.observed(item) is None:
        return item.facts.mark is None
    if draft.affected[item.key].overwrites and not _leaves_standbys(item.type, draft, context):
        return False
    return _gives_up_its_share(item, draft, context)
