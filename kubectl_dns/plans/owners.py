"""Who gets each name once the whole plan is applied. A dry run sees neither the other manifests nor the deletions."""

from collections.abc import Sequence

from kubectl_dns import claims
from kubectl_dns.claims import Document, ZoneKey
from kubectl_dns.cluster import conditions
from kubectl_dns.plans.changes import PlannedAction, PlannedChange, place_of
from kubectl_dns.plans.contests import Contest, decide
from kubectl_dns.plans.manifests import Key
from kubectl_dns.plans.pairs import PairRules
from kubectl_dns.plans.surroundings import Surroundings
from libdnsapi.api.condition_types import ConditionType
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION
from libdnsapi.api.reasons import Reason

UNSEEN = "You may not list all RecordSets. One of another namespace at this name can still block it."
RETAINED = f"Its record stays in DNS, because {DELETION_POLICY_ANNOTATION} is Retain."


def judged(changes: Sequence[PlannedChange], rules: PairRules, around: Surroundings) -> list[PlannedChange]:
    """Refuse each RecordSet that will not get its name, and add notes about gaps and records that stay."""
    result = {one.key: one for one in changes}
    names: dict[tuple[ZoneKey, str], Contest] = {}

    def at(key: Key, spec: Document) -> Contest:
        zone, name, _ = place_of(key, spec)
        return names.setdefault((zone, name), Contest(zone, name, rules))

    for one in changes:
        if one.key[0] != "RecordSet":
            continue
        if not (one.before and one.stored and _holds(one, at(one.key, one.before), around)):
            if one.after and not one.is_refused:
                at(one.key, one.after).asking.append((_since(one.stored), (one.key, one.after)))
        elif one.action is PlannedAction.DELETE and not one.is_refused:
            at(one.key, one.before).leaving.append((one.key, one.before))
            result[one.key] = one.noted(RETAINED) if _is_retained(one.stored) else one
        else:
            spec = one.before if one.is_refused or one.after is None else one.after
            at(one.key, one.before).staying.append((one.key, spec))
    for name in names.values():
        _look_around(name, result, around)
        decide(name, result)
    return list(result.values())


def _holds(change: PlannedChange, name: Contest, around: Surroundings) -> bool:
    """Without a cluster, an old manifest has its name unless an earlier one is in its way."""
    if around.is_online:
        return claims.has_name(change.stored or {})
    return not any(name.in_the_way((change.key, change.before or {}), [*name.staying, *name.leaving]))


def _since(stored: Document | None) -> str:
    """Return a text that sorts by age. New objects come last, in the order of their files."""
    return "~" if stored is None else str(stored["metadata"].get("creationTimestamp", ""))


def _is_retained(stored: Document) -> bool:
    annotations = stored["metadata"].get("annotations")
    return isinstance(annotations, dict) and annotations.get(DELETION_POLICY_ANNOTATION) == "Retain"


def _look_around(name: Contest, result: dict[Key, PlannedChange], around: Surroundings) -> None:
    """Add the stored RecordSets outside of the plan, if the webhook's answers do not settle this name.

    The webhook names only the first owner, and does not run a Provider's rules for pairs.
    """
    asking = [result[key] for _, (key, _) in name.asking]
    unsettled = [one for one in asking if name.leaving or one.preview is None or name.rules.has_rules(one.after or {})]
    found = (other for one in unsettled for other in around.record_sets(name.zone, name.name, one.key[1]))
    for other in {claims.key_of(other): other for other in found}.values():
        key = ("RecordSet", *claims.key_of(other))
        if key in result:
            continue
        if claims.has_name(other):
            # Its deletion may wait for a long time, but it gives way within its namespace.
            gives_way = "deletionTimestamp" in other["metadata"] and any(one.key[1] == key[1] for one in asking)
            (name.leaving if gives_way else name.staying).append((key, other["spec"]))
        elif conditions(other).get(ConditionType.ACCEPTED, {}).get("reason") == Reason.RECORD_SET_CONFLICT:
            name.asking.append((_since(other), (key, other["spec"])))
    for one in unsettled if not around.sees_all else ():
        if any(old[1]["type"] != (one.after or {})["type"] for old in name.leaving):
            result[one.key] = one.noted(UNSEEN)
