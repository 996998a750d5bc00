"""Has Zones compared with their providers, and says why one cannot be activated."""

import time
from collections.abc import Iterator

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims, ledgers, roles, sharing, zone_actions, zone_facts
from kubectl_dns.restores.takeovers import zone_status
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi.api._roles import Role
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION, PREVIEW_ANNOTATION, RECONCILE_REQUEST_ANNOTATION
from libdnsapi.api.states import State, summarise

PAUSE_SECONDS, RECOVERY_SECONDS = 1.0, 10.0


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
            is_down = said.state is not State.CONFLICT or roles.read_role(zone).get("role") != Role.UNKNOWN
            cause = zone_facts.why_unread(zone) or (said.message if is_down else "")
            if waited >= patience or (cause and waited >= RECOVERY_SECONDS):
                failures[key] = f"it was not compared. {cause or 'Run: ' + spell_dns('check')}"
                break
            time.sleep(PAUSE_SECONDS)
    return failures


def find_obstacles(cluster: Cluster, zone: claims.Document | None, ledger: ledgers.Ledger | None) -> Iterator[str]:
    """Yield what keeps the controller from a switch. An unknown role is a conflict that the switch mends."""
    if not (zone and ledger and (role := zone_status(ledger).get("activePassive", {}).get("role"))):
        yield f"it has no role. {summarise(zone or {}).message or 'Run: ' + spell_dns('check')}"
        return
    if zone_facts.allows(zone, PREVIEW_ANNOTATION):
        yield "it is a preview. End the preview of its pipeline first."
    if zone_facts.is_paused(zone):
        yield f"it is paused. First run: {spell_dns('resume', '/'.join(ledger.key))}"
    if ledgers.is_in_review(ledger.unit) or any(ledgers.is_unconfirmed(item) for item, _ in ledger.pairs()):
        yield f"its restore is not finished. First run: {spell_dns('restore', namespace=ledger.key[0])}"
    if role != Role.ACTIVE:
        if not zone_facts.allows(zone, ALLOW_ADOPTION_ANNOTATION) and sharing.is_shared(cluster, zone):
            yield f"its zone is shared, so it needs {sharing.PERMISSION}."
        said, is_unknown = summarise(zone), roles.read_role(zone).get("role") == Role.UNKNOWN
        if said.state not in {State.LIVE, State.PENDING} and not (is_unknown and said.state is State.CONFLICT):
            yield f"it is {said.state}. {said.message}"
