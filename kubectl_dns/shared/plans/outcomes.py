"""Puts the result of a contest into the verdicts and notes of the planned changes. Pure."""

from dataclasses import replace

from kubectl_dns.client.cluster import conditions
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange
from kubectl_dns.shared.plans.contests import Claim, Contest
from libdnsapi.api.admission_warnings import BELONGS_TO, RECORD_STAYS
from libdnsapi.api.condition_types import ConditionType
from libdnsapi.api.reasons import Reason
from libdnsapi.dns._addresses import ONE_NAMESPACE
from libdnsapi.dns._members import waits_for_member
from libdnsapi.dns.ownership import MAX_MEMBERS, group_advice

TERMINATING = "It is being deleted, and applying it does not stop that. Apply it again when it is gone."


def outcome(name: Contest, one: Claim, change: PlannedChange) -> PlannedChange:
    """Return a RecordSet's change with what the finished contest means for it."""
    if change.action is PlannedAction.DELETE:
        return _deleted(name, one, change)
    if "deletionTimestamp" in (change.stored or {}).get("metadata", ()):
        return change.warned(TERMINATING)
    if one in name.asking or one in name.previews:
        change = _without_name(name, one, change)
    elif one in name.admitted:
        waits_for = tuple(old.record_set for old in name.predecessors(one) if old.is_delayed)
        change = _moved(name, one, replace(change, waits_for=waits_for))
    elif change.action is PlannedAction.CHANGE:
        owner = next((other for other in name.owners if name.excludes(one, other)), None)
        change = change.refused(_belongs_to(name, one, owner)) if owner else change
    return change if change.is_refused or one in name.admitted else _with_group(name, one, change)


def _deleted(name: Contest, one: Claim, change: PlannedChange) -> PlannedChange:
    if one in name.leaving:
        awaited = name.awaited(one)
        return change.noted(f"The record stays until RecordSet {awaited.key} can replace it.") if awaited else change
    if one in name.gone:
        return replace(change, is_replaced=one in name.replaced)
    return replace(change, is_unpublished=True, notes=tuple(note for note in change.notes if RECORD_STAYS not in note))


def _without_name(name: Contest, one: Claim, change: PlannedChange) -> PlannedChange:
    """Refuse a RecordSet, unless it only waits for the end of deleted records and is the next to get the name."""
    if conflict := name.conflict(one):
        return replace(change, lacks_name=True).refused(conflict)
    if owner := name.lost_to.get(one):
        return replace(change, lacks_name=True).refused(_belongs_to(name, one, owner))
    if name.is_full(one):
        return change.refused(f"Its group has {MAX_MEMBERS} members already, which is the limit.")
    return replace(change, waits_for=tuple(old.record_set for old in name.leaving if name.blocker(one, [old])))


def _belongs_to(name: Contest, one: Claim, owner: Claim) -> str:
    if not name.excludes(one, owner):
        return f"{owner.type} {name.name} {BELONGS_TO}{owner.key}: {ONE_NAMESPACE}."
    return f"{owner.type} {name.name} in Zone {'/'.join(name.zone)} {BELONGS_TO}{owner.key}.{group_advice(one, owner)}"


def _moved(name: Contest, one: Claim, change: PlannedChange) -> PlannedChange:
    olds = [old for old in name.gone if old.key.namespace != one.key.namespace and name.excludes(one, old)]
    if name.is_protected or not olds:
        return change
    old = next((old for old in olds if not old.can_wait or old in name.replaced), None)
    if old is None:
        return change.noted(f"The name moves here from {olds[0].key} without a gap.")
    end = ": use kubectl dns move" if old.type == one.type else "."
    return change.noted(f"The name moves here from {old.key}. DNS has no answer in between{end}")


def _with_group(name: Contest, one: Claim, change: PlannedChange) -> PlannedChange:
    """Warn that a member keeps its options while core refuses another member."""
    refused = [other for other in name.faulty if other.shares_group(one) and not other.is_preview]
    if not refused or one in name.asking:
        return change
    is_shift = (change.before or {}).get("options") != one.spec.get("options")
    reason = conditions(change.stored or {}).get(ConditionType.ACCEPTED, {}).get("reason")
    waited = reason == Reason.OWNER_STATE_NOT_RESOLVED and not change.waits_for
    if waited or (is_shift and any(other.position < one.position for other in refused)):
        return change.warned(waits_for_member(min(other.key for other in refused)))
    return change
