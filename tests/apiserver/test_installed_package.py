"""A package that was installed from a wheel sets up an empty cluster and serves it, far from any checkout."""

import json
import os
import subprocess
from functools import partial
from pathlib import Path

import pytest
import yaml

from e2e.kube import Kube
from e2e.polling import eventually
from e2e.stack.services import http_ok
from tests.package.installed import build, install


@pytest.mark.nightly("It builds and installs the package.")
def test_its_manifests_and_its_core_are_all_that_a_cluster_needs(kube: Kube, kubeconfig: Path, tmp_path: Path) -> None:
    installed = install(tmp_path / "env", str(build(tmp_path)))
    for command in ("crds", "providers"):
        for document in yaml.safe_load_all(installed.run("dnsapi", command).out):
            eventually(partial(kube.apply, document))
    options = ["--health-host=127.0.0.1", "--health-port=0", "--ports-file=ports", "--no-leader-elect"]
    environment = os.environ | {"KUBECONFIG": f"absent:{kubeconfig}"}
    core = subprocess.Popen([installed.commands / "dnsapi-core", *options], cwd=installed.folder, env=environment)  # noqa: S603 — ours
    try:
        ports = eventually(lambda: json.loads((installed.folder / "ports").read_text()))
        eventually(lambda: http_ok(f"http://127.0.0.1:{ports['health']}/readyz"))
    finally:
        core.terminate()
    assert core.wait() == 0
