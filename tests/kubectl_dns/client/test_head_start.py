"""kubectl starts during the imports, but no sign-in begins before the command is sure to need the cluster."""

import os
import subprocess
import sys
import threading
from collections.abc import Iterator
from pathlib import Path

import pytest

from e2e.polling import eventually
from kubectl_dns.client.cluster import connect
from kubectl_dns.client.head_start import head_start
from kubectl_dns.client.kubeconfig import has_only_stored_credentials
from kubectl_dns.inputs.options import ConnectionOptions, namespace_of
from kubectl_dns.start.command_line import needs_cluster, normalise
from kubectl_dns.terminal.errors import CommandError
from tests.apiserver.program import needs_kubectl
from tests.kubectl_dns.gateway import Gateway

STORED = "users: [{name: me, user: {token: mine}}]"
PLUGIN = "users: [{name: me, user: {exec: {command: sign-in}}}]"
KUBECTL = """\
#!{python}
import socket, sys
log = open({log!r}, "a", buffering=1)
print(sys.argv[1], file=log)
if sys.argv[1] == "config":
    sys.exit(print("team"))
server = socket.socket(socket.AF_UNIX)
server.bind(sys.argv[2].partition("=")[2])
server.listen()
print("Starting to serve on a socket", flush=True)
while True:
    with server.accept()[0] as client:
        path = client.recv(65536).split()[1].decode()
        print("kubectl has sent", path, file=sys.stderr, flush=True)
        print(path, file=log)
        client.sendall(b"HTTP/1.1 200 OK\\r\\nContent-Length: 2\\r\\n\\r\\n{{}}")
"""
"""Logs each call and each request."""


class Home:
    """A kubeconfig, and a kubectl that only keeps a log."""

    def __init__(self, folder: Path) -> None:
        self.kubeconfig = folder / "kubeconfig"
        self.kubeconfig.write_text(STORED)
        self._log = folder / "log"
        self._log.touch()
        (folder / "kubectl").write_text(KUBECTL.format(python=sys.executable, log=str(self._log)))
        (folder / "kubectl").chmod(0o700)

    def read_log(self) -> list[str]:
        return sorted(self._log.read_text().split())


@pytest.fixture
def home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Home:
    made = Home(tmp_path)
    monkeypatch.setenv("PATH", f"{tmp_path}{os.pathsep}{os.environ['PATH']}")
    monkeypatch.setenv("KUBECONFIG", str(made.kubeconfig))
    monkeypatch.delenv("_", raising=False)
    return made


@pytest.fixture
def gateway(tmp_path: Path) -> Iterator[Gateway]:
    needs_kubectl()
    with Gateway(tmp_path) as made:
        threading.Thread(target=made.serve_forever, args=(0.01,), daemon=True).start()
        yield made
        made.shutdown()


def test_a_command_takes_over_what_has_started(home: Home, capsys: pytest.CaptureFixture[str]) -> None:
    with head_start([], ""):
        eventually(lambda: home.read_log() == ["/version", "config", "proxy"])
        assert namespace_of(ConnectionOptions(())) == "team"
        with connect([]) as cluster:
            cluster.request("GET", "/apis")

    assert home.read_log() == ["/apis", "/version", "config", "proxy"]
    assert "kubectl has sent /apis" in capsys.readouterr().err
    assert not cluster.path.parent.exists()


def test_other_flags_get_a_kubectl_of_their_own(home: Home) -> None:
    with head_start(["--context=one"], "team"), connect(["--context=other"]):
        eventually(lambda: home.read_log() == ["/version", "proxy", "proxy"])


def test_a_kubectl_that_was_not_needed_is_silent(home: Home, capfd: pytest.CaptureFixture[str]) -> None:
    with head_start([], "team"):
        eventually(lambda: "/version" in home.read_log())

    assert capfd.readouterr().err == ""


