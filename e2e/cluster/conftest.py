"""Fixtures: the cluster that the environment names."""

import os
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from e2e.cluster.layout import Layout
from e2e.kube import Kube


@pytest.fixture(scope="module")
def layout() -> Layout:
    """Return the paths of the cluster."""
    return Layout(Path(os.environ["DNSAPI_CLUSTER"]))


@pytest.fixture
def kube(layout: Layout) -> Iterator[Kube]:
    """Yield a client with the administrator's rights."""
    with closing(Kube(layout.kubeconfig("admin"))) as client:
        yield client
