"""`kubectl dns wait` outlasts a crash of the API server. The test has a control plane of its own."""

import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager
from pathlib import Path

import pytest

from e2e.controlplane import ControlPlane, find_binaries
from e2e.kube import Kube
from e2e.polling import eventually
from e2e.toolchain import daemons
from tests.apiserver.definitions import install
from tests.apiserver.manifests import RECORD_SET, changed
from tests.apiserver.program import condition, needs_kubectl, tell, tenant

pytestmark = [pytest.mark.apiserver, pytest.mark.nightly("It stops and starts the API server.")]
TEAM = "pears"
LIVE = [condition("Accepted", "True", "Accepted"), condition("Programmed", "True", "Programmed")]


@pytest.fixture
def plane(tmp_path: Path) -> Iterator[ControlPlane]:
    needs_kubectl()
    started = ControlPlane.start(tmp_path / "plane", find_binaries(), audit=True)
    try:
        yield started
    finally:
        started.stop()


def count_polls(plane: ControlPlane, name: str) -> int:
    lines = (plane.directory / "logs" / "audit.log").read_text().splitlines()
    return sum(f'/recordsets/{name}"' in line and '"verb":"get"' in line for line in lines)


@contextmanager
def start_wait(plane: ControlPlane, name: str, *arguments: str) -> Iterator[subprocess.Popen[str]]:
    """Start `wait` for a RecordSet, and go on when it has finished a poll."""
    options = ["--timeout=3m", f"--namespace={TEAM}", f"--kubeconfig={plane.kubeconfig}"]
    command = [sys.executable, "-m", "dnsapi", "wait", name, *arguments, *options]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as waiting:  # noqa: S603 — ours
        try:
            eventually(lambda: count_polls(plane, name) > 3, what=f"the polls for {name}")
            yield waiting
        finally:
            waiting.kill()


def test_waits_succeed_after_a_restart_and_not_because_of_it(plane: ControlPlane) -> None:
    with closing(Kube(plane.kubeconfig)) as kube:
        install(kube, namespaces=(TEAM,))
        late, later, old = (
            kube.apply(changed(RECORD_SET, metadata__name=name, metadata__namespace=TEAM))
            for name in ("late", "later", "old")
        )
        as_team = tenant(kube, TEAM)

    with ExitStack() as stack:
        goals = (["late"], ["later", as_team], ["old", "--for=gone", as_team])
        waits = [stack.enter_context(start_wait(plane, *arguments)) for arguments in goals]

        server = daemons.running("kube-apiserver", plane.directory)
        assert server is not None
        daemons.kill(server)
        for waiting in waits:
            assert waiting.stderr is not None
            assert any("is repeated until the timeout" in line for line in waiting.stderr)
        ControlPlane.revive(plane.directory)
        assert [waiting.poll() for waiting in waits] == [None, None, None]

        with closing(Kube(plane.kubeconfig)) as kube:
            tell(kube, late, conditions=LIVE)
            tell(kube, later, conditions=LIVE)
            kube.request("DELETE", kube.path(old["apiVersion"], old["kind"], TEAM, "old"))

        errors = [waiting.communicate()[1] for waiting in waits]
        assert [waiting.returncode for waiting in waits] == [0, 0, 0], errors
