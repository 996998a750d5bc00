"""Keeps a shift whole: the changes that move traffic between the members of a group. Pure.

Half of a shift gives a group that nobody asked for, such as only zero weights, or a Secondary without its Primary.
"""

from collections.abc import Sequence

from libdnsapi.api.status.waits import WaitCause
from libdnsapi.engine.zone.model.decisions import Wait
from libdnsapi.engine.zone.model.record_sets import standby_advice
from libdnsapi.engine.zone.plan.evidence.context import ZoneContext
from libdnsapi.engine.zone.plan.evidence.record import RecordState
from libdnsapi.engine.zone.plan.names.draft import NameDraft


def wait_for_members(states: Sequence[RecordState], draft: NameDraft, context: ZoneContext) -> None:
    """Cancel the changes that move traffic within a routing group, if one of its record sets cannot be written."""
    # A member that cannot be written must not block the deletion of its Zone or namespace.
    if context.zone_deleting:
        return
    groups: dict[tuple[str, str], list[RecordState]] = {}
    for state in states:
        if state.item.set_identifier and state.key.namespace not in context.terminating:
            groups.setdefault((state.item.type, state.key.namespace), []).append(state)

    for members in groups.values():
        blocked = [member for member in members if _is_blocked(member, draft, context)]
        if not blocked or not _is_shift(members, blocked, draft):
            continue
        # The status names a member that the provider has refused, if there is one.
        cause = min(blocked, key=lambda member: (member.attempt.rejection is None, member.key))
        moving = [member for member in members if _moves_traffic(member, draft)]
        for member in moving:
            draft.cancel(member.item, Wait(WaitCause.MEMBER, str(cause.key)))


def _is_blocked(member: RecordState, draft: NameDraft, context: ZoneContext) -> bool:
    """Return True if the provider will not have this member's content after the batch."""
    is_wanted = member.item.allowed and context.serving and not member.leaves
    return is_wanted and member.key not in draft.creates and not member.is_as_desired


def _is_shift(members: Sequence[RecordState], blocked: Sequence[RecordState], draft: NameDraft) -> bool:
    """Return True if a published member would be deleted or rerouted, or if only standbys would answer.

    Otherwise the waiting changes are new members and new values, which do not depend on each other.
    """
    planned = (member for member in members if member.leaves or member.key in draft.creates)
    published = (member for member in blocked if member.item.facts.mark is not None)
    return any(map(_gives_up_its_share, (*planned, *published))) or _leaves_standbys(members[0], draft)


def _leaves_standbys(member: RecordState, draft: NameDraft) -> bool:
    return bool(standby_advice(member.item.type, (*draft.remaining, *draft.creates.values()), member.dialect))


def _gives_up_its_share(member: RecordState) -> bool:
    desired = member.item.desired
    observed = member.observed
    return observed is not None and (member.leaves or desired is None or desired.routing != observed.routing)


def _moves_traffic(member: RecordState, draft: NameDraft) -> bool:
    """Return True if the member's planned change is part of a shift.

    New values never wait, because the old ones may be dead. Neither does a member that somebody else has deleted.
    Members are taken over one by one, because some may belong to another owner for good.
    """
    if member.key not in draft.affected:
        return False
    if member.observed is None:
        return member.item.facts.mark is None
    if draft.affected[member.key].overwrites and not _leaves_standbys(member, draft):
        return False
    return _gives_up_its_share(member)
