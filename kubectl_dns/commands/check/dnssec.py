"""Compares the DS in public DNS with the signing of each Zone. No controller sees what a registrar publishes."""

from collections.abc import Iterator

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import reading, zone_facts
from kubectl_dns.objects.models import Zone
from kubectl_dns.shared.diagnosis.dns_queries import public_ds
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult, Step
from kubectl_dns.shared.installation import delegations
from kubectl_dns.shared.installation.finding import Finding
from kubectl_dns.terminal import manual
from kubectl_dns.terminal.errors import NOT_FOUND, RequestError
from kubectl_dns.terminal.output import join_first
from libdnsapi.api.status.dnssec import SigningState
from libdnsapi.dns.dnssec import fits


def findings(cluster: Cluster, namespace: str) -> Iterator[Finding]:
    """Yield one finding for each result, with the Zones that have it."""
    try:
        listed = reading.list_visible(cluster, Zone, namespace)
    except RequestError as error:
        if error.status != NOT_FOUND:
            raise
        return
    zones = [zone for zone in listed if zone_facts.signing(zone) and not zone_facts.is_private(zone)]
    found: dict[Step, list[str]] = {}
    for zone, step in zip(zones, delegations.in_parallel(_asked, zones), strict=True):
        found.setdefault(step, []).append(str(zone.key))
    for step, names in found.items():
        yield Finding("ds", step.result, f"{join_first(names)}: {step.message}", manual.DNSSEC if step.stops else "")


def _asked(zone: Zone) -> Step:
    domain = zone.spec.domain_name
    signing = zone_facts.signing(zone)
    if signing is None or signing.keys is None:
        return Step("ds", ExplanationResult.UNKNOWN, "the keys cannot be read")
    if (public := public_ds(domain)) is None:
        return Step("ds", ExplanationResult.UNKNOWN, "no resolver answered")
    step = Step("ds", *_compared(domain, signing, public))
    # The advice would break a domain that other servers still answer for.
    if step.stops and delegations.delegated(zone).result is ExplanationResult.FAIL:
        advice = "remove the public DS, and wait for its TTL," if public else "enter no DS"
        return Step("ds", ExplanationResult.WAIT, f"{advice} before you delegate the domain to this Zone")
    return step


def _compared(domain: str, signing: zone_facts.ZoneSigning, public: tuple[str, ...]) -> tuple[ExplanationResult, str]:
    enter = f"Enter this DS at the registrar or in the parent zone: {', '.join(signing.ds)}"
    is_ready = signing.state == SigningState.READY
    if public and not fits(domain, public, signing.keys):
        advice = enter if fits(domain, signing.ds, signing.keys) else "Remove it, or sign with its key again"
        return ExplanationResult.FAIL, f"the public DS fits no key, so validating resolvers answer SERVFAIL. {advice}"
    if public and signing.state == SigningState.LEAVING:
        return ExplanationResult.WAIT, "the public DS is still there. It must be gone before signing stops"
    offered = (key for key in signing.keys or () if fits(domain, signing.ds, [key]))
    if is_ready and not all(fits(domain, public, [key]) for key in offered):
        return ExplanationResult.WAIT, f"the public DS {'lacks a key' if public else 'is missing'}. {enter}"
    if public:
        return ExplanationResult.OK, "the public DS matches"
    return ExplanationResult.OK, f"there is no public DS, and signing is {signing.state}"
