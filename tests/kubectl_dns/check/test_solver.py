"""The line of the ACME solver in `kubectl dns check`."""

from dataclasses import dataclass
from http import HTTPStatus
from typing import cast

import pytest

from kubectl_dns.check import solver
from kubectl_dns.client.cluster import Cluster, ClusterAnswer
from kubectl_dns.terminal.errors import RequestError
from tests.docs.test_links import ROOT


@dataclass
class Discovery:
    """A cluster that answers the solver's discovery with this status."""

    status: int

    def request(self, method: str, path: str) -> ClusterAnswer:
        """Answer or refuse."""
        assert (method, path) == ("GET", "/apis/acme.dns.appthrust.io/v1alpha1")
        if self.status != HTTPStatus.OK:
            raise RequestError("no", self.status)
        return ClusterAnswer({})


@pytest.mark.parametrize(("status", "results"), [(404, []), (200, ["ok"]), (503, ["fail"]), (403, ["unknown"])])
def test_only_an_installed_solver_has_a_line(status: int, results: list[str]) -> None:
    assert [one.result for one in solver.findings(cast("Cluster", Discovery(status)))] == results


def test_an_unavailable_solver_is_reported_with_its_effect_and_the_usual_cause() -> None:
    (found,) = solver.findings(cast("Cluster", Discovery(503)))

    assert "no namespace can finish deletion" in found.message
    assert "firewall" in found.message
    assert (ROOT / "docs" / found.page).is_file()
