"""Checks how the members of a group affect each other after the plan."""

from collections.abc import Iterator, Sequence

from kubectl_dns.objects import claims, members
from kubectl_dns.objects.claims import Document
from kubectl_dns.shared.plans.changes import Place, PlannedAction, PlannedChange
from kubectl_dns.shared.plans.manifests import Key
from kubectl_dns.shared.plans.surroundings import Surroundings

WAITS = "The provider refuses such a group, so the change waits with ProviderConflict."
_EXCLUSIVE = ("failover", "latencyRegion", "geolocation")
"""The policies with one member for each value."""
_SHOWN = 10
Group = dict[Key, Document]
"""The specs of the members."""


def noted(changes: Sequence[PlannedChange], around: Surroundings) -> list[PlannedChange]:
    """Add notes to the first change of each group. The changes have their final verdicts."""
    planned: dict[Place, list[PlannedChange]] = {}
    for one in sorted(changes, key=lambda one: one.key):
        if one.place and members.identifier(one.after or one.before or {}):
            planned.setdefault(one.place, []).append(one)
    result: dict[Key, PlannedChange] = {}
    for place, own in planned.items():
        if first := next((one for one in own if one.action is not PlannedAction.NONE and not one.is_refused), None):
            before, after = _groups(place, own, first.key[1], around)
            if misfits := list(_misfits(after)):
                result[first.key] = first.warned(*misfits)
            else:
                result[first.key] = first.noted(*_shares(before, after)).warned(*_only_standbys(after))
    return [result.get(one.key, one) for one in changes]


def _groups(place: Place, own: Sequence[PlannedChange], namespace: str, around: Surroundings) -> tuple[Group, Group]:
    """Return a group before and after the plan. A refused change leaves the stored member as it is."""
    before: Group = {
        ("RecordSet", *claims.key_of(one)): one["spec"]
        for one in around.record_sets(place[0], place[1], namespace)
        if one["spec"]["type"] == place[2] and members.identifier(one["spec"]) and claims.has_name(one)
        if "deletionTimestamp" not in one["metadata"]
    }
    if not around.is_online:
        before = {one.key: one.before for one in own if one.stored and one.before and one.key[1] == namespace}
    after = before | {one.key: one.after for one in own if one.after and not one.is_refused}
    gone = {one.key for one in own if one.action is PlannedAction.DELETE and not one.is_refused}
    return before, {key: spec for key, spec in after.items() if key not in gone}


def _misfits(group: Group) -> Iterator[str]:
    routings = [members.routing(spec) for spec in group.values()]
    policies = sorted({name for one in routings for name in members.POLICIES if name in one})
    ttls = sorted({str(spec["ttl"]) for spec in group.values() if spec.get("ttl")})
    if len(policies) > 1:
        yield f"The members have different routing policies: {', '.join(policies)}. {WAITS}"
    elif policies == ["weight"] and len(ttls) > 1:
        yield f"The weighted members have different TTLs: {', '.join(ttls)}. {WAITS}"
    elif policies and policies[0] in _EXCLUSIVE and len(set(map(members.described, routings))) < len(routings):
        yield f"Two members have the same options.{policies[0]}. {WAITS}"


def _shares(before: Group, after: Group) -> Iterator[str]:
    """Yield how weighted members divide the answers, if the plan changes that."""
    old, new = _percentages(before), _percentages(after)
    if not new or old == new:
        return
    names = sorted(old | new)
    parts = [f"{name} {f'{old.get(name, 0):g}% -> ' * bool(old)}{new.get(name, 0):g}%" for name in names[:_SHOWN]]
    yield f"Shares of these members: {', '.join(parts)}{', ...' if names[_SHOWN:] else '.'}"


def _only_standbys(group: Group) -> Iterator[str]:
    if _percentages(group) and not any(members.routing(spec).get("weight") for spec in group.values()):
        yield "All weights are 0, so all members get traffic, unless another cluster has a member with a weight."
    if [members.routing(spec).get("failover") for spec in group.values()] == ["Secondary"]:
        yield "There is only a Secondary, so it gets all traffic, unless the Primary is managed elsewhere."


def _percentages(group: Group) -> dict[str, float]:
    weights = {members.identifier(spec): members.routing(spec).get("weight") for spec in group.values()}
    numbers = {name: weight for name, weight in weights.items() if isinstance(weight, int) and weight >= 0}
    total = sum(numbers.values())
    return {name: round(100 * (weight / total if total else 1 / len(numbers)), 1) for name, weight in numbers.items()}
