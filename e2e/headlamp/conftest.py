"""The stack's cluster, and the bundles that the tests run."""

import subprocess
from pathlib import Path

import pytest

from e2e.guard.fixtures import only_loopback
from e2e.suite.conftest import cluster
from tools.release.headlamp import PLUGIN

__all__ = ["cluster", "only_loopback"]


@pytest.fixture(scope="session")
def bundles(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a folder with the host page, and with the plugin's pure modules for Node."""
    folder = tmp_path_factory.mktemp("bundles")
    subprocess.run(["node", "test/build.mjs", folder], cwd=PLUGIN, check=True)  # noqa: S603, S607 — the user's Node
    return folder
