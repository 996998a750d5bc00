"""An installation with every provider, its Prometheus, and another operator beside it."""

import os
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest

from e2e.guard.fixtures import only_loopback
from e2e.kube import Document
from e2e.monitoring.pods import Pods
from e2e.monitoring.prometheus import Prometheus
from e2e.monitoring.stranger import running_stranger
from e2e.nameservers.bind import Bind
from e2e.stack import Stack, charts, sources
from e2e.stack.providers import azure, bridge, cloudflare, google, rfc2136
from e2e.suite.cluster import Cluster
from e2e.suite.conftest import cluster

__all__ = ["cluster", "only_loopback"]


def _rule_groups(folder: Path) -> list[Document]:
    """Return the alerts of a release that has all which the stack runs."""
    values: Document = {name: {"enabled": True} for name in ("cloudflare", "google", "azure", "rfc2136")}
    instance = {"identityNamespaces": [bridge.NAMESPACE], "webhook": {"image": {"repository": "none", "tag": "v1"}}}
    values["bridge"] = {"enabled": True, "instances": {bridge.INSTANCE: instance}}
    values["global"] = {"prometheusRule": {"enabled": True}}
    rendered = charts.render(values, folder / "values.json")
    (rule,) = (document for document in rendered.documents if document["kind"] == "PrometheusRule")
    return list(rule["spec"]["groups"])


@pytest.fixture
def pods(cluster: Cluster, tmp_path: Path) -> Iterator[Pods]:
    """Run each provider's example. Prometheus starts last, so it finds a whole installation."""
    stack, kube = Stack.open(Path(os.environ["DNSAPI_STACK"])), cluster.kube
    with ExitStack() as started:
        sources.start_from_values(stack)
        cloudflare.run(kube, started.enter_context(cloudflare.running(stack, kube)))
        google.run(kube, started.enter_context(google.running(stack, kube)))
        azure.run(kube, started.enter_context(azure.running(stack, kube)))
        bridge.run(kube, started.enter_context(bridge.running(stack, kube)))
        server = Bind(tmp_path / "bind", pids=stack.layout.pids, zones=["quickstart.example.com"])
        server.start()
        started.enter_context(rfc2136.controller(stack))
        rfc2136.run(kube, server, print)

        stranger_port = started.enter_context(running_stranger())
        prometheus = Prometheus.start(_rule_groups(tmp_path), tmp_path, stack.layout.pids)
        found = Pods(stack, prometheus, stranger_port)
        found.discover()
        yield found
