"""Says why a Zone cannot be activated."""

from collections.abc import Iterator

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import active_passive, claims, ledgers, sharing, zone_facts
from kubectl_dns.shared.takeovers.takeovers import zone_status
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi.api._active_passive import Role
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION, PREVIEW_ANNOTATION
from libdnsapi.api.states import State, summarise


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
        said, is_unknown = summarise(zone), active_passive.read_role(zone).get("role") == Role.UNKNOWN
        if said.state not in {State.LIVE, State.PENDING} and not (is_unknown and said.state is State.CONFLICT):
            yield f"it is {said.state}. {said.message}"
