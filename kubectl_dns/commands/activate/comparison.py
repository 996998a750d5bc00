"""Says why a Zone cannot be activated."""

from collections.abc import Iterable

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import sharing, zone_facts
from kubectl_dns.objects.active_passive import needs_activation
from kubectl_dns.objects.ledgers import Ledger
from kubectl_dns.objects.models import Zone
from kubectl_dns.shared.takeovers.comparing import has_role
from kubectl_dns.shared.takeovers.takeovers import zone_status
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION, PREVIEW_ANNOTATION
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.active_passive import Role
from libdnsapi.api.status.states import State, summarise


def find_obstacle(cluster: Cluster, zone: Zone | None, ledger: Ledger | None) -> str:
    """Return the first thing that keeps the controller from a switch, or ""."""
    role = zone_status(ledger).active_passive if ledger else None
    if zone is None or ledger is None or role is None:
        message = summarise(zone.document).message if zone else ""
        return f"it has no role. {message or 'Run: ' + spell_dns('check')}"
    if zone_facts.allows(zone, PREVIEW_ANNOTATION):
        return "it is a preview. End the preview of its pipeline first."
    if zone_facts.is_paused(zone):
        return f"it is paused. First run: {spell_dns('resume', str(ledger.key))}"
    if ledger.is_being_restored:
        return f"its restore is not finished. First run: {spell_dns('restore', namespace=ledger.key.namespace)}"
    return "" if role.role == Role.ACTIVE else _find_obstacle_to_new_role(cluster, zone)


def waits_for_first_role(zone: Zone, zones: Iterable[Zone]) -> bool:
    """Return True for a new Zone whose zone does not exist yet, beside a passive Zone of its namespace and group."""
    is_new = zone.status.active_passive is None and zone.spec.adoption is None
    lacks_zone = summarise(zone.document).reason == Reason.EXTERNAL_RESOURCE_NOT_FOUND
    if not (is_new and lacks_zone):
        return False
    return any(has_role(other, Role.PASSIVE) for other in zones if _share_group(zone, other))


def _share_group(zone: Zone, other: Zone) -> bool:
    if zone.spec.active_passive is None or other.spec.active_passive is None:
        return False
    is_neighbour = zone.key.namespace == other.key.namespace
    return is_neighbour and zone.spec.active_passive.group == other.spec.active_passive.group


def _find_obstacle_to_new_role(cluster: Cluster, zone: Zone) -> str:
    if not zone_facts.allows(zone, ALLOW_ADOPTION_ANNOTATION) and sharing.is_shared(cluster, zone):
        return f"its zone is shared, so it needs {sharing.PERMISSION}."
    summary = summarise(zone.document)
    if summary.state in {State.LIVE, State.PENDING}:
        return ""
    if summary.state is State.CONFLICT and needs_activation(zone):
        return ""  # a missing publisher is a conflict that the switch mends
    return f"it is {summary.state}. {summary.message}"
