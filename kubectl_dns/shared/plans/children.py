"""Checks `fromZone` in the plan: the child Zone must match, and its deletion ends the delegation."""

from dataclasses import replace

from kubectl_dns.objects import zone_facts
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange, record
from kubectl_dns.shared.plans.context import Absent
from kubectl_dns.shared.plans.draft import PlanDraft
from kubectl_dns.shared.plans.manifests import ManifestKey
from kubectl_dns.shared.plans.references import read_new_class
from kubectl_dns.shared.plans.replies import waits_for_child
from libdnsapi.api.meta import ObjectKey
from libdnsapi.rules.zones.followers import class_visibility
from libdnsapi.rules.zones.other_zones import ZoneVisibility

WITHDRAWN = "The {} record of RecordSet {} is withdrawn first, unless its deletion policy is Retain."


def check_child_zones(draft: PlanDraft) -> None:
    """Refuse a delegation whose child does not fit, and add notes if the child is missing or leaves."""
    for change in draft.list_changes():
        claim = None if change.is_refused else change.new_record_set
        if claim is not None and claim.child_key is not None:
            _check_child(change, claim, claim.child_key, draft)


def _check_child(change: PlannedChange, claim: RecordSet, key: ObjectKey, draft: PlanDraft) -> None:
    child = draft.by_key.get(ManifestKey("Zone", *key))
    if child is not None and child.is_refused:
        child = None  # the stored Zone stays as it is
    stored = draft.context.stored_zone(key)
    if child is not None and child.action is PlannedAction.DELETE:
        if not draft.context.is_online:  # otherwise the webhook has said it
            draft.put(child.with_notes(WITHDRAWN.format(claim.spec.type, claim.key)))
        return

    _, shown = record(change, draft.domains)
    assert shown is not None  # noqa: S101 — the change has a new spec
    domain = draft.domains.get(key)
    if shown.has_full_name and domain not in (None, shown.name):
        draft.put(_refuse(change, claim, f"Zone {key} has the domain {domain}, but this name is {shown.name}."))
    elif _is_private(stored, child, draft):
        draft.put(_refuse(change, claim, f"Zone {key} is private, and only a public Zone can be delegated to."))
    elif stored is Absent.MISSING and child is None:
        missing = f"Zone {key} does not exist. The RecordSet waits until it has {shown.followed}."
        if change.action is not PlannedAction.NONE:
            draft.put(change.with_notes(missing))
        elif change.stored_record_set and waits_for_child(change.stored_record_set):
            draft.put(_refuse(change, claim, missing))


def _refuse(change: PlannedChange, claim: RecordSet, why: str) -> PlannedChange:
    """Return a refused change, without the webhook's warning that says the same."""
    field = f"spec.{claim.spec.type.body}.fromZone"
    notes = tuple(note for note in change.notes if not note.startswith(field))
    return replace(change, notes=notes).refused(f"{field}: {why}")


def _is_private(stored: Zone | Absent, planned: PlannedChange | None, draft: PlanDraft) -> bool:
    """Return True if a Zone is private today, or if the plan has it and its ZoneClass, and the class is private."""
    if not isinstance(stored, Absent) and zone_facts.is_private(stored):
        return True
    if planned is None or planned.new_zone is None:
        return False
    zone_class = draft.by_key.get(ManifestKey("ZoneClass", *planned.new_zone.class_key))
    return zone_class is not None and class_visibility(read_new_class(zone_class)) is ZoneVisibility.PRIVATE
