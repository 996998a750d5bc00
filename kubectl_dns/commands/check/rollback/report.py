"""Reads all objects, and reports their hazards. It only reads, so it needs neither webhook nor controllers."""

from collections import defaultdict
from collections.abc import Iterator, Sequence

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.commands.check import solver
from kubectl_dns.commands.check.rollback import rules
from kubectl_dns.commands.check.rollback.hazards import OF_RELEASE, WARNINGS, Hazard
from kubectl_dns.objects import ledgers, reading
from kubectl_dns.objects.models import Namespace, RecordSet, Stored, Zone, ZoneClass, ZoneUnit, ZoneUnitSlice
from kubectl_dns.objects.pipelines import ClusterDNSProvider, DNSProvider, Pipeline
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult
from kubectl_dns.shared.installation.finding import Finding, join_first
from kubectl_dns.shared.installation.kinds import Provider
from kubectl_dns.terminal.commands import complete_advice
from libdnsapi._acme.challenge import API_SERVICE

PAGE = "how-to/rollback.md"


def findings(cluster: Cluster, release: str) -> Iterator[Finding]:
    """Yield a failure for each object that needs work, and a warning for each lost feature.

    Raises RequestError if a kind cannot be listed: a partial answer could hide a hazard.
    """
    found = defaultdict[Hazard, set[str]](set)
    for title, hazards in _find_hazards(cluster):
        for hazard in filter(hazards.get, OF_RELEASE[release]):
            found[hazard].add(title)
    for hazard in filter(found.get, Hazard):
        name = hazard.name.lower().replace("_", "-")
        titles = sorted(found[hazard])
        advice = complete_advice(hazard.value)
        if hazard in WARNINGS:
            yield Finding(name, ExplanationResult.WAIT, f"{join_first(titles)}: {advice}")
        else:
            yield from (Finding(name, ExplanationResult.FAIL, f"{title}: {advice}") for title in titles)
    if found.keys() <= WARNINGS:
        yield Finding("rollback", ExplanationResult.OK, f"no object of dnsapi blocks a rollback to {release}", PAGE)
    else:
        yield Finding("rollback", ExplanationResult.INFO, "resolve the failures before you roll back", PAGE)


def _find_hazards(cluster: Cluster) -> Iterator[tuple[str, rules.Hazards]]:
    """Yield the title of each object with its hazards. An object can come more than once."""
    zones = reading.list_objects(cluster, Zone)
    record_sets = reading.list_objects(cluster, RecordSet)
    pipelines: list[Pipeline] = [
        *reading.list_objects(cluster, DNSProvider),
        *reading.list_objects(cluster, ClusterDNSProvider),
    ]
    has_solver = any(solver.findings(cluster))
    yield f"APIService {API_SERVICE}", {Hazard.CERTIFICATES: has_solver}

    for provider in reading.list_objects(cluster, Provider):
        yield _make_title(provider), rules.of_provider(provider)
    for zone_class in reading.list_objects(cluster, ZoneClass):
        yield _make_title(zone_class), rules.of_class(zone_class)
    for zone in zones:
        yield _make_title(zone), rules.of_zone(zone)
    for claim in record_sets:
        yield _make_title(claim), rules.of_record_set(claim)
    for pipeline in pipelines:
        yield _make_title(pipeline), rules.of_pipeline(pipeline)

    for claim in _find_placeholder_users(cluster, zones, record_sets):
        yield _make_title(claim), {Hazard.PLACEHOLDER: True}
    for stored, hazard in _find_hazards_of_sources(pipelines, zones, record_sets):
        yield _make_title(stored), {hazard: True}
    yield from _find_hazards_of_ledgers(cluster)


def _find_placeholder_users(
    cluster: Cluster, zones: Sequence[Zone], record_sets: Sequence[RecordSet]
) -> Iterator[RecordSet]:
    with_placeholders = [zone for zone in zones if rules.has_placeholders(zone)]
    namespaces = reading.list_objects(cluster, Namespace) if with_placeholders else []
    for zone in with_placeholders:
        yield from rules.find_dependents(zone, record_sets, namespaces)


def _find_hazards_of_sources(
    pipelines: Sequence[Pipeline], zones: Sequence[Zone], record_sets: Sequence[RecordSet]
) -> Iterator[tuple[Stored, Hazard]]:
    """Yield the objects that the sources of an older release would treat differently."""
    followers = [zone for zone in zones if zone.spec.follows]
    for pipeline in pipelines:
        if any(rules.would_take(pipeline, follower) for follower in followers):
            yield pipeline, Hazard.FOLLOWER_IN_PIPELINE

    maintained = rules.without_orphans(record_sets, pipelines)
    for stored in (*rules.without_orphans(zones, pipelines), *maintained):
        if rules.is_inherited(stored):
            yield stored, Hazard.INHERITED
    for claim in rules.copies_in_parents(maintained, zones):
        yield claim, Hazard.PARENT_ZONE
    for claim in rules.find_beside_cnames(maintained):
        yield claim, Hazard.BESIDE_CNAME


def _find_hazards_of_ledgers(cluster: Cluster) -> Iterator[tuple[str, rules.Hazards]]:
    units = reading.list_objects(cluster, ZoneUnit)
    slices = reading.list_objects(cluster, ZoneUnitSlice)
    for ledger in ledgers.group_objects([*units, *slices]):
        yield f"Zone {ledger.key}", rules.of_ledger(ledger)
        for row in ledger.rows():
            hazards = rules.of_item(row.item)
            if any(hazards.values()):  # a title costs a model, and most items need none
                yield _make_title(ledger.as_claim(row)), hazards


def _make_title(stored: Stored) -> str:
    return f"{stored.resource.kind} {stored.key}"
