# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""The demo of Azure and a managed pipeline: the chart's controller, a client secret, and the emulator."""

import pytest

from e2e.emulators.azure.world import CLIENT, GROUP, SECRET, SUBSCRIPTION, TENANT
from e2e.emulators.client import state
from e2e.leaks import leaks_in
from e2e.stack import Stack, demo
from e2e.stack.providers import azure
from e2e.suite.cluster import Cluster
from e2e.suite.managed_pipelines import ADDRESS, DOMAIN, NAME, published

pytest_plugins = ("e2e.suite.sources_process",)
IDS = {"azure-subscription-id": SUBSCRIPTION, "azure-tenant-id": TENANT, "azure-client-id": CLIENT}


@pytest.mark.usefixtures("sources")
def test_the_example_and_a_pipeline_publish_at_azure_and_leave_nothing(cluster: Cluster, stack: Stack) -> None:
    with azure.running(stack, cluster.kube, DOMAIN) as url:
        before = state(url)["zones"]
        result = azure.run(cluster.kube, url)
        assert (len(result.rows), result.missing) == (6, ())
        claims = [one for one in demo.documents(azure.EXAMPLE) if one["kind"] != "Namespace"]
        demo.remove(cluster.kube, claims, print)
        assert state(url)["zones"] == before

        spec = {"type": "azure-private-dns", "config": {**IDS, "azure-resource-group": GROUP}}
        with published(cluster, azure.NAMESPACE, spec, {"clientSecret": SECRET}):
            found = [one["properties"] for zone in state(url)["zones"] for one in zone["recordSets"]]
            assert [one["aRecords"] for one in found if one["fqdn"] == f"{NAME}."] == [[{"ipv4Address": ADDRESS}]]
        assert state(url)["zones"] == before
    log = stack.layout.log(azure.CONTROLLER).read_text()
    assert leaks_in(log) + leaks_in(log, {**IDS, "the secret": SECRET, "a token": "emulated-token"}) == []
