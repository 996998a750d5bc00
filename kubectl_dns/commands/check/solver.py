"""Whether the API server reaches the ACME solver, and whether the controller for Challenges runs."""

from collections.abc import Iterator
from dataclasses import replace

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import reading
from kubectl_dns.objects.leases import Lease
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult
from kubectl_dns.shared.installation.finding import Finding
from kubectl_dns.shared.installation.leaders import SOURCES, leader
from kubectl_dns.terminal.commands import spell_kubectl
from kubectl_dns.terminal.errors import NOT_FOUND, SERVER_FAULT, RequestError
from libdnsapi.acme.challenge import API_SERVICE, SOLVER

DISCOVERY_PATH = f"/apis/{SOLVER.group}/{SOLVER.version}"
CONTROLLER = "dnsapi-acme"
"""The controller's Lease if it runs without the sources."""
UNAVAILABLE = Finding(
    "acme-solver",
    ExplanationResult.FAIL,
    "the API server cannot reach it, so certificates wait and no namespace can finish deletion. "
    "If the webhook runs, check that the firewall admits its port (webhook.acmePort, default 9444)",
    "troubleshooting.md",
)


def findings(cluster: Cluster) -> Iterator[Finding]:
    """Check the ACME solver, its controller and its issuers, if installed. API discovery needs no special rights."""
    try:
        cluster.request("GET", DISCOVERY_PATH)
    except RequestError as error:
        if error.status >= SERVER_FAULT:
            yield replace(UNAVAILABLE, hint=spell_kubectl("describe", "apiservice", API_SERVICE))
        elif error.status != NOT_FOUND:
            yield Finding(UNAVAILABLE.id, ExplanationResult.UNKNOWN, error.message)
    else:
        yield Finding(UNAVAILABLE.id, ExplanationResult.OK, "it responds")
        yield _check_controller(cluster)
        from kubectl_dns.commands.check import issuers  # noqa: PLC0415 — slow imports that only certificates need

        yield from issuers.findings(cluster)


def _check_controller(cluster: Cluster) -> Finding:
    try:
        listed = reading.list_objects(cluster, Lease)
    except RequestError as error:
        return Finding(CONTROLLER, ExplanationResult.UNKNOWN, error.message)
    leases = [lease for lease in listed if lease.metadata.name in {CONTROLLER, SOURCES}]
    return leader(CONTROLLER, leases, cluster.now(), "troubleshooting.md")
