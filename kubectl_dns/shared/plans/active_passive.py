"""Marks the changes that a passive cluster does not publish, and warns if a Zone or pipeline leaves its group."""

from collections.abc import Iterator
from dataclasses import replace

from kubectl_dns.objects import active_passive
from kubectl_dns.objects.models import Zone
from kubectl_dns.objects.source_kinds import items
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange
from kubectl_dns.shared.plans.context import PlanContext
from kubectl_dns.shared.plans.draft import PlanDraft, is_made
from kubectl_dns.shared.plans.manifests import InputResource, ManifestKey, Manifests
from libdnsapi.api.advice.admission_warnings import RECORD_STAYS
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS, DNS_PROVIDERS
from libdnsapi.api.meta import ObjectKey

REMOVED = "Without spec.activePassive, a passive cluster creates missing names and obeys adoption. Uninstall it first."
JOINS = "Only the active cluster of this group publishes the Zone's records, and that may be another or none."
SUCCEEDS = (
    "If no cluster is active, or one with the same global.clusterName, this one may become active by itself and take "
    "over that cluster's names. Cannot tell that before the Zone exists."
)
PRICE = "Any new cluster with this Zone, its credentials and the same global.clusterName will take its names."
NO_RECEIPTS = "Without activation: Automatic, a rebuilt cluster needs `kubectl dns activate` to get its names back."


def add_role_notes(draft: PlanDraft) -> None:
    """Say what this cluster's role means for each change of a Zone or RecordSet."""
    for change in filter(is_made, draft.list_changes()):
        if change.place:
            zone = _find_zone(change.place.zone, change.key.namespace, draft.context)
            draft.put(_mark_passive(change, zone, change.place.name))
        elif change.key.kind == "Zone":
            draft.put(_note_zone(change, draft.context))


def _note_zone(change: PlannedChange, context: PlanContext) -> PlannedChange:
    group = _read_group(change.new_zone)
    if change.after:
        change = change.with_notes(*_describe_activation(change.old_zone, change.new_zone))
    if change.after and group != _read_group(change.old_zone):
        return change.with_notes(JOINS) if group else change.warned(REMOVED)

    zone = _find_zone(change.key.object_key, change.key.namespace, context)
    passive = active_passive.explain_passive(zone)
    if passive and change.after:
        return change.with_notes(passive)  # an edit of ownNames does publish records
    return _mark_passive(change, zone)


def _describe_activation(old: Zone | None, new: Zone | None) -> list[str]:
    """Return the notes of a Zone that gets or loses `activation: Automatic`. Only a new one activates itself."""
    was_automatic = active_passive.is_automatic(old)
    if active_passive.is_automatic(new) and not was_automatic:
        return [SUCCEEDS, PRICE] if old is None else [PRICE]
    if was_automatic and _read_group(new) and not active_passive.is_automatic(new):
        return [NO_RECEIPTS]
    return []


def _read_group(zone: Zone | None) -> str:
    return zone.spec.active_passive.group if zone and zone.spec.active_passive else ""


def _find_zone(key: ObjectKey, namespace: str, context: PlanContext) -> Zone | None:
    return context.zone(key) or context.known_zones(namespace).get(key)


def _mark_passive(change: PlannedChange, zone: Zone | None, name: str = "") -> PlannedChange:
    """Return a change as one without effect here, if this cluster is passive for its Zone or relative name."""
    explanation = active_passive.explain_passive(zone, name)
    if not explanation:
        return change
    if active_passive.is_activating_itself(zone):
        return change.with_notes(explanation)
    notes = (note for note in change.notes if RECORD_STAYS not in note)
    return replace(change, is_passive=True, notes=(f"{explanation} Here, this changes nothing in DNS.", *notes))


def warn_of_pipelines(new: Manifests, context: PlanContext) -> Iterator[PlannedChange]:
    """Yield a change for each pipeline that takes the field from its Zones. Its other edits are not planned."""
    for kind in (CLUSTER_DNS_PROVIDERS, DNS_PROVIDERS):
        for key, manifest in new.inputs.get(InputResource(kind.group, kind.plural), {}).items():
            before = context.find_previous(kind, key)
            if items(before, "spec", "activePassive") and not items(manifest, "spec", "activePassive"):
                yield PlannedChange(PlannedAction.CHANGE, ManifestKey(kind.kind, *key)).warned(REMOVED)
