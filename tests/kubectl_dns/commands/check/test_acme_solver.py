"""The line of the ACME solver in `kubectl dns check`."""

from datetime import UTC, datetime
from http import HTTPStatus

import pytest

from kubectl_dns.commands.check import solver
from tests.docs.pages import ROOT
from tests.kubectl_dns.connection.connection import Connection
from tests.kubectl_dns.connection.kinds import INSTALLED, make_kinds
from tests.kubectl_dns.connection.rights import Fault
from tests.kubectl_dns.connection.stores import DictionaryStore


def connect(status: int, leader: str = "dnsapi-acme") -> Connection:
    """Return a cluster that answers the solver's discovery with this status. It has one Lease, and no issuers."""
    now = datetime(2020, 1, 1, tzinfo=UTC)  # far from this machine's time
    spec = {"holderIdentity": "pod_1", "renewTime": now.isoformat(), "leaseDurationSeconds": 3600}
    lease = {"kind": "Lease", "metadata": {"namespace": "dns-system", "name": leader}, "spec": spec}
    issuers = make_kinds("cert-manager.io/v1", "ClusterIssuer", namespaced=False)
    served = [*INSTALLED, *issuers, *make_kinds("acme.dns.appthrust.io/v1alpha1", "Solver")]
    faults = [] if status == HTTPStatus.OK else [Fault("/apis/acme.dns.appthrust.io/v1alpha1", status)]
    return Connection(DictionaryStore(lease), served=served, faults=faults, writable=(), now=lambda: now)


@pytest.mark.parametrize(
    ("status", "results"), [(404, []), (200, ["ok", "ok", "info"]), (503, ["fail"]), (403, ["unknown"])]
)
def test_only_an_installed_solver_has_a_line(status: int, results: list[str]) -> None:
    assert [one.result for one in solver.findings(connect(status))] == results


@pytest.mark.parametrize(("leader", "result"), [("dnsapi-sources", "ok"), ("dnsapi-core", "fail")])
def test_a_solver_needs_a_controller_that_leads(leader: str, result: str) -> None:
    _, found, _ = solver.findings(connect(200, leader))

    assert (found.id, found.result) == ("dnsapi-acme", result)


def test_an_unavailable_solver_is_reported_with_its_effect_and_the_usual_cause() -> None:
    (found,) = solver.findings(connect(503))

    assert "no namespace can finish deletion" in found.message
    assert "firewall" in found.message
    assert (ROOT / "docs" / found.page).is_file()
