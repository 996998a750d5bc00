"""Marks the changes that a passive cluster does not publish, and warns if a Zone or pipeline leaves its group."""

from collections.abc import Iterator
from dataclasses import replace

from kubectl_dns.objects import active_passive
from kubectl_dns.objects.source_kinds import items
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange
from kubectl_dns.shared.plans.manifests import Manifests
from kubectl_dns.shared.plans.surroundings import Surroundings
from libdnsapi.api.admission_warnings import RECORD_STAYS
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS, DNS_PROVIDERS

REMOVED = "Without spec.activePassive, a passive cluster creates missing names and obeys adoption. Uninstall it first."
JOINS = "Only the active cluster of this group publishes the Zone's records, and that may be another or none."


def note_role(change: PlannedChange, around: Surroundings) -> PlannedChange:
    """Return a change with what this cluster's role means for it."""
    if change.is_refused or change.action is PlannedAction.NONE or not (change.place or change.key[0] == "Zone"):
        return change
    old, new = (list(items(spec, "activePassive", "group")) for spec in (change.before, change.after))
    if change.after and old != new:
        return change.noted(JOINS) if new else change.warned(REMOVED)
    key, name, _ = change.place or (change.key[1:], "", "")
    passive = active_passive.explain_passive(around.zone(key) or around.known_zones(change.key[1]).get(key), name)
    if not passive or (change.after and not change.place):  # an edit of ownNames does publish records
        return change.noted(passive) if passive else change
    notes = (note for note in change.notes if RECORD_STAYS not in note)
    return replace(change, is_passive=True, notes=(f"{passive} Here, this changes nothing in DNS.", *notes))


def warn_of_pipelines(new: Manifests, around: Surroundings) -> Iterator[PlannedChange]:
    """Yield a change for each pipeline that takes the field from its Zones. Its other edits are not planned."""
    for kind in (CLUSTER_DNS_PROVIDERS, DNS_PROVIDERS):
        for key, manifest in new.inputs.get((kind.group, kind.plural), {}).items():
            before = around.find_previous(kind, key)
            if items(before, "spec", "activePassive") and not items(manifest, "spec", "activePassive"):
                yield PlannedChange(PlannedAction.CHANGE, (kind.kind, *key)).warned(REMOVED)
