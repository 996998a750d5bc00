# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""The demo of Google Cloud DNS and a managed pipeline: the chart's controller, a key in a Secret, the emulator."""

import pytest

from e2e.emulators import client
from e2e.emulators.client import state
from e2e.emulators.google.tokens import key_file
from e2e.emulators.google.world import PROJECT, TOKEN_PREFIX
from e2e.leaks import leaks_in
from e2e.stack import Stack, demo
from e2e.stack.providers import google
from e2e.suite.cluster import Cluster
from e2e.suite.managed_pipelines import ADDRESS, DOMAIN, NAME, published

pytest_plugins = ("e2e.suite.sources_process",)


@pytest.mark.usefixtures("sources")
def test_the_example_and_a_pipeline_publish_at_cloud_dns_and_leave_nothing(cluster: Cluster, stack: Stack) -> None:
    with google.running(stack, cluster.kube) as url:
        result = google.run(cluster.kube, url)
        assert (len(result.rows), result.missing) == (4, ())
        claims = [one for one in demo.documents(google.EXAMPLE) if one["kind"] != "Namespace"]
        demo.remove(cluster.kube, claims, print)
        assert state(url)["zones"] == []

        client.control(url, "POST", "/zones", {"name": "internal", "domain": DOMAIN, "visibility": "private"})
        before = state(url)["zones"]
        spec = {"type": "google", "config": {"google-project": PROJECT, "google-zone-visibility": "private"}}
        with published(cluster, google.NAMESPACE, spec, {"key.json": key_file()}):
            (zone,) = state(url)["zones"]
            assert [one["rrdatas"] for one in zone["rrsets"] if one["name"] == f"{NAME}."] == [[ADDRESS]]
        assert state(url)["zones"] == before
    log = stack.layout.log(google.CONTROLLER).read_text()
    assert leaks_in(log) + leaks_in(log, {"the project": PROJECT, "a token": TOKEN_PREFIX}) == []
