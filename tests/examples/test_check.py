"""The job of examples/check fails for a wrong delegation or DS, with only the rights of its role."""

import os
import subprocess
import sys
from pathlib import Path

import dns.resolver
import pytest
import yaml

from kubectl_dns.client.cluster import Document
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.explain.records import resolver_at
from tests.kubectl_dns.connection.rights import Right
from tests.kubectl_dns.dnssec_zones import LAB, RIGHT, SERVER, WRONG, child
from tests.kubectl_dns.memory_cluster import MemoryCluster
from tests.kubectl_dns.name_server import serving

FILE = Path(__file__).parents[2] / "examples" / "check" / "cronjob.yaml"
_, ROLE, _, JOB = yaml.safe_load_all(FILE.read_text())
COMMAND = JOB["spec"]["jobTemplate"]["spec"]["template"]["spec"]["containers"][0]["command"]
RIGHTS = [Right(resources=rule["resources"], verbs=rule["verbs"]) for rule in ROLE["rules"]]


@pytest.mark.parametrize(
    ("zones", "name_server", "ds", "status", "said"),
    [
        ([child()], SERVER, [RIGHT], 0, "the public DS matches"),
        ([child()], "ns.elsewhere.example", [RIGHT], 1, "is delegated to ns.elsewhere.example"),
        ([child()], SERVER, [WRONG], 1, "the public DS fits no key"),
        ([child()], SERVER, None, 1, "no resolver answered"),
        ([], SERVER, [], 1, "No public Zone was checked"),
    ],
)
def test_the_job_passes_only_if_dns_agrees(  # noqa: PLR0913, PLR0917 — a row of the table, and two fixtures
    zones: list[Document],
    name_server: str,
    ds: list[str] | None,
    status: int,
    said: str,
    monkeypatch: pytest.MonkeyPatch,
    tmp_path: Path,
) -> None:
    MemoryCluster(monkeypatch, *zones, rights=RIGHTS)
    with serving({(LAB, "DS"): ds or [], (LAB, "NS"): [f"{name_server}."]}, "SERVFAIL" * (ds is None)) as server:
        monkeypatch.setattr(dns.resolver, "default_resolver", resolver_at(server))
        (tmp_path / "report").write_text(called(*COMMAND[-1].partition("|")[0].split()[1:]).out)
    # The command ran in this process, whose resolver is the test's. The job's shell gets what it printed.
    (tmp_path / "kubectl-dns").write_text(f"#!/bin/sh\ncat '{tmp_path}/report'\n")
    (tmp_path / "kubectl-dns").chmod(0o755)
    path = os.pathsep.join([str(tmp_path), str(Path(sys.executable).parent), os.defpath])

    done = subprocess.run(COMMAND, env={"PATH": path}, capture_output=True, text=True, check=False)  # noqa: S603 — ours

    assert (done.returncode, said in done.stdout + done.stderr) == (status, True)
