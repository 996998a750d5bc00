"""Finds the Challenges that wait for another client's ACME token, which may be left over."""

import re
from collections.abc import Iterator

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims, reading
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult
from kubectl_dns.shared.installation.finding import Finding
from kubectl_dns.terminal.commands import spell_kubectl
from kubectl_dns.terminal.errors import RequestError
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import ACME_CHALLENGE_LABEL, GROUP, REMOVE_TOKENS_ANNOTATION
from libdnsapi.api.reasons import Reason

PAGE = "how-to/certificates.md"
SELECTOR = f"{ACME_CHALLENGE_LABEL}=true"
_PERMISSION = re.compile(rf"{re.escape(REMOVE_TOKENS_ANNOTATION)}=([0-9a-f]+)$")


def findings(cluster: Cluster) -> Iterator[Finding]:
    """Yield a warning for each Zone with blocked tokens. The line about records already reports missing rights."""
    try:
        listed = reading.list_objects(cluster, RecordSet, selector=SELECTOR)
    except RequestError:
        return
    blocked: dict[ObjectKey, list[RecordSet]] = {}
    for claim in listed:
        if claims.has_tokens(claim) and _read_conflict(claim):
            blocked.setdefault(claim.zone_key, []).append(claim)
    for zone in sorted(blocked):
        yield _report_blocked(zone, blocked[zone])


def _read_conflict(claim: RecordSet) -> str:
    for condition in claim.status.conditions:
        if condition.reason == Reason.PROVIDER_CONFLICT:
            return condition.message
    return ""


def _report_blocked(zone: ObjectKey, waiting: list[RecordSet]) -> Finding:
    """Name the records that one command can remove or, if there are none, those that need the provider's tools."""
    offers = {claim.status.fqdn or claim.spec.name: _PERMISSION.search(_read_conflict(claim)) for claim in waiting}
    codes = {name: offer[1] for name, offer in offers.items() if offer}
    message = f"certificates wait for TXT records that no RecordSet owns, at {', '.join(sorted(codes or offers))}. "
    if not codes:
        return Finding("acme-tokens", ExplanationResult.WAIT, f"{message}Look at them at the provider", PAGE)
    target = f"zones.{GROUP}", zone.name, "--namespace", zone.namespace
    request = f"{REMOVE_TOKENS_ANNOTATION}={','.join(sorted(codes.values()))}"
    hint = spell_kubectl("annotate", *target, "--overwrite", request, "--field-manager=dnsapi")
    advice = "They are ACME tokens. If no other client uses them, they are left over, and this command removes them"
    return Finding("acme-tokens", ExplanationResult.WAIT, message + advice, PAGE, hint)
