"""Finds the Challenges that wait for another client's ACME token, which may be left over."""

import re
from collections.abc import Iterator

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims
from kubectl_dns.objects.claims import Document
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult
from kubectl_dns.shared.installation.finding import Finding
from kubectl_dns.terminal.commands import spell_kubectl
from kubectl_dns.terminal.errors import RequestError
from libdnsapi.api._acme import REMOVE_TOKENS_ANNOTATION
from libdnsapi.api.names import ACME_CHALLENGE_LABEL, GROUP
from libdnsapi.api.reasons import Reason

PAGE = "how-to/certificates.md"
_PERMISSION = re.compile(rf"{re.escape(REMOVE_TOKENS_ANNOTATION)}=([0-9a-f]+)$")


def findings(cluster: Cluster) -> Iterator[Finding]:
    """Yield a warning for each Zone with blocked tokens. The line about records already reports missing rights."""
    try:
        listed = cluster.list("recordsets", selector=f"{ACME_CHALLENGE_LABEL}=true")
    except RequestError:
        return
    blocked: dict[tuple[str, str], list[Document]] = {}
    for claim in filter(_conflict, filter(claims.has_tokens, listed)):
        blocked.setdefault(claims.zone_of(claim), []).append(claim)
    for zone, waiting in sorted(blocked.items()):
        yield _finding(zone, waiting)


def _conflict(claim: Document) -> str:
    said = claim.get("status", {}).get("conditions", ())
    return next((str(one.get("message", "")) for one in said if one.get("reason") == Reason.PROVIDER_CONFLICT), "")


def _finding(zone: tuple[str, str], waiting: list[Document]) -> Finding:
    """Name the records that one command can remove or, if there are none, those that need the provider's tools."""
    offers = ((one["status"].get("fqdn", one["spec"]["name"]), _PERMISSION.search(_conflict(one))) for one in waiting)
    found = dict(offers)
    codes = {name: offer[1] for name, offer in found.items() if offer}
    message = f"certificates wait for TXT records that no RecordSet owns, at {', '.join(sorted(codes or found))}. "
    if not codes:
        return Finding("acme-tokens", ExplanationResult.WAIT, f"{message}Look at them at the provider", PAGE)
    target = f"zones.{GROUP}", zone[1], "--namespace", zone[0]
    request = f"{REMOVE_TOKENS_ANNOTATION}={','.join(sorted(codes.values()))}"
    hint = spell_kubectl("annotate", *target, "--overwrite", request, "--field-manager=dnsapi")
    advice = "They are ACME tokens. If no other client uses them, they are left over, and this command removes them"
    return Finding("acme-tokens", ExplanationResult.WAIT, message + advice, PAGE, hint)
