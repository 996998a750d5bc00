"""Says which records of a plan wait for an unmanaged record of another type at their name."""

from collections.abc import Sequence

from kubectl_dns.commands.plan import adoptions
from kubectl_dns.commands.plan.adoptions import ZoneTerms
from kubectl_dns.objects import unmanaged_names
from kubectl_dns.objects.inventory import Unmanaged
from kubectl_dns.shared.plans.changes import PlannedChange, PlanVerdict
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.rules.ownership.adoption import is_removable_type
from libdnsapi.rules.ownership.unmanaged_names import Answer

_WOULD_HIDE = "This CNAME would hide it. Turn on the proxy, or use an IP address or another name."


def judge_name(
    changes: Sequence[PlannedChange], at_name: Sequence[Unmanaged], owned: Sequence[RecordSetItem], terms: ZoneTerms
) -> list[PlannedChange]:
    """Return the changes at one name with their verdicts. `owned` are the ledger items that have a record there."""
    coming = [change for change in changes if change.verdict is PlanVerdict.ACCEPTED and not change.is_answered]
    managed = [item.to_json() for item in owned]
    adopted = {_read_set_key(change) for change in coming if change.adoption}
    unmanaged = []
    for existing in at_name:
        if (existing.record.type, existing.record.set_identifier) in adopted:
            managed.append(existing.spec)
        else:
            unmanaged.append(existing)
    # A new member beside another cluster's members gives this cluster an address at the name.
    group_types = {existing.record.type for existing in unmanaged if existing.record.set_identifier}
    managed += [change.after for change in coming if change.after and change.after.get("type") in group_types]

    coming_keys = {change.key for change in coming}
    # Most members of a group give the same kind of answer, so they share one look at the name.
    obstacles = dict[tuple[str, Answer], tuple[list[Unmanaged], list[RecordSetItem]]]()
    judged = []
    for change in changes:
        spec = change.after or {}
        namespace = change.key.namespace
        if change.key not in coming_keys or not unmanaged_names.is_team(namespace, terms.zone):
            judged.append(change)
            continue

        view = namespace, unmanaged_names.describe_answer(spec)
        if view not in obstacles:
            harmed = unmanaged_names.list_harmed(spec, unmanaged, managed)
            obstacles[view] = harmed, unmanaged_names.list_hidden(spec, namespace, owned)
        harmed, hidden = obstacles[view]
        if harmed:
            judged.append(_refuse(change, harmed[0], changes, terms))
        elif hidden:
            judged.append(change.refused(f"RecordSet {hidden[0].key} has {hidden[0].type} at this name. {_WOULD_HIDE}"))
        else:
            judged.append(change)
    return judged


def _read_set_key(change: PlannedChange) -> tuple[str, str]:
    spec = change.after or {}
    return str(spec.get("type")), str(spec.get("setIdentifier", ""))


def _asks_for(change: PlannedChange, existing: Unmanaged) -> bool:
    return _read_set_key(change) == (existing.record.type, existing.record.set_identifier)


def _refuse(
    change: PlannedChange, other: Unmanaged, at_name: Sequence[PlannedChange], terms: ZoneTerms
) -> PlannedChange:
    has = adoptions.describe_record(other)
    type_ = str((change.after or {}).get("type"))
    if type_ == "CNAME":
        return change.refused(f"{has} {_WOULD_HIDE}")

    if asking := [neighbour for neighbour in at_name if _asks_for(neighbour, other)]:
        advice = terms.advise_takeover(change)
        if any(adoptions.may_inherit(neighbour, other, terms) for neighbour in asking):
            return adoptions.doubt_receipt(change, other, advice)
    elif is_removable_type(type_):
        advice = terms.advise_takeover(change, replaces_other_types=True)
    else:
        advice = f"To get the name, also ask for its {other.record.type} record, which the Zone's owner can take over."
    if change.lacks_address:
        return adoptions.doubt_address(change, has, advice)
    return change.refused(f"{has} This {type_} would take some of its clients, so it waits.", advice)
