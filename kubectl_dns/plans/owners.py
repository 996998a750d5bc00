"""Decides who owns each name after the whole plan. A dry run alone sees neither other manifests nor deletions."""

from collections.abc import Sequence

from kubectl_dns.client.cluster import conditions
from kubectl_dns.objects import claims
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.plans.changes import PlannedAction, PlannedChange, place_of
from kubectl_dns.plans.contests import Contest, decide
from kubectl_dns.plans.manifests import Key
from kubectl_dns.plans.pairs import PairRules
from kubectl_dns.plans.surroundings import Surroundings
from libdnsapi.api.condition_types import ConditionType
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION
from libdnsapi.api.reasons import Reason

UNSEEN = "You may not list all RecordSets. A RecordSet with this name in another namespace can still block it."
RETAINED = f"Its record stays in DNS, because {DELETION_POLICY_ANNOTATION} is Retain."


def judged(changes: Sequence[PlannedChange], rules: PairRules, around: Surroundings) -> list[PlannedChange]:
    """Refuse each RecordSet that will not get its name, and add notes about gaps and records that stay."""
    result = {one.key: one.noted(RETAINED) if _is_retained(one) else one for one in changes}
    names: dict[tuple[ZoneKey, str], Contest] = {}
    for one in (one for one in changes if one.key[0] == "RecordSet"):
        spec = one.before if one.is_refused or one.after is None else one.after
        if spec:
            zone, name, _ = place_of(one.key, spec)
            _enter(names.setdefault((zone, name), Contest(zone, name, rules)), one, spec, around)
    for contest in names.values():
        contest.is_protected = around.protected_zone(contest.zone) is not None
        _look_around(contest, result, around)
        decide(contest, result)
    return list(result.values())


def _enter(name: Contest, one: PlannedChange, spec: Document, around: Surroundings) -> None:
    """Add a RecordSet with the spec that it has after the plan. A refused change leaves the stored one as it is."""
    is_deleted = one.action is PlannedAction.DELETE and not one.is_refused
    if one.stored and _holds(one, name, around):
        (name.leaving if is_deleted else name.staying).append((one.key, spec))
    elif not is_deleted and (not one.is_refused or (one.action is not PlannedAction.NONE and _waits(one.stored or {}))):
        name.asking.append((_since(one.stored), (one.key, spec)))


def _waits(stored: Document) -> bool:
    """Return True if only the owner of its name keeps a RecordSet from being accepted."""
    return conditions(stored).get(ConditionType.ACCEPTED, {}).get("reason") == Reason.RECORD_SET_CONFLICT


def _holds(change: PlannedChange, name: Contest, around: Surroundings) -> bool:
    """Return True if an old manifest owns its name. Without a cluster, it does unless an earlier one conflicts."""
    if around.is_online:
        return claims.has_name(change.stored or {})
    return not any(name.in_the_way((change.key, change.before or {}), [*name.staying, *name.leaving]))


def _since(stored: Document | None) -> str:
    """Return a text that sorts by age. New objects come last, in the order of their files."""
    return "~" if stored is None else str(stored["metadata"].get("creationTimestamp", ""))


def _is_retained(one: PlannedChange) -> bool:
    if one.action is not PlannedAction.DELETE or one.is_refused or one.place is None or one.stored is None:
        return False
    return claims.deletion_policy(one.stored) == "Retain"


def _look_around(name: Contest, result: dict[Key, PlannedChange], around: Surroundings) -> None:
    """Add the cluster's other RecordSets that compete for a name, if the dry runs do not show who gets it.

    The webhook names only the first owner, and does not run a Provider's rules for pairs.
    """
    asking = [result[key] for _, (key, _) in name.asking]
    unsettled = [one for one in asking if name.leaving or one.preview is None or name.rules.has_rules(one.after or {})]
    namespaces = {one.key[1] for one in unsettled} | {key[1] for key, _ in name.leaving}
    found = (other for namespace in namespaces for other in around.record_sets(name.zone, name.name, namespace))
    for other in {claims.key_of(other): other for other in found}.values():
        key = ("RecordSet", *claims.key_of(other))
        if key in result:
            continue
        if claims.has_name(other):
            # Its deletion may wait for a long time, but it gives way within its namespace.
            gives_way = "deletionTimestamp" in other["metadata"] and any(one.key[1] == key[1] for one in asking)
            (name.leaving if gives_way else name.staying).append((key, other["spec"]))
        elif _waits(other):
            name.asking.append((_since(other), (key, other["spec"])))
    for one in unsettled if not around.sees_all else ():
        if any(old[1].get("type") != (one.after or {}).get("type") for old in name.leaving):
            result[one.key] = one.noted(UNSEEN)
