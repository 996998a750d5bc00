# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""The example of a provider serves a zone beside Route 53's controller."""

import os
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from e2e.kube import load_documents
from e2e.polling import eventually
from e2e.protection import unprotect
from e2e.stack.installation import definitions
from e2e.suite.cluster import Cluster
from e2e.toolchain import daemons

EXAMPLE = Path(__file__).parents[2] / "examples" / "provider"


@pytest.fixture
def folder(cluster: Cluster, tmp_path: Path) -> Iterator[Path]:
    """Yield the folder with the zone files of a running provider."""
    kind, provider = load_documents((EXAMPLE / "definitions.yaml").read_text())
    definitions(cluster.kube, [kind])
    cluster.apply(provider)
    command = [sys.executable, str(EXAMPLE / "zonefiles.py"), "--root", str(tmp_path / "zones"), "--no-leader-elect"]
    command += ["--health-host", "127.0.0.1", "--health-port", "0", "--kubeconfig", os.environ["KUBECONFIG"]]
    environment = {"PATH": "/usr/bin:/bin", "PYTHONPATH": str(EXAMPLE.parents[1])}
    daemons.start("zonefiles", command, tmp_path, log=tmp_path / "log", env=environment, cwd=tmp_path)
    try:
        yield tmp_path / "zones" / "public"
    finally:
        daemons.stop_recorded("zonefiles", tmp_path)
        cluster.delete_when_unused(provider)
        cluster.delete(kind)


def test_the_example_writes_a_zone_file_and_removes_it_with_its_zone(cluster: Cluster, folder: Path) -> None:
    namespace, identity, zone_class, zone, record = load_documents((EXAMPLE / "zone.yaml").read_text())
    zone_class["spec"]["parameters"]["deleteFiles"] = True
    cluster.apply(namespace, identity, zone_class, zone, record)
    cluster.programmed(zone, record)
    file = folder / "files.example.zone"
    assert "www.files.example. 300 IN A 192.0.2.10" in file.read_text()

    unprotect(cluster.kube, zone)
    cluster.delete(record, zone)
    eventually(lambda: not file.exists(), what="the zone file deleted")
    cluster.delete(zone_class, identity, namespace)
