"""Checks whether the parent zones delegate to Zones. Queries run in parallel, because DNS may be blocked here."""

from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor, wait

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import reading, zone_facts
from kubectl_dns.objects.models import Zone
from kubectl_dns.shared.diagnosis.dns_queries import delegation, with_partners
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult, Step
from kubectl_dns.shared.installation.finding import Finding
from kubectl_dns.terminal import output
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, RequestError

AT_ONCE = 32
SECONDS = 5.0
"""The time limit for all queries together."""
DELEGATED = {ExplanationResult.OK: True, ExplanationResult.FAIL: False}


def asked(zones: Sequence[Zone]) -> list[Step]:
    """Return for each Zone whether it is delegated to its name servers; `unknown` if no resolver answered in time."""
    return in_parallel(lambda zone: with_partners(delegated(zone), zone, zones), zones)


def in_parallel(question: Callable[[Zone], Step], zones: Sequence[Zone]) -> list[Step]:
    """Ask DNS a question about each Zone."""
    with ThreadPoolExecutor(AT_ONCE) as pool:
        answers = [pool.submit(question, zone) for zone in zones]
        wait(answers, SECONDS)
        pool.shutdown(wait=False, cancel_futures=True)
    late = Step("delegation", ExplanationResult.UNKNOWN, "no resolver answered")
    return [late if answer.cancelled() else answer.result() for answer in answers]


def delegated(zone: Zone) -> Step:
    """Return whether a Zone is delegated to its name servers."""
    servers = zone_facts.name_servers(zone)
    if zone_facts.hides_name_servers(zone):
        return Step("delegation", ExplanationResult.UNKNOWN, "its provider reports no name servers")
    if not servers:
        return Step("delegation", ExplanationResult.UNKNOWN, "it has no name servers yet")
    return delegation(zone.spec.domain_name, servers)


def findings(cluster: Cluster) -> Iterator[Finding]:
    """Yield how many public Zones are delegated, with advice for the first one that is not."""
    try:
        listed = reading.list_objects(cluster, Zone)
    except RequestError as error:
        if error.status not in {FORBIDDEN, NOT_FOUND}:
            raise
        return
    public = [zone for zone in listed if not zone_facts.is_private(zone)]
    zones = [zone for zone in public if not zone_facts.hides_name_servers(zone)]
    if hidden := len(public) - len(zones):
        message = f"not checked for {output.count(hidden, 'Zone')} whose provider reports no name servers"
        yield Finding("delegation", ExplanationResult.INFO, message)
    if zones:
        yield _sum_up_delegations(asked(zones), "public Zones" if len(public) < len(listed) else "Zones")


def _sum_up_delegations(answers: Sequence[Step], noun: str) -> Finding:
    # A Zone whose leader or follower has the delegation does not count.
    steps = [step for step in answers if step.result is not ExplanationResult.INFO]
    right = sum(step.result is ExplanationResult.OK for step in steps)
    message = f"the parent zones delegate to {right} of {len(steps)} {noun}"
    if missing := [step for step in steps if step.result is ExplanationResult.FAIL]:
        return Finding("delegation", ExplanationResult.WAIT, f"{message}: {missing[0].message}", "how-to/zones.md")
    if right < len(steps):
        return Finding("delegation", ExplanationResult.UNKNOWN, f"{message}; no resolver answered about the others")
    return Finding("delegation", ExplanationResult.OK, message)