def test_before_a_sign_in_no_request_is_sent_early(home: Home, monkeypatch: pytest.MonkeyPatch) -> None:
    home.kubeconfig.write_text(PLUGIN)
    monkeypatch.setenv("_", "/usr/bin/kubectl")

    with head_start([], ""):
        eventually(lambda: home.read_log() == ["config", "proxy"])
        with connect([]) as cluster:
            cluster.request("GET", "/apis")

    assert home.read_log() == ["/apis", "config", "proxy"]


def test_the_error_of_an_early_kubectl_is_shown(home: Home, capsys: pytest.CaptureFixture[str]) -> None:
    home.kubeconfig.with_name("kubectl").write_text("#!/bin/sh\necho no such context >&2; exit 1\n")

    with head_start([], "team"), pytest.raises(CommandError, match="could not connect"), connect([]):
        pass

    assert capsys.readouterr().err == "no such context\n"


@pytest.mark.slow
@pytest.mark.usefixtures("plain_children")
@pytest.mark.parametrize("typed", ["records --wrong", "explain", "create www.example.com A 192.0.2", "zones -n A"])
def test_a_mistake_starts_no_sign_in(gateway: Gateway, tmp_path: Path, typed: str) -> None:
    sign_in = {"apiVersion": "client.authentication.k8s.io/v1", "interactiveMode": "Never"}
    user = {"exec": sign_in | {"command": "touch", "args": [str(tmp_path / "signed-in")]}}
    command = [
        sys.executable,
        "-m",
        "dnsapi",
        *typed.split(),
        f"--kubeconfig={gateway.kubeconfig(tmp_path, user=user)}",
    ]

    done = subprocess.run(command, capture_output=True, check=False)  # noqa: S603 — this very Python

    assert (done.returncode, (tmp_path / "signed-in").exists()) == (2, False)


@pytest.mark.parametrize(
    ("contents", "expected"),
    [
        ([STORED], True),
        ([STORED, None], True),
        ([None], False),
        ([STORED, PLUGIN], False),
        (['{"users": [{"user": {"exec": {}}}]}'], False),
        (["users:\n- user:\n    auth-provider:\n      name: oidc"], False),
    ],
)
def test_each_file_of_the_kubeconfig_counts(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, contents: list[str | None], expected: bool
) -> None:
    paths = [tmp_path / str(number) for number in range(len(contents))]
    for path, content in zip(paths, contents, strict=True):
        if content is not None:
            path.write_text(content)
    monkeypatch.setenv("KUBECONFIG", os.pathsep.join(map(str, paths)))

    assert has_only_stored_credentials([]) is expected


def test_the_flag_replaces_the_variable_and_a_pipe_is_not_read(home: Home, tmp_path: Path) -> None:
    os.mkfifo(tmp_path / "pipe")

    assert has_only_stored_credentials([f"--kubeconfig={home.kubeconfig}"])
    assert not has_only_stored_credentials([f"--kubeconfig={tmp_path / 'pipe'}"])


@pytest.mark.parametrize(
    "typed",
    [
        "records",
        "--context prod wait www",
        "plan -f x",
        "migrate status old",
        "import example.com.zone --zone example.com",
        "import --zone=example.com",
        "import example.com.zone --zone dns/example.com --protect",
    ],
)
def test_these_need_a_cluster(typed: str) -> None:
    assert needs_cluster(normalise(typed.split()))


@pytest.mark.parametrize(
    "typed",
    [
        "",
        "--version",
        "recrods",
        "init example.com",
        "import example.com.zone",
        "import example.com.zone --zone dns/example.com",
        "import example.com.zone --zone=dns/example.com --zone-id Z1",
        "plan -f x --offline",
        "create www.example.com A 192.0.2.1 --dry-run client",
        "create www.example.com A 192.0.2.1 --dry-run=client",
        "migrate",
        "migrate external-dns -f x",
        "records --typo --help",
    ],
)
def test_these_may_need_no_cluster(typed: str) -> None:
    assert not needs_cluster(normalise(typed.split()))
