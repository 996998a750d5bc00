"""Judges a source object whose name another RecordSet has. Several namespaces may serve paths of one host."""

from dataclasses import replace

from kubectl_dns.commands.plan.existing_content import compare_content
from kubectl_dns.objects import claims, members, problems
from kubectl_dns.objects.claims import Document
from kubectl_dns.objects.source_kinds import ADDRESS_TYPES
from kubectl_dns.shared.plans.changes import PlannedChange, PlanVerdict
from kubectl_dns.shared.plans.evaluation import Planned
from kubectl_dns.shared.plans.manifests import Key
from kubectl_dns.shared.plans.surroundings import Surroundings
from libdnsapi.api.externaldns._generated import is_generated

SHARED = "{} gives the same answer already. If it goes, this object gets the name."
CANNOT_TELL = "Cannot tell whether that one has the same values. If it has, the host works for both."


def judge_shared_hosts(planned: Planned, around: Surroundings) -> Planned:
    """Take back the refusal of each source object that gets the answer it asks for, or may get it."""
    changes, notes, domains = planned
    at_name: dict[object, list[PlannedChange]] = {}
    for change in changes:
        if change.place:
            at_name.setdefault(change.place[:2], []).append(change)
    judged = []
    for change in changes:
        is_candidate = change.of_source and change.lacks_name and not members.identifier(change.after or {})
        judged.append(_judge(change, at_name[change.place[:2]], around) if is_candidate and change.place else change)
    return judged, notes, domains


def _judge(change: PlannedChange, at_name: list[PlannedChange], around: Surroundings) -> PlannedChange:
    assert change.place is not None and change.after is not None  # noqa: S101, PT018 — it asks for a record
    zone, name, type_ = change.place
    stored = {("RecordSet", *claims.key_of(claim)): claim for claim in around.record_sets(zone, name, change.key[1])}
    owners = _find_owners(stored, at_name)
    owners.pop(change.key, None)

    for key, spec in owners.items():
        is_same_set = spec["type"] == type_ and not members.identifier(spec)
        if is_same_set and not change.lacks_address and compare_content(spec, change.after).has_same_answers:
            return _accept(change, f"RecordSet {'/'.join(key[1:])}")

    rivals = [key for key, spec in owners.items() if spec["type"] in (*ADDRESS_TYPES, type_) or type_ == "CNAME"]
    by_hand = [key for key in rivals if key in stored and not is_generated(stored[key])]
    if change.lacks_address and type_ in ADDRESS_TYPES:
        return replace(change, verdict=PlanVerdict.UNKNOWN).noted(CANNOT_TELL)
    if by_hand and len(rivals) == 1:
        return change.noted(f"To give the name to this object, delete RecordSet {'/'.join(by_hand[0][1:])}.")
    if rivals or around.sees_all:
        return change

    is_unedited = change.stored is not None and change.before == change.after
    if is_unedited and problems.has_shared_answer(change.stored or {}):
        return _accept(change, "Another namespace")
    return replace(change, verdict=PlanVerdict.UNKNOWN).noted(CANNOT_TELL) if type_ in ADDRESS_TYPES else change


def _find_owners(stored: dict[Key, Document], at_name: list[PlannedChange]) -> dict[Key, Document]:
    """Return the specs of the RecordSets that publish a record at a name after the plan."""
    owners = {}
    for key, claim in stored.items():
        if claims.record(claim, {}).is_published and "deletionTimestamp" not in claim["metadata"]:
            owners[key] = claim["spec"]
    for change in at_name:
        if change.is_refused or change.lacks_address or change.is_answered:
            continue
        owners.pop(change.key, None)
        if change.after is not None:
            owners[change.key] = change.after
    return owners


def _accept(change: PlannedChange, owner: str) -> PlannedChange:
    return replace(change.untried(), is_answered=True).warned(SHARED.format(owner))
