"""Fixtures of the switch, a plugin of its modules: an installation at each provider, and the reader of the page."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from e2e.stack import Stack
from e2e.suite import manifests
from e2e.suite.cluster import Cluster
from e2e.suite.sources_examples import Applied
from e2e.switch.installation import NAMESPACE, Installation
from e2e.switch.providers import HOME, bind, cloudflare, route53, withdraw
from e2e.switch.reader import Reader


@pytest.fixture
def installation(
    request: pytest.FixtureRequest, cluster: Cluster, stack: Stack, applied: Applied, domain: str, tmp_path: Path
) -> Iterator[Installation]:
    """Yield an installation with an empty zone at the provider that the parameter names; without one, at Route 53."""
    providers = {
        "route53": route53(cluster, domain),
        "cloudflare": cloudflare(cluster, stack, domain),
        "bind": bind(stack, tmp_path / "bind", domain),
    }
    cluster.apply(manifests.namespace(NAMESPACE))
    with providers[getattr(request, "param", "route53")] as found:
        yield found
        withdraw(applied)


@pytest.fixture
def reader(cluster: Cluster, tmp_path: Path) -> Reader:
    """Return the reader of the page, with an empty folder."""
    (tmp_path / "desk").mkdir()
    # The local stack has no pods, from which the command would learn the namespace.
    own_words = {"--values-file": f"--pipeline-namespace {HOME} --values-file"}
    return Reader(cluster.kube.kubeconfig, tmp_path / "desk", own_words)
