"""`explain` and `check` pass on a pipeline's note that its deletions wait."""

from collections.abc import Iterator
from math import inf

import pytest

from kubectl_dns.commands.check import pipelines
from libdnsapi.api.meta import ObjectKey
from libdnsapi.testing.faults import Fault, refused
from tests.kubectl_dns.shared.problems.faults import APP, HOST
from tests.kubectl_dns.shared.problems.installation import TEAM, Installation, explain
from tests.sources_controller.world import HTTP_ROUTES, INGRESSES

NOTE = "deletions wait because the sources cannot list HTTPRoute.gateway.networking.k8s.io"


def read_output(cluster: Installation) -> tuple[str, str]:
    checked = " ".join(finding.message for finding in pipelines.findings(cluster))
    return " ".join(explain(HOST).out.split()), checked


@pytest.fixture
def cluster(monkeypatch: pytest.MonkeyPatch) -> Iterator[Installation]:
    made = Installation(monkeypatch)
    yield made
    made.clock.close()


@pytest.mark.slow
def test_both_commands_name_the_kind_for_which_a_record_stays(cluster: Installation) -> None:
    cluster.add_pipeline()
    cluster.put(APP)
    cluster.run_sources()
    assert not any("deletions wait" in output for output in read_output(cluster))

    cluster.api.fail(Fault(refused(403, "Forbidden"), "list", HTTP_ROUTES, times=inf))
    cluster.run_sources()
    cluster.run(cluster.api.delete(INGRESSES, ObjectKey(TEAM, "app")))
    cluster.run()

    explained, checked = read_output(cluster)
    assert NOTE in explained
    assert NOTE in checked
    assert explain(HOST).status == 1
