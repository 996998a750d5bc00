# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""The pods of a headless Service, read with the chart's rights."""

import pytest

from e2e.suite.cluster import Cluster
from e2e.suite.sources import EXTERNAL_DNS, document
from e2e.suite.sources_examples import Applied, await_records

pytest_plugins = ("e2e.suite.sources_process",)
pytestmark = pytest.mark.usefixtures("sources", "zone")


def test_a_pod_is_published_with_its_name_and_target(
    cluster: Cluster, applied: Applied, team: str, domain: str
) -> None:
    pipeline = {"type": "aws", "zones": {"refs": [{"name": "zone"}]}}
    pod = {
        "hostname": "one",
        "containers": [{"name": "db", "image": "none"}],
        "schedulingGates": [{"name": "never"}],  # a real node must not pull the image
    }
    members = {
        "apiVersion": "discovery.k8s.io/v1",
        "kind": "EndpointSlice",
        "metadata": {"namespace": team, "name": "db", "labels": {"kubernetes.io/service-name": "db"}},
        "addressType": "IPv4",
        "endpoints": [{"addresses": ["198.51.100.1"], "targetRef": {"kind": "Pod", "name": "db-0"}}],
    }
    cluster.kube.apply(document(EXTERNAL_DNS, "DNSProvider", team, "main", pipeline))
    cluster.kube.apply(
        {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"namespace": team, "name": "default"}}
    )
    cluster.kube.apply_all([document("v1", "Pod", team, "db-0", pod, target="203.0.113.50"), members])
    applied.apply(document("v1", "Service", team, "db", {"clusterIP": "None"}, hostname=f"db.{domain}", ttl="60"))

    await_records(cluster, {domain: {(f"{name}.{domain}", "A"): (60, ("203.0.113.50",)) for name in ("db", "one.db")}})
