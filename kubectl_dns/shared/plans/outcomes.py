"""Puts the result of a contest into the verdicts and notes of the planned changes. Pure."""

from dataclasses import replace

from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange, values_of
from kubectl_dns.shared.plans.contests import Claim, Contest
from libdnsapi.api.advice.admission_warnings import BELONGS_TO, RECORD_STAYS
from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.waits import waits_for_member
from libdnsapi.rules.ownership.addresses import ONE_NAMESPACE
from libdnsapi.rules.ownership.owners import MAX_MEMBERS, group_advice

TERMINATING = "It is being deleted, and applying it does not stop that. Apply it again when it is gone."


def outcome(contest: Contest, claim: Claim, change: PlannedChange) -> PlannedChange:
    """Return a RecordSet's change with what the finished contest means for it."""
    if change.action is PlannedAction.DELETE:
        return _judge_deletion(contest, claim, change)
    if change.stored is not None and change.stored.metadata.deleting:
        return change.warned(TERMINATING)
    if claim in contest.asking or claim in contest.previews:
        change = _judge_without_name(contest, claim, change)
    elif claim in contest.admitted:
        waits_for = tuple(old.record_set for old in contest.predecessors(claim) if old.is_delayed)
        change = _add_move_note(contest, claim, replace(change, waits_for=waits_for))
        if change.action is PlannedAction.NONE and contest.pruned:
            change = replace(change, gets_name=True).with_notes("It has waited for this name, and gets it.")
        evicted = [old.key for old, new in contest.evicted.items() if new is claim]
        change = change.with_notes(*(f"RecordSet {key} only waits for this name, and loses it." for key in evicted))
    elif change.action is PlannedAction.CHANGE:
        owner = next((other for other in contest.owners if contest.excludes(claim, other)), None)
        if owner is not None:
            change = change.refused(_describe_owner(contest, claim, owner))
    if change.is_refused or claim in contest.admitted:
        return change
    return _warn_of_refused_member(contest, claim, change)


def _judge_deletion(contest: Contest, claim: Claim, change: PlannedChange) -> PlannedChange:
    if claim in contest.leaving and (awaited := contest.awaited(claim)):
        return change.with_notes(f"The record stays until RecordSet {awaited.key} can replace it.")
    if claim in contest.leaving or claim in contest.gone:
        notes = map(_describe_heir, contest.list_heirs())
        return replace(change, is_replaced=claim in contest.replaced).with_notes(*notes)
    return replace(change, is_unpublished=True, notes=tuple(note for note in change.notes if RECORD_STAYS not in note))


def _describe_heir(heir: Claim) -> str:
    values = ", ".join(values_of(heir.spec, heir.key.namespace))
    return f"RecordSet {heir.key} waits for this name, and gets it: {heir.type} {values}."


def _judge_without_name(contest: Contest, claim: Claim, change: PlannedChange) -> PlannedChange:
    """Refuse a RecordSet, unless it only waits for the end of deleted records and is the next to get the name."""
    if conflict := contest.conflict(claim):
        return replace(change, lacks_name=True).refused(conflict)
    if owner := contest.lost_to.get(claim):
        return replace(change, lacks_name=True).refused(_describe_owner(contest, claim, owner))
    if contest.is_full(claim):
        return change.refused(f"Its group has {MAX_MEMBERS} members already, which is the limit.")
    return replace(change, waits_for=tuple(old.record_set for old in contest.leaving if contest.blocker(claim, [old])))


def _describe_owner(contest: Contest, claim: Claim, owner: Claim) -> str:
    if not contest.excludes(claim, owner):
        return f"{owner.type} {contest.name} {BELONGS_TO}{owner.key}: {ONE_NAMESPACE}."
    return f"{owner.type} {contest.name} in Zone {contest.zone} {BELONGS_TO}{owner.key}.{group_advice(claim, owner)}"


def _add_move_note(contest: Contest, claim: Claim, change: PlannedChange) -> PlannedChange:
    olds = [old for old in contest.gone if old.key.namespace != claim.key.namespace and contest.excludes(claim, old)]
    if contest.is_protected or not olds:
        return change
    old = next((old for old in olds if not old.can_wait or old in contest.replaced), None)
    if old is None:
        return change.with_notes(f"The name moves here from {olds[0].key} without a gap.")
    end = ": use kubectl dns move" if old.type == claim.type else "."
    return change.with_notes(f"The name moves here from {old.key}. DNS has no answer in between{end}")


def _warn_of_refused_member(contest: Contest, claim: Claim, change: PlannedChange) -> PlannedChange:
    """Warn that a member keeps its options while core refuses another member."""
    refused = [other for other in contest.faulty if other.shares_group(claim) and not other.is_preview]
    if not refused or claim in contest.asking:
        return change
    waits_today = _waits_for_owner_state(change) and not change.waits_for
    old_options = change.old_record_set.spec.options if change.old_record_set else None
    shifts_traffic = old_options != claim.spec.get("options")
    follows_refused_member = any(other.position < claim.position for other in refused)
    if waits_today or (shifts_traffic and follows_refused_member):
        return change.warned(waits_for_member(str(min(other.key for other in refused))))
    return change


def _waits_for_owner_state(change: PlannedChange) -> bool:
    stored = change.stored_record_set
    accepted = find_condition(stored.status.conditions, ConditionType.ACCEPTED) if stored else None
    return accepted is not None and accepted.reason == Reason.OWNER_STATE_NOT_RESOLVED
