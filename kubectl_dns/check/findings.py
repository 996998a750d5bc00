"""What `kubectl dns check` finds in an installation. A finding names the page that helps."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime

from kubectl_dns import claims
from kubectl_dns.claims import Document
from kubectl_dns.cluster import Cluster
from kubectl_dns.errors import FORBIDDEN, NOT_FOUND, SERVER_FAULT, RequestError
from kubectl_dns.explain.explanation import ExplanationResult
from libdnsapi.api.names import API_VERSION, ROUTE53_GROUP, VERSION
from libdnsapi.api.states import CONDITIONS, State, summarise

KINDS = {"providers", "recordsets", "zoneclasses", "zones", "zoneunits", "zoneunitslices"}
LEASES = {"dnsapi-core": "DnsapiCoreAbsent", "dnsapi-route53": "DnsapiRoute53Absent"}
"""The lease of each controller that an installation needs, and its runbook."""
INVALID = 422


@dataclass(frozen=True, slots=True)
class Finding:
    """One line of the answer; `page` is a runbook or another page of the documentation."""

    id: str
    result: ExplanationResult
    message: str
    page: str = ""
    hint: str = ""
    """A command that shows more."""


def findings(cluster: Cluster, namespace: str) -> Iterator[Finding]:
    """Yield the findings, from the API to the claims. Objects that you may not read give `unknown`."""
    api = _api(cluster)
    yield api
    if api.result is ExplanationResult.FAIL:
        return
    yield _webhook(cluster, namespace)
    yield from _leases(cluster)
    yield _objects(cluster, "accounts", "route53identities", "Route53Identity", "runbooks/DnsapiRoute53Denied.md")
    yield _objects(cluster, "zones", "zones", "Zone", "runbooks/DnsapiZoneNotProgrammed.md")
    yield _claims(cluster, namespace)


def _api(cluster: Cluster) -> Finding:
    version = cluster.request("GET", "/version").document["gitVersion"]
    try:
        served = {one["name"] for one in cluster.request("GET", f"/apis/{API_VERSION}").document["resources"]}
    except RequestError as error:
        if error.status != NOT_FOUND:
            raise
        served = set()
    if missing := sorted(KINDS - served):
        return Finding(
            "api", ExplanationResult.FAIL, f"these kinds are not installed: {', '.join(missing)}", "how-to/install.md"
        )
    return Finding("api", ExplanationResult.OK, f"Kubernetes {version} serves our kinds")


def _webhook(cluster: Cluster, namespace: str) -> Finding:
    """Try a class of a Provider that does not exist: only the webhook refuses it."""
    page = "runbooks/DnsapiWebhookAbsent.md"
    provider = {"name": "absent.example", "version": "v1"}
    spec = {"provider": provider, "controllerName": "absent.example/x", "identityRef": {"name": "absent"}}
    spec |= {"parameters": {}, "allowedZones": {"namespaces": {"from": "Same"}}}
    probe = {"apiVersion": API_VERSION, "kind": "ZoneClass", "metadata": {"generateName": "check-"}, "spec": spec}
    path = f"/apis/{API_VERSION}/namespaces/{namespace}/zoneclasses?dryRun=All"
    try:
        cluster.request("POST", path, probe)
    except RequestError as error:
        if error.status == INVALID:
            return Finding("webhook", ExplanationResult.OK, "it answers")
        if error.status >= SERVER_FAULT:
            return Finding("webhook", ExplanationResult.FAIL, f"the API server cannot reach it: {error.message}", page)
        return Finding("webhook", ExplanationResult.UNKNOWN, error.message)
    return Finding(
        "webhook",
        ExplanationResult.FAIL,
        "the API server does not call it, so mistakes are found only after objects are stored",
        page,
    )


def _leases(cluster: Cluster) -> Iterator[Finding]:
    try:
        leases = cluster.list("leases", group="coordination.k8s.io/v1")
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
        yield from (Finding(name, ExplanationResult.UNKNOWN, "you may not list leases") for name in LEASES)
        return
    now = datetime.now(UTC)
    for name, page in LEASES.items():
        mine = [one for one in leases if one["metadata"]["name"] == name]
        yield leader(name, mine, now, f"runbooks/{page}.md")


def leader(name: str, leases: Sequence[Document], now: datetime, page: str) -> Finding:
    """Say whether a controller has a leader that is alive."""
    for lease in leases:
        spec = lease["spec"]
        renewed = datetime.fromisoformat(spec["renewTime"]) if spec.get("renewTime") else None
        if spec.get("holderIdentity") and renewed is not None:
            age = (now - renewed).total_seconds()
            if age <= spec.get("leaseDurationSeconds", 15):
                return Finding(name, ExplanationResult.OK, f"{spec['holderIdentity']} is the leader")
    return Finding(name, ExplanationResult.FAIL, "it has no leader" if leases else "it has never run", page)


def _objects(cluster: Cluster, id_: str, resource: str, kind: str, page: str) -> Finding:
    group = f"{ROUTE53_GROUP}/{VERSION}" if kind == "Route53Identity" else API_VERSION
    try:
        found = cluster.list(resource, group=group)
    except RequestError as error:
        if error.status not in {FORBIDDEN, NOT_FOUND}:
            raise
        return Finding(id_, ExplanationResult.UNKNOWN, f"you may not list {resource}, or they are not installed")
    wrong = [one for one in found if summarise(one, CONDITIONS[kind]).state is not State.LIVE]
    if not wrong:
        return Finding(id_, ExplanationResult.OK, f"{len(found)} of {len(found)} are ready")
    first, summary = wrong[0]["metadata"], summarise(wrong[0], CONDITIONS[kind])
    told = f"{len(wrong)} of {len(found)} are not ready: {first['namespace']}/{first['name']} {summary.reason}".rstrip()
    return Finding(id_, ExplanationResult.WAIT, told, page)


def _claims(cluster: Cluster, namespace: str) -> Finding:
    found, whole = claims.widest(cluster, "recordsets", namespace)
    states = Counter(summarise(one).state for one in found)
    where = "" if whole else f" of {namespace}"
    wrong = [f"{states[state]} {state}" for state in State if states[state] and state is not State.LIVE]
    if not wrong:
        return Finding("records", ExplanationResult.OK, f"{len(found)} RecordSets{where} are live")
    told = f"of {len(found)} RecordSets{where}: {', '.join(wrong)}"
    return Finding("records", ExplanationResult.WAIT, told, "how-to/kubectl-dns.md", "kubectl dns records --problems")
