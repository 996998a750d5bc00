"""Decides who owns each name after the whole plan. A dry run alone sees neither other manifests nor deletions."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime

from kubectl_dns.objects import claims, problems, waiting, zone_facts
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.objects.rivals import RecordPlace
from kubectl_dns.objects.times import spell_time
from kubectl_dns.shared.plans import holds, replies, rules
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange, Preview, place_of
from kubectl_dns.shared.plans.contests import Claim, Contest
from kubectl_dns.shared.plans.context import PlanContext
from kubectl_dns.shared.plans.draft import PlanDraft, index_changes, is_field_edited
from kubectl_dns.shared.plans.manifests import ManifestKey
from kubectl_dns.shared.plans.outcomes import outcome
from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.deletions.delay import IMMEDIATE, ended_until
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION, END_DELAY_ANNOTATION
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.waits import WaitCause

UNSEEN = "You may not list all RecordSets. A RecordSet with this name in another namespace can still block it."
RETAINED = f"Its record stays in DNS, because {DELETION_POLICY_ANNOTATION} is Retain."
_NEW = "~"
"""The age of an object that does not exist yet. It sorts after every time."""


def refuse_conflicts(draft: PlanDraft) -> None:
    """Refuse each RecordSet that will not get its name, and add notes about gaps and records that stay."""
    context = draft.context
    changes = draft.list_changes()
    for change in filter(_is_retained, changes):
        draft.put(change.with_notes(RETAINED))

    positions = _index_positions(changes)
    deleted = _index_deleted_records(changes, context)
    for place, planned in _group_by_name(changes).items():
        is_protected = context.protected_zone(place.zone) is not None
        contest = Contest(place.zone, place.name, draft.pairs, is_protected, leaving=deleted[place])
        entering = [*filter(_is_applied, planned), *_judge_others(contest, planned, draft)]
        entered = {}
        for change in sorted(entering, key=_find_arrival):
            entered[change.key] = _enter(contest, change, positions.get(change.key, -1), context)
        contest.play()

        for change in planned:
            if not change.is_refused:
                claim = entered[change.key]
                decided = outcome(contest, claim, draft.by_key[change.key])
                draft.put(decided.with_notes(*_list_doubts(contest, claim, context)))


def _is_applied(change: PlannedChange) -> bool:
    """Return False if the API server refuses a change, so that the stored object stays as it is."""
    return not change.is_refused or change.is_refused_by_core


def _is_retained(change: PlannedChange) -> bool:
    stored = change.stored_record_set
    if change.action is not PlannedAction.DELETE or change.is_refused or stored is None:
        return False
    return claims.deletion_policy(stored) == "Retain"


def _index_positions(changes: Sequence[PlannedChange]) -> dict[ManifestKey, int]:
    """Return each change's place in the files. A refused adoption that core has seen before gets none."""
    positions = {}
    for position, change in enumerate(changes):
        if not change.lacks_permission or _find_arrival(change) == _NEW:
            positions[change.key] = position
    return positions


def _group_by_name(changes: Sequence[PlannedChange]) -> dict[RecordPlace, list[PlannedChange]]:
    """Return the changes of RecordSets by the name that each has after the plan, or had before its deletion."""
    by_name = defaultdict[RecordPlace, list[PlannedChange]](list)
    for change in changes:
        spec = change.after if change.after and _is_applied(change) else change.before
        if change.key.kind == "RecordSet" and spec:
            by_name[place_of(change.key, spec).without_type].append(change)
    return by_name


def _index_deleted_records(changes: Sequence[PlannedChange], context: PlanContext) -> Mapping[RecordPlace, list[Claim]]:
    """Return the waiting and reserved records by name. A ledger is read only if somebody can meet them."""
    by_name = defaultdict[RecordPlace, list[Claim]](list)
    for key in {change.place.zone for change in changes if change.place and not holds.is_settled(change, context)}:
        for old in context.deleted(key):
            by_name[RecordPlace(key, old.spec.name)].append(_read_deleted_record(old, context.zone(key), context.now()))
    return by_name


def _read_deleted_record(old: RecordSet, zone: Zone | None, now: datetime) -> Claim:
    if not old.due_at:
        return Claim(old, is_delayed=True, can_wait=True, is_reserved=True)

    since = waiting.since(old)
    due_at = datetime.fromisoformat(old.due_at)
    annotations = zone.metadata.annotations if zone else {}
    ended = ended_until(annotations.get(END_DELAY_ANNOTATION, ""), old.spec.name)
    is_ended_by_owner = ended is not None and since <= ended
    is_delayed = due_at > now or (zone is not None and zone_facts.is_protected(zone))
    return Claim(old, is_delayed=is_delayed, can_wait=True, is_immediate=due_at <= since or is_ended_by_owner)


def _judge_others(contest: Contest, planned: Sequence[PlannedChange], draft: PlanDraft) -> list[PlannedChange]:
    """Return the stored RecordSets at a name that the plan does not write, with their verdicts after the plan."""
    others = _list_others(contest, planned, draft.context)
    if not others:
        return []
    zone = draft.by_key.get(ManifestKey("Zone", *contest.zone))
    local = PlanDraft(index_changes([zone, *others] if zone else others), draft.context)
    rules.check_record_sets(local)
    return [local.by_key[change.key] for change in others]


def _list_others(contest: Contest, planned: Sequence[PlannedChange], context: PlanContext) -> list[PlannedChange]:
    """Return the stored RecordSets at a name that the plan does not write, as changes that change nothing."""
    stored = {}
    for change in planned:
        if change.stored_record_set and not _is_applied(change):
            stored[change.key] = change.stored_record_set
    for namespace in {change.key.namespace for change in planned if _depends_on_others(contest, change, context)}:
        for claim in context.record_sets(contest.zone, contest.name, namespace):
            if claim.status.conditions or claims.has_name(claim):
                stored[ManifestKey("RecordSet", *claim.key)] = claim
    applied = {change.key for change in planned if _is_applied(change)}
    return [_make_unchanged(key, claim) for key, claim in stored.items() if key not in applied]


