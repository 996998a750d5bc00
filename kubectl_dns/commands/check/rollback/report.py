"""Reads all objects, and reports their hazards. It only reads, so it needs neither webhook nor controllers."""

from collections import defaultdict
from collections.abc import Iterator

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.commands.check import solver
from kubectl_dns.commands.check.rollback import rules
from kubectl_dns.commands.check.rollback.hazards import OF_RELEASE, WARNINGS, Hazard
from kubectl_dns.objects import ledgers
from kubectl_dns.objects.claims import Document
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult
from kubectl_dns.shared.installation.finding import Finding, some
from kubectl_dns.terminal.commands import complete_advice
from libdnsapi.api.externaldns.names import EXTERNALDNS_GROUP, EXTERNALDNS_VERSION

PAGE = "how-to/rollback.md"
PIPELINES = f"{EXTERNALDNS_GROUP}/{EXTERNALDNS_VERSION}"


def findings(cluster: Cluster, release: str) -> Iterator[Finding]:
    """Yield a failure for each object that needs work, and a warning for each lost feature.

    Raises RequestError if a kind cannot be listed: a partial answer could hide a hazard.
    """
    found = defaultdict[Hazard, set[str]](set)
    for title, hazards in _judged(cluster):
        for hazard in filter(hazards.get, OF_RELEASE[release]):
            found[hazard].add(title)
    for hazard in filter(found.get, Hazard):
        name, titles = hazard.name.lower().replace("_", "-"), sorted(found[hazard])
        advice = complete_advice(hazard.value)
        if hazard in WARNINGS:
            yield Finding(name, ExplanationResult.WAIT, f"{some(titles)}: {advice}")
        else:
            yield from (Finding(name, ExplanationResult.FAIL, f"{title}: {advice}") for title in titles)
    if found.keys() <= WARNINGS:
        yield Finding("rollback", ExplanationResult.OK, f"no object of dnsapi blocks a rollback to {release}", PAGE)
    else:
        yield Finding("rollback", ExplanationResult.INFO, "resolve the failures before you roll back", PAGE)


def _judged(cluster: Cluster) -> Iterator[tuple[str, rules.Hazards]]:
    zones, record_sets = cluster.list("zones"), cluster.list("recordsets")
    pipelines = [one for kind in ("dnsproviders", "clusterdnsproviders") for one in cluster.list(kind, group=PIPELINES)]
    yield (
        f"APIService {solver.SOLVER_VERSION}.{solver.SOLVER_GROUP}",
        {Hazard.CERTIFICATES: any(solver.findings(cluster))},
    )
    yield from ((_title(one), rules.of_provider(one)) for one in cluster.list("providers"))
    yield from ((_title(one), rules.of_class(one)) for one in cluster.list("zoneclasses"))
    yield from ((_title(one), rules.of_zone(one)) for one in zones)
    yield from ((_title(one), rules.of_record_set(one)) for one in record_sets)
    yield from ((_title(one), rules.of_pipeline(one)) for one in pipelines)
    with_placeholders = [*filter(rules.has_placeholders, zones)]
    namespaces = cluster.list("namespaces", group="v1") if with_placeholders else []
    for zone in with_placeholders:
        for one in rules.find_dependents(zone, record_sets, namespaces):
            yield _title(one), {Hazard.PLACEHOLDER: True}
    for follower in (one for one in zones if "follows" in one["spec"]):
        yield from ((_title(one), {Hazard.FOLLOWER_IN_PIPELINE: rules.would_take(one, follower)}) for one in pipelines)
    for one in rules.without_orphans([*zones, *record_sets], pipelines):
        yield _title(one), {Hazard.INHERITED: rules.is_inherited(one)}
    for one in rules.copies_in_parents(rules.without_orphans(record_sets, pipelines), zones):
        yield _title(one), {Hazard.PARENT_ZONE: True}
    for claim in rules.find_beside_cnames(rules.without_orphans(record_sets, pipelines)):
        yield _title(claim), {Hazard.BESIDE_CNAME: True}
    for ledger in ledgers.grouped(one for kind in ledgers.RESOURCES.values() for one in cluster.list(kind)):
        yield f"Zone {'/'.join(ledger.key)}", rules.of_ledger(ledger)
        yield from ((_title(ledger.as_claim(item)), rules.of_item(item)) for item, _ in ledger.pairs())


def _title(one: Document) -> str:
    return f"{one['kind']} " + "/".join(filter(None, (one["metadata"].get("namespace"), one["metadata"]["name"])))
