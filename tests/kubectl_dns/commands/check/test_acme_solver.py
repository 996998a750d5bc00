"""The line of the ACME solver in `kubectl dns check`."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from http import HTTPStatus
from typing import cast

import pytest

from kubectl_dns.client.cluster import Cluster, ClusterAnswer
from kubectl_dns.commands.check import solver
from kubectl_dns.terminal.errors import RequestError
from tests.docs.pages import ROOT


@dataclass
class Discovery:
    """A cluster that answers the solver's discovery with this status."""

    status: int
    leader: str = "dnsapi-acme"

    def list(self, plural: str, _namespace: str = "", group: str = "", *_: str, **__: bool) -> Sequence[object]:
        """Return the one Lease that is held. There are no issuers and no Zones."""
        if plural in {"clusterissuers", "zones"}:
            return []
        assert (plural, group) == ("leases", "coordination.k8s.io/v1")
        spec = {"holderIdentity": "pod_1", "renewTime": self.now().isoformat(), "leaseDurationSeconds": 3600}
        return [{"metadata": {"namespace": "dns-system", "name": self.leader}, "spec": spec}]

    def now(self) -> datetime:
        """Return the server's time, which is far from this machine's."""
        return datetime(2020, 1, 1, tzinfo=UTC)

    def request(self, method: str, path: str) -> ClusterAnswer:
        """Answer or refuse."""
        assert (method, path) == ("GET", "/apis/acme.dns.appthrust.io/v1alpha1")
        if self.status != HTTPStatus.OK:
            raise RequestError("no", self.status)
        return ClusterAnswer({})


@pytest.mark.parametrize(
    ("status", "results"), [(404, []), (200, ["ok", "ok", "info"]), (503, ["fail"]), (403, ["unknown"])]
)
def test_only_an_installed_solver_has_a_line(status: int, results: list[str]) -> None:
    assert [one.result for one in solver.findings(cast("Cluster", Discovery(status)))] == results


@pytest.mark.parametrize(("leader", "result"), [("dnsapi-sources", "ok"), ("dnsapi-core", "fail")])
def test_a_solver_needs_a_controller_that_leads(leader: str, result: str) -> None:
    _, found, _ = solver.findings(cast("Cluster", Discovery(200, leader)))

    assert (found.id, found.result) == ("dnsapi-acme", result)


def test_an_unavailable_solver_is_reported_with_its_effect_and_the_usual_cause() -> None:
    (found,) = solver.findings(cast("Cluster", Discovery(503)))

    assert "no namespace can finish deletion" in found.message
    assert "firewall" in found.message
    assert (ROOT / "docs" / found.page).is_file()
