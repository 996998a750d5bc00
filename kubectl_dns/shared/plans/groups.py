"""Checks how the members of a group affect each other after the plan."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects import claims, members
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.plans.changes import Place, PlannedAction, PlannedChange
from kubectl_dns.shared.plans.context import PlanContext
from kubectl_dns.shared.plans.draft import PlanDraft, is_made
from libdnsapi.api.meta import ObjectKey

WAITS = "The provider refuses such a group, so the change waits with ProviderConflict."
_EXCLUSIVE = ("failover", "latencyRegion", "geolocation")
"""The policies with one member for each value."""
_SHOWN = 10


class _Member(NamedTuple):
    set_identifier: str
    ttl: int | None
    routing: Document


type Group = dict[ObjectKey, _Member]


def add_group_notes(draft: PlanDraft) -> None:
    """Add notes to the first change of each group. The changes have their final verdicts."""
    by_place: dict[Place, list[PlannedChange]] = {}
    for change in sorted(draft.list_changes(), key=lambda change: change.key):
        if change.place and members.identifier(change.after or change.before or {}):
            by_place.setdefault(change.place, []).append(change)

    for place, changes in by_place.items():
        first = next(filter(is_made, changes), None)
        if first is None:
            continue
        before = _read_group(place, changes, first.key.namespace, draft.context)
        after = _apply_changes(before, changes)
        if misfits := list(_list_misfits(after)):
            draft.put(first.warned(*misfits))
        else:
            draft.put(first.with_notes(*_describe_shares(before, after)).warned(*_warn_of_only_standbys(after)))


def _read_group(place: Place, changes: Sequence[PlannedChange], namespace: str, context: PlanContext) -> Group:
    """Return a group before the plan. Without a cluster, the old manifests stand for it."""
    group: Group = {}
    if not context.is_online:
        for change in changes:
            if change.stored and change.old_record_set and change.key.namespace == namespace:
                group[change.key.object_key] = _read_member(change.old_record_set)
        return group

    for claim in context.record_sets(place.zone, place.name, namespace):
        is_member = claim.spec.type == place.type and bool(claim.spec.set_identifier)
        if is_member and claims.has_name(claim) and not claim.metadata.deleting:
            group[claim.key] = _read_member(claim)
    return group


def _apply_changes(before: Group, changes: Sequence[PlannedChange]) -> Group:
    """Return a group after the plan. A refused change leaves the stored member as it is."""
    after = dict(before)
    for change in changes:
        if change.is_refused:
            continue
        if change.action is PlannedAction.DELETE:
            after.pop(change.key.object_key, None)
        elif change.new_record_set:
            after[change.key.object_key] = _read_member(change.new_record_set)
    return after


def _read_member(claim: RecordSet) -> _Member:
    # An old manifest may have a number as its set identifier, which the model drops.
    set_identifier = members.identifier(claims.spec_document(claim))
    return _Member(set_identifier, claim.spec.ttl, members.read_routing(set_identifier, claim.spec.options))


def _list_routings(group: Group) -> list[Document]:
    return [member.routing for member in group.values()]


def _list_misfits(group: Group) -> Iterator[str]:
    routings = _list_routings(group)
    policies = sorted(name for name in members.POLICIES if any(name in routing for routing in routings))
    ttls = sorted({str(member.ttl) for member in group.values() if member.ttl})
    has_twins = len(set(map(members.described, routings))) < len(routings)
    if len(policies) > 1:
        yield f"The members have different routing policies: {', '.join(policies)}. {WAITS}"
    elif policies == ["weight"] and len(ttls) > 1:
        yield f"The weighted members have different TTLs: {', '.join(ttls)}. {WAITS}"
    elif policies and policies[0] in _EXCLUSIVE and has_twins:
        yield f"Two members have the same options.{policies[0]}. {WAITS}"


def _describe_shares(before: Group, after: Group) -> Iterator[str]:
    """Yield how weighted members divide the answers, if the plan changes that."""
    old = _compute_percentages(before)
    new = _compute_percentages(after)
    if not new or old == new:
        return
    names = sorted(old | new)
    parts = []
    for name in names[:_SHOWN]:
        earlier = f"{old.get(name, 0):g}% -> " if old else ""
        parts.append(f"{name} {earlier}{new.get(name, 0):g}%")
    end = ", ..." if len(names) > _SHOWN else "."
    yield f"Shares of these members: {', '.join(parts)}{end}"


def _warn_of_only_standbys(group: Group) -> Iterator[str]:
    routings = _list_routings(group)
    if _compute_percentages(group) and not any(routing.get("weight") for routing in routings):
        yield "All weights are 0, so all members get traffic, unless another cluster has a member with a weight."
    if [routing.get("failover") for routing in routings] == ["Secondary"]:
        yield "There is only a Secondary, so it gets all traffic, unless the Primary is managed elsewhere."


def _compute_percentages(group: Group) -> dict[str, float]:
    """Return the share of each weighted member. If all weights are 0, the shares are equal."""
    given = {member.set_identifier: member.routing.get("weight") for member in group.values()}
    weights = {name: weight for name, weight in given.items() if isinstance(weight, int) and weight >= 0}
    total = sum(weights.values())
    return {name: round(100 * (weight / total if total else 1 / len(weights)), 1) for name, weight in weights.items()}
