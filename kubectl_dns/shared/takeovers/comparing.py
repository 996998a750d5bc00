"""Has Zones compared with their providers."""

import time

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.client.patience import PatientCluster
from kubectl_dns.objects import reading, zone_actions, zone_facts
from kubectl_dns.objects.active_passive import needs_activation
from kubectl_dns.objects.models import Zone
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import RECONCILE_REQUEST_ANNOTATION
from libdnsapi.api.status.active_passive import Role
from libdnsapi.api.status.states import State, summarise

PAUSE_SECONDS = 0.25
RECOVERY_SECONDS = 10.0


def compare_zones(cluster: Cluster, keys: list[ObjectKey], patience: float) -> dict[ObjectKey, str]:
    """Request whole comparisons, and return why some are missing. A Zone that is down must not hold up the others."""
    began = time.monotonic()
    cluster = PatientCluster(cluster, began + patience)
    for key in keys:
        zone_actions.annotate(cluster, "zones", key, {RECONCILE_REQUEST_ANNOTATION: cluster.now().isoformat()})

    failures = {}
    for key in keys:
        while zone := reading.find_object(cluster, Zone, key):
            request = zone.metadata.annotations.get(RECONCILE_REQUEST_ANNOTATION, "")  # a later one is as good
            if zone.status.handled_reconcile_request == request:
                break
            waited = time.monotonic() - began
            cause = _explain_outage(zone)
            if waited >= patience or (cause and waited >= RECOVERY_SECONDS):
                failures[key] = f"it was not compared. {cause or 'Run: ' + spell_dns('check')}"
                break
            time.sleep(PAUSE_SECONDS)
    return failures


def _explain_outage(zone: Zone) -> str:
    """Return why a Zone may not answer, or "". The conflict of a missing publisher is no such cause."""
    if cause := zone_facts.why_unread(zone):
        return cause
    summary = summarise(zone.document)
    if summary.state is State.CONFLICT and needs_activation(zone):
        return ""
    return summary.message


def has_role(zone: Zone, role: Role) -> bool:
    """Return True if a Zone's status has this role."""
    status = zone.status.active_passive
    return status is not None and status.role == role
