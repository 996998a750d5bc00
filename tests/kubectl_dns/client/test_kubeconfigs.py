"""Kubeconfigs that work with kubectl work here, and their token goes only to their server's URL."""

import os
import pty
import shutil
import subprocess
import sys
import tempfile
import threading
from collections.abc import Iterator
from pathlib import Path

import psutil
import pytest

from e2e.polling import eventually
from kubectl_dns.client.cluster import connect
from kubectl_dns.client.proxy import Proxy
from kubectl_dns.inputs.options import ConnectionOptions, namespace_of
from kubectl_dns.terminal.errors import CommandError
from tests.apiserver.program import Program, needs_kubectl
from tests.kubectl_dns.gateway import Gateway

ZONES = "/apis/dns.appthrust.io/v1alpha1/zones"
EXEC = "client.authentication.k8s.io/v1"
AT_A_TERMINAL = """
import os, sys
os.login_tty(0)
from kubectl_dns.client.cluster import connect
with connect(sys.argv[1:]) as cluster:
    cluster.list("zones")
"""


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Gateway]:
    needs_kubectl()
    with Gateway(tmp_path_factory.mktemp("gateway")) as made:
        threading.Thread(target=made.serve_forever, args=(0.01,), daemon=True).start()
        yield made
        made.shutdown()


@pytest.fixture
def gateway(server: Gateway) -> Gateway:
    server.seen.clear()
    return server


def script(path: Path, text: str) -> Path:
    path.write_text(f"#!/bin/sh\n{text}\n")
    path.chmod(0o700)
    return path


@pytest.mark.slow
@pytest.mark.parametrize("path", ["", "/", "/k8s/clusters/c-1", "/k8s/clusters/c-1/"])
def test_requests_go_below_the_path_of_the_server(gateway: Gateway, tmp_path: Path, path: str) -> None:
    with connect([f"--kubeconfig={gateway.kubeconfig(tmp_path, path)}"]) as cluster:
        assert cluster.list("zones") == []

    assert gateway.seen == [(gateway.host + path.rstrip("/") + ZONES, "Bearer mine")]


def test_the_token_does_not_follow_a_redirect(gateway: Gateway, tmp_path: Path) -> None:
    flags = [f"--kubeconfig={gateway.kubeconfig(tmp_path, '/moved')}"]
    with connect(flags) as cluster, pytest.raises(CommandError, match="redirect"):
        cluster.list("zones")

    assert [url for url, _ in gateway.seen] == [f"{gateway.host}/moved{ZONES}"]


@pytest.mark.slow
@pytest.mark.parametrize(("mode", "source"), [("Always", ""), ("IfAvailable", ""), ("Never", "</dev/tty")])
def test_a_sign_in_plugin_can_ask_at_the_terminal(gateway: Gateway, tmp_path: Path, mode: str, source: str) -> None:
    answer = f'{{"apiVersion": "{EXEC}", "kind": "ExecCredential", "status": {{"token": "%s"}}}}'
    plugin = script(tmp_path / "sign-in", f"read -r code {source} && printf '{answer}' \"$code\"")
    user = {"exec": {"apiVersion": EXEC, "command": str(plugin), "interactiveMode": mode}}
    keyboard, terminal = pty.openpty()
    os.write(keyboard, b"123456\n")
    command = [sys.executable, "-c", AT_A_TERMINAL, f"--kubeconfig={gateway.kubeconfig(tmp_path, user=user)}"]
    done = subprocess.run(command, stdin=terminal, check=False, timeout=120)  # noqa: S603 — this very Python
    os.close(keyboard)
    os.close(terminal)

    assert (done.returncode, gateway.seen) == (0, [(gateway.host + ZONES, "Bearer 123456")])


def test_a_long_folder_for_temporary_files_is_no_obstacle(
    gateway: Gateway, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (long := tmp_path / ("ä" * 60)).mkdir()
    monkeypatch.setattr(tempfile, "tempdir", str(long))

    with connect([f"--kubeconfig={gateway.kubeconfig(tmp_path)}"]) as cluster:
        assert cluster.list("zones") == []
        assert cluster.path.parent.stat().st_mode & 0o077 == 0

    assert (cluster.path.parent.exists(), list(long.iterdir())) == (False, [])


def has_ended(pid: int) -> bool:
    try:
        return psutil.Process(pid).status() == psutil.STATUS_ZOMBIE
    except psutil.NoSuchProcess:
        return True


def test_a_wrapper_of_kubectl_is_heard_and_leaves_no_process(
    gateway: Gateway, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    started = f'{shutil.which("kubectl")} "$@" & echo $! >{tmp_path}/pid'
    script(tmp_path / "kubectl", f"echo using 1.32; {started}; wait")
    monkeypatch.setenv("PATH", f"{tmp_path}{os.pathsep}{os.environ['PATH']}")

    with Proxy([f"--kubeconfig={gateway.kubeconfig(tmp_path)}"]) as socket:
        assert socket.is_socket()

    assert capsys.readouterr().err == "using 1.32\n"
    eventually(lambda: has_ended(int((tmp_path / "pid").read_text())))


def test_only_the_context_names_the_namespace(gateway: Gateway, tmp_path: Path) -> None:
    extensions = [{"name": "tool", "extension": {"namespace": "other"}}]

    assert (
        namespace_of(ConnectionOptions((f"--kubeconfig={gateway.kubeconfig(tmp_path, extensions=extensions)}",)))
        == "team"
    )


@pytest.mark.slow
def test_release_connects_as_kubectl_does(gateway: Gateway, tmp_path: Path) -> None:
    dns = Program(gateway.kubeconfig(tmp_path, "/k8s"))
    done = dns("release", "-n", "a", "--namespace=b", "--dry-run", "--context=x", "--token=given")

    assert (done.status, done.out.splitlines()[0]) == (0, f"Cluster: https://{gateway.host}/k8s"), done.err
    assert {(url.startswith(f"{gateway.host}/k8s/"), token) for url, token in gateway.seen} == {(True, "Bearer given")}
    assert [url.split("/")[-2] for url, _ in gateway.seen if url.endswith("/recordsets")] == ["a", "b"]