def _make_unchanged(key: ManifestKey, stored: RecordSet) -> PlannedChange:
    spec = claims.spec_document(stored)
    change = PlannedChange(PlannedAction.NONE, key, spec, spec, stored=stored)
    return replace(change, preview=replies.stored_verdict(change))


def _depends_on_others(contest: Contest, change: PlannedChange, context: PlanContext) -> bool:
    """Return True if the dry run does not show what becomes of a RecordSet.

    The webhook names only the first owner. It knows neither previews, nor ledgers, nor a Provider's rules for pairs.
    """
    if change.is_refused or holds.is_settled(change, context):
        return False
    claim = change.new_record_set
    if claim is None or claim.spec.set_identifier is not None:
        return True
    if holds.has_record(change, context):
        return False
    is_clear = change.preview is not None and not change.preview.conflict and not claims.is_preview(claim)
    return not is_clear or bool(contest.leaving) or contest.rules.has_rules(claims.spec_document(claim))


def _spell_age(change: PlannedChange) -> str:
    if change.stored is None:
        return _NEW
    created = change.stored.metadata.creation_timestamp
    return spell_time(created) if created else ""


def _find_arrival(change: PlannedChange) -> str:
    """Return when core sees a RecordSet ask for its name. New ones and ended previews follow in the files' order."""
    if change.before and change.after and is_field_edited(change, "adoption"):
        return _NEW
    return _spell_age(change)


def _enter(contest: Contest, change: PlannedChange, position: int, context: PlanContext) -> Claim:
    """Add a RecordSet to the lists that it starts in."""
    stored = change.stored_record_set
    is_owner = _is_owner(contest, change, context)
    is_deleted = stored is not None and stored.metadata.deleting
    claim = _make_claim(contest, change, position, context, is_owner=is_owner)

    # What does the ledger have today?
    if is_owner and is_deleted:
        contest.leaving.append(claim)
    elif is_owner:
        contest.owners.append(claim)
    elif stored is not None and claims.has_finalizer(stored):
        contest.previews.append(claim)

    # What does the plan ask for?
    has_its_item = is_owner or (claim.is_preview and claim in contest.previews)
    if change.action is PlannedAction.DELETE:
        contest.pruned.append(claim)
    elif change.lacks_permission:
        contest.faulty.append(claim)
    elif not (has_its_item or is_deleted or change.is_refused):
        contest.asking.append(claim)
    return claim


def _make_claim(
    contest: Contest, change: PlannedChange, position: int, context: PlanContext, *, is_owner: bool
) -> Claim:
    """Return a RecordSet as it is after the plan. If core refuses an edit, the ledger keeps the old content."""
    keeps_old_content = change.after is None or (is_owner and change.is_refused)
    model = change.old_record_set if keeps_old_content else change.new_record_set
    assert model is not None  # noqa: S101 — only RecordSets come here, and an owner or a deletion has an old spec
    preview = change.preview or Preview()
    claim = Claim(model, _spell_age(change), position, preview.conflict, preview.conflicts_with)

    stored = change.stored_record_set
    if stored is None:
        return claim
    is_pruned = change.action is PlannedAction.DELETE
    can_wait = holds.is_delayed(change, context)
    return replace(
        claim,
        is_delayed=contest.is_protected and can_wait,
        can_wait=can_wait,
        is_immediate=is_pruned and claims.deletion_policy(stored) == IMMEDIATE,
        only_waits=is_owner and _only_waits(stored, context, is_refused=change.is_refused_by_core),
        original=stored.original_key,
        is_held=stored.metadata.deleting and not is_pruned and not _waits_for_successor(stored),
    )


def _only_waits(stored: RecordSet, context: PlanContext, *, is_refused: bool) -> bool:
    """Return True if a team's RecordSet does not hold its name against the Zone's own namespace."""
    if problems.read_wait_for_other_names(stored):
        return not stored.metadata.deleting
    is_of_team = stored.key.namespace != stored.zone_key.namespace
    if is_refused and is_of_team and claims.is_accepted(stored):  # the plan takes its rule away
        return not claims.describe_record(stored, {}).is_published
    accepted = find_condition(stored.status.conditions, ConditionType.ACCEPTED)
    if accepted is None or accepted.reason != Reason.NOT_ALLOWED_BY_ZONE:
        return False
    # Only the ledger shows whether a refused RecordSet has ever had a record.
    return stored.key in context.yielding_teams(stored.zone_key)


def _waits_for_successor(stored: RecordSet) -> bool:
    waits_for = stored.status.waits_for
    return waits_for is not None and waits_for.cause in {WaitCause.SUCCESSOR, WaitCause.MEMBER}


def _is_owner(contest: Contest, change: PlannedChange, context: PlanContext) -> bool:
    """Return True if a RecordSet owns its name. Without a cluster, it does unless an earlier one conflicts."""
    stored = change.stored_record_set
    if stored is None or change.old_record_set is None:
        return False
    if context.is_online:
        return holds.is_owner(stored, context)
    old = Claim(change.old_record_set)
    return not old.is_preview and not any(contest.excludes(old, owner) for owner in contest.owners)


def _list_doubts(contest: Contest, claim: Claim, context: PlanContext) -> Iterator[str]:
    if not context.sees_all and claim in contest.admitted and any(old.type != claim.type for old in contest.gone):
        yield UNSEEN
