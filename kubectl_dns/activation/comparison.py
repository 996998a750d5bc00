"""Has Zones compared with their providers, and says why one cannot be activated."""

import time
from collections.abc import Sequence
from datetime import UTC, datetime

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims, ledgers, sharing, zone_facts
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.objects.zone_actions import annotate
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi.api._roles import Role
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION, PREVIEW_ANNOTATION, RECONCILE_REQUEST_ANNOTATION
from libdnsapi.api.reasons import Reason
from libdnsapi.api.states import CONDITIONS, State, summarise

PAUSE_SECONDS = 1.0
RECOVERY_SECONDS = 10.0
"""A request repeats failed calls. A Zone that fails gets this long, so that it does not hold up the others."""


def compare_zones(cluster: Cluster, zones: Sequence[Document], patience: float) -> dict[ZoneKey, str]:
    """Request whole comparisons and wait for them. Return the obstacle of each Zone, or ""."""
    obstacles = {claims.key_of(zone): _find_obstacle(cluster, zone) for zone in zones}
    waiting, began = [key for key, obstacle in obstacles.items() if not obstacle], time.monotonic()
    for key in waiting:
        annotate(cluster, "zones", key, {RECONCILE_REQUEST_ANNOTATION: datetime.now(UTC).isoformat()})
    while waiting:
        for key in waiting.copy():
            zone, waited = cluster.get("zones", key[1], key[0]), time.monotonic() - began
            obstacles[key] = zone_facts.why_unread(zone) or find_failure(zone)
            # Somebody else's later request is as good as ours.
            request = ledgers.annotations(zone).get(RECONCILE_REQUEST_ANNOTATION, "")
            is_compared = (zone.get("status") or {}).get("handledReconcileRequest") == request
            said = summarise(zone, CONDITIONS["Zone"])
            is_down = obstacles[key] or said.reason in {Reason.PROVIDER_IDENTITY_NOT_READY, Reason.PROVIDER_UNAVAILABLE}
            if is_compared or waited >= patience or (is_down and waited >= RECOVERY_SECONDS):
                waiting.remove(key)
                if not (is_compared or obstacles[key]):
                    obstacles[key] = f"it was not compared. {said.message or 'Run: ' + spell_dns('check')}"
        time.sleep(PAUSE_SECONDS if waiting else 0)
    return obstacles


def find_failure(zone: Document) -> str:
    """Return the message of a Zone that needs a repair, or "". An activation itself mends an unknown role."""
    said, role = summarise(zone, CONDITIONS["Zone"]), (zone.get("status") or {}).get("activePassive", {}).get("role")
    is_conflict = said.state is State.CONFLICT and role != Role.UNKNOWN
    return said.message if is_conflict or said.state in {State.REFUSED, State.FAILED} else ""


def _find_obstacle(cluster: Cluster, zone: Document) -> str:
    if "deletionTimestamp" in zone["metadata"]:
        return "it is being deleted."
    if zone_facts.allows(zone, PREVIEW_ANNOTATION):
        return "it is a preview. End the preview of its pipeline first."
    if zone_facts.is_paused(zone):
        return f"it is paused. First run: {spell_dns('resume', '/'.join(claims.key_of(zone)))}"
    if not zone_facts.allows(zone, ALLOW_ADOPTION_ANNOTATION) and sharing.is_shared(cluster, zone):
        return f"its zone is shared, so it needs {sharing.PERMISSION}."
    return ""
