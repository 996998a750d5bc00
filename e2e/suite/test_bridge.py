# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""The demo of the bridge and a managed pipeline: the chart's controller and rights, and the fake provider."""

import pytest

from e2e.emulators import client
from e2e.emulators.client import state
from e2e.stack import Stack, demo
from e2e.stack.providers import bridge
from e2e.suite.cluster import Cluster
from e2e.suite.managed_pipelines import ADDRESS, DOMAIN, NAME, corrected

pytest_plugins = ("e2e.suite.sources_process",)


@pytest.mark.usefixtures("sources")
def test_the_example_and_a_pipeline_publish_and_leave_only_the_witnesses(cluster: Cluster, stack: Stack) -> None:
    with bridge.running(stack, cluster.kube) as url:
        client.control(url, "POST", "/zones", {"domain": DOMAIN})
        witnesses = state(url)["records"]
        result = bridge.run(cluster.kube, url)
        assert (len(result.rows), result.missing) == (3, ())
        demo.remove(cluster.kube, [one for one in demo.documents(bridge.EXAMPLE) if one["kind"] != "Namespace"], print)
        assert state(url)["records"] == witnesses

        wrong, right = (
            {"type": "webhook", "config": {"webhook-instance": bridge.INSTANCE, "webhook-zones": f"{DOMAIN}={witness}"}}
            for witness in ("_dnspai/TXT", "_dnsapi/TXT")
        )
        with corrected(cluster, bridge.NAMESPACE, (wrong, right), "False/AuthFailed"):
            assert [one["targets"] for one in state(url)["records"] if one["dnsName"] == NAME] == [[ADDRESS]]
        assert state(url)["records"] == witnesses
