"""Compares the DS in public DNS with the signing of each Zone. No controller sees what a registrar publishes."""

from collections.abc import Iterator

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims, zone_facts
from kubectl_dns.objects.claims import Document
from kubectl_dns.shared.diagnosis.dns_queries import public_ds
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult as Result
from kubectl_dns.shared.diagnosis.explanation import Step
from kubectl_dns.shared.installation import delegations
from kubectl_dns.shared.installation.finding import Finding, some
from kubectl_dns.terminal import manual
from kubectl_dns.terminal.errors import NOT_FOUND, RequestError
from libdnsapi.api._dnssec import SigningState
from libdnsapi.dns._dnssec import fits


def findings(cluster: Cluster, namespace: str) -> Iterator[Finding]:
    """Yield one finding for each result, with the Zones that have it."""
    try:
        listed, _ = claims.widest(cluster, "zones", namespace)
    except RequestError as error:
        if error.status != NOT_FOUND:
            raise
        return
    zones = [one for one in listed if zone_facts.signing(one) and not zone_facts.is_private(one)]
    found: dict[Step, list[str]] = {}
    for zone, step in zip(zones, delegations.in_parallel(_asked, zones), strict=True):
        found.setdefault(step, []).append("/".join(claims.key_of(zone)))
    for step, names in found.items():
        yield Finding("ds", step.result, f"{some(names)}: {step.message}", manual.DNSSEC * step.stops)


def _asked(zone: Document) -> Step:
    domain, signing = zone["spec"]["domainName"], zone_facts.signing(zone)
    if signing is None or signing.keys is None:
        return Step("ds", Result.UNKNOWN, "the keys cannot be read")
    if (public := public_ds(domain)) is None:
        return Step("ds", Result.UNKNOWN, "no resolver answered")
    step = Step("ds", *_compared(domain, signing, public))
    # The advice would break a domain that other servers still answer for.
    if step.stops and delegations.delegated(zone).result is Result.FAIL:
        advice = "remove the public DS, and wait for its TTL," if public else "enter no DS"
        return Step("ds", Result.WAIT, f"{advice} before you delegate the domain to this Zone")
    return step


def _compared(domain: str, signing: zone_facts.ZoneSigning, public: tuple[str, ...]) -> tuple[Result, str]:
    enter = f"Enter this DS at the registrar or in the parent zone: {', '.join(signing.ds)}"
    is_ready = signing.state == SigningState.READY
    if public and not fits(domain, public, signing.keys):
        advice = enter if fits(domain, signing.ds, signing.keys) else "Remove it, or sign with its key again"
        return Result.FAIL, f"the public DS fits no key, so validating resolvers answer SERVFAIL. {advice}"
    if public and signing.state == SigningState.LEAVING:
        return Result.WAIT, "the public DS is still there. It must be gone before signing stops"
    offered = (key for key in signing.keys or () if fits(domain, signing.ds, [key]))
    if is_ready and not all(fits(domain, public, [key]) for key in offered):
        return Result.WAIT, f"the public DS {'lacks a key' if public else 'is missing'}. {enter}"
    return Result.OK, "the public DS matches" if public else f"there is no public DS, and signing is {signing.state}"
