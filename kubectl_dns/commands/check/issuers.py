"""Mistakes in the ClusterIssuers that use dnsapi's solver, and issuers that share their ACME accounts."""

from collections.abc import Iterator, Sequence

from pydantic import ValidationError

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import reading
from kubectl_dns.objects.models import Zone
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult
from kubectl_dns.shared.installation.finding import Finding
from kubectl_dns.terminal import output
from kubectl_dns.terminal.errors import NOT_FOUND, RequestError
from kubectl_dns.terminal.output import join_first
from libdnsapi.acme.challenge import SOLVER
from libdnsapi.acme.issuers import CLUSTER_ISSUERS, ISSUERS, Issuer, IssuerSolver
from libdnsapi.acme.placement import Unsolvable, record_for, zone_problem
from libdnsapi.api.meta import ObjectKey, ResourceType
from libdnsapi.dns.names import is_subdomain

ID = "acme-issuers"
PAGE = "how-to/certificates.md"
_FAIL = ExplanationResult.FAIL
_WARN = ExplanationResult.WAIT


def findings(cluster: Cluster) -> Iterator[Finding]:
    """Yield a finding for each mistake, or one that says that there is none."""
    try:
        issuers = _listed(cluster, CLUSTER_ISSUERS)
        zones = reading.index_by_key(reading.list_objects(cluster, Zone))
    except (RequestError, ValidationError) as error:
        yield _unread(error)
        return
    ours = [issuer for issuer in issuers if issuer.acme.has_our_solver]
    found: list[Finding] = []
    for issuer in issuers:
        found += _mistakes(issuer, zones)
    found += _shared_accounts(ours, issuers)
    try:
        found += _copied_keys(ours, _listed(cluster, ISSUERS) if ours else [])
    except (RequestError, ValidationError) as error:
        found.append(_unread(error))
    users = output.count(len(ours), "ClusterIssuer uses", "ClusterIssuers use")
    yield from found or [Finding(ID, ExplanationResult.OK if ours else ExplanationResult.INFO, f"{users} the solver")]


def _listed(cluster: Cluster, resource: ResourceType) -> list[Issuer]:
    try:
        return [*map(Issuer.model_validate, cluster.list(resource.plural, group=resource.api_version))]
    except RequestError as error:
        if error.status != NOT_FOUND:  # cert-manager may be installed later
            raise
        return []


def _unread(error: RequestError | ValidationError) -> Finding:
    message = error.message if isinstance(error, RequestError) else "an issuer or a Zone has an unknown form"
    return Finding(ID, ExplanationResult.UNKNOWN, message)


def _shared_accounts(ours: Sequence[Issuer], issuers: Sequence[Issuer]) -> Iterator[Finding]:
    for other in issuers:
        solvers = other.acme.solvers
        if solvers and all(solver.ours for solver in solvers):
            continue
        if other.acme.has_our_solver and any(solver.selector.match_labels for solver in solvers):
            message = (
                f"ClusterIssuer {other.metadata.name} chooses between dnsapi and other solvers by labels, so Orders "
                "with any labels need the _acme-challenge rule. Give the other solvers their own ClusterIssuer and key"
            )
            yield Finding(ID, _WARN, message, PAGE)
        names = [issuer.metadata.name for issuer in ours if issuer is not other and issuer.shares_account(other)]
        if names:
            message = (
                f"ClusterIssuer {other.metadata.name} shares its ACME account with {join_first(names)}, so its Orders "
                f"for names in your Zones also need the _acme-challenge rule. Give {other.metadata.name} a new key in "
                "spec.acme.privateKeySecretRef"
            )
            yield Finding(ID, _WARN, message, PAGE)


def _copied_keys(ours: Sequence[Issuer], namespaced: Sequence[Issuer]) -> Iterator[Finding]:
    for issuer in ours:
        if names := [str(other.key) for other in namespaced if other.shares_account(issuer)]:
            message = (
                f"Issuer {join_first(names)} has the account key of ClusterIssuer {issuer.metadata.name}, and so "
                f"gets certificates for the names of all teams. Give {issuer.metadata.name} a new key, and deactivate "
                "the old account at the certificate authority"
            )
            yield Finding(ID, _FAIL, message, PAGE)


def _mistakes(issuer: Issuer, zones: dict[ObjectKey, Zone]) -> Iterator[Finding]:
    for index, solver in enumerate(issuer.acme.solvers):
        texts = [*_wrong_name(solver), *(_wrong_config(solver, zones) if solver.ours else ())]
        if issuer.acme.has_our_solver:
            texts += _wrong_selector(solver)
        for text in texts:
            yield Finding(ID, _WARN, f"ClusterIssuer {issuer.metadata.name}, spec.acme.solvers[{index}]: {text}", PAGE)


def _wrong_name(solver: IssuerSolver) -> Iterator[str]:
    webhook = solver.dns01.webhook if solver.dns01 else None
    if webhook and not solver.ours and (webhook.group_name == SOLVER.group or webhook.solver_name == SOLVER.plural):
        yield f"dnsapi's solver has groupName: {SOLVER.group} and solverName: {SOLVER.plural}"


def _wrong_selector(solver: IssuerSolver) -> Iterator[str]:
    selector = solver.selector
    dotted = [name for name in (*selector.dns_names, *selector.dns_zones) if name != name.strip(".")]
    if dotted:
        yield f"cert-manager never matches {join_first(dotted)}. Remove the dot at the start or end"
    if capitals := [name for name in selector.dns_names if name != name.lower()]:
        yield f"cert-manager never matches {join_first(capitals)}. Write dnsNames in lower case"


def _wrong_config(solver: IssuerSolver, zones: dict[ObjectKey, Zone]) -> Iterator[str]:
    record = record_for("", "example.com", solver)
    selector = solver.selector
    if isinstance(record, Unsolvable):
        yield record.message
        return
    if record.is_delegated and not selector.has_names:
        yield "whoever may write config.recordName can order any name. Select by dnsNames or dnsZones"
    if record.zone is None or record.zone.namespace is None:
        yield "set config.zoneRef with its namespace, or another team's Zone can get the challenges"
        return

    key = record.zone.key("")
    zone = zones.get(key)
    if zone is None:
        yield f"Zone {key} does not exist. Set config.zoneRef to the namespace and name of a Zone object"
    elif problem := zone_problem(zone):
        yield f"Zone {key} {problem}"
    else:
        domain = zone.spec.domain_name
        selected = [record.fqdn] if record.is_delegated else selector.dns_names or selector.dns_zones
        if outside := [name for name in selected if not is_subdomain(name.lower().strip("."), domain)]:
            yield f"Zone {key} is for {domain}, and does not contain {join_first(outside)}"
