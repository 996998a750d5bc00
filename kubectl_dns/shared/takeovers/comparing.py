"""Has Zones compared with their providers."""

import time

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import active_passive, claims, ledgers, zone_actions, zone_facts
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi.api._active_passive import Role
from libdnsapi.api.names import RECONCILE_REQUEST_ANNOTATION
from libdnsapi.api.states import State, summarise

PAUSE_SECONDS = 1.0
RECOVERY_SECONDS = 10.0


def compare_zones(cluster: Cluster, keys: list[claims.ZoneKey], patience: float) -> dict[claims.ZoneKey, str]:
    """Request whole comparisons, and return why some are missing. A Zone that is down must not hold up the others."""
    began, failures = time.monotonic(), dict[claims.ZoneKey, str]()
    for key in keys:
        zone_actions.annotate(cluster, "zones", key, {RECONCILE_REQUEST_ANNOTATION: cluster.now().isoformat()})
    for key in keys:
        while zone := cluster.find("zones", key):
            request = ledgers.annotations(zone).get(RECONCILE_REQUEST_ANNOTATION, "")  # a later one is as good
            if zone.get("status", {}).get("handledReconcileRequest") == request:
                break
            said, waited = summarise(zone), time.monotonic() - began
            is_down = said.state is not State.CONFLICT or active_passive.read_role(zone).get("role") != Role.UNKNOWN
            cause = zone_facts.why_unread(zone) or (said.message if is_down else "")
            if waited >= patience or (cause and waited >= RECOVERY_SECONDS):
                failures[key] = f"it was not compared. {cause or 'Run: ' + spell_dns('check')}"
                break
            time.sleep(PAUSE_SECONDS)
    return failures
