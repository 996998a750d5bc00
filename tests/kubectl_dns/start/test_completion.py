"""Completion as kubectl asks for it: it calls `kubectl_complete-dns` with the words so far."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from kubectl_dns.start.completion import run
from kubectl_dns.start.program import COMMANDS
from tests.apiserver.program import needs_kubectl
from tests.kubectl_dns.start.slow_imports import SLOW
from tools import completion


@pytest.mark.parametrize(
    ("words", "lines"),
    [
        (
            ["exp"],
            ["explain\tSay why a name is live or not, and who can act.", "export\tWrite the records of a Zone, for"],
        ),
        (["records", "--prob"], ["--problems\tOnly the names that do not work"]),
        (["records", "-o", "w"], ["wide"]),
        (["records", "--output=wi"], ["wide"]),
        (["wait", "--for", "res"], ["resolvable"]),
        (["explain", "www.example.com", "--zone", "dns/one", "--no"], ["--no-dns\tQuery the name servers"]),
        (["--vers"], ["--version\tShow the version"]),
        (["unknown", "--"], []),
    ],
)
def test_commands_options_and_their_values_are_completed(words: list[str], lines: list[str]) -> None:
    *found, directive = run(words).splitlines()

    assert directive == ":4"
    assert len(found) == len(lines)
    assert all(one.startswith(line) for one, line in zip(found, lines, strict=True))


def test_words_and_help_are_those_of_the_commands() -> None:
    assert completion.FILE.read_text() == completion.text(), "run: python -m tools.completion"
    assert completion.HELPS.read_text() == completion.helps(), "run: python -m tools.completion"


@pytest.mark.parametrize("words", [["import", ""], ["plan", "-f", ""], ["wait", "--kubeconfig", "x", "--filename="]])
def test_files_are_left_to_the_shell(words: list[str]) -> None:
    assert run(words).splitlines() == [":0"]


@pytest.fixture
def asked(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Set up a kubectl that writes down what it is asked, for somebody who may read one namespace only."""
    kubectl, notes = tmp_path / "kubectl", tmp_path / "notes"
    refused = "case $* in *--all-namespaces*--as=ada*) exit 1;; esac"
    kubectl.write_text(
        f"#!/bin/sh\nprintf '%s\\n' \"$*\" >>{notes}\n{refused}\nprintf 'dns/one\\nteam/two a.example Private\\n'\n"
    )
    kubectl.chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path), prepend=":")
    monkeypatch.setattr("kubectl_dns.start.completion.SECONDS", 60)  # a busy machine starts no shell in time
    return notes


@pytest.mark.parametrize(
    ("words", "resource"),
    [
        (["pause", "te"], "zones.dns.appthrust.io"),
        (["explain", "x", "--zone", "te"], "zones.dns.appthrust.io"),
        (["wait", "dns/one", "te"], "recordsets.dns.appthrust.io"),
        (["move", "team/two", "--to", "te"], "namespaces"),
        (["explain", "te"], "recordsets.dns.appthrust.io"),
    ],
)
def test_names_come_from_the_cluster_and_only_what_fits(words: list[str], resource: str, asked: Path) -> None:
    assert run(words).splitlines() == ["team/two\ta.example Private", ":4"]
    assert asked.read_text().startswith(f"get {resource} ")


def test_names_come_from_the_cluster_that_the_options_name(asked: Path) -> None:
    """Somebody who may not read all namespaces is offered the names of one."""
    typed = ["pause", "--context", "prod", "--color=never", "--as=ada", "-n", "team", ""]

    assert run(typed).splitlines() == ["dns/one", "team/two\ta.example Private", ":4"]
    first, second = asked.read_text().splitlines()
    assert first.endswith(" --all-namespaces --context=prod --as=ada -n=team")
    assert second.endswith("{end} --context=prod --as=ada -n=team")


def test_the_commands_of_a_group_and_their_options_are_offered() -> None:
    assert run(["migrate", "ext"]).startswith("external-dns\t")
    assert run(["migrate", "external-dns", "--chart", ""]).splitlines() == ["official", "bitnami", ":4"]


def test_without_kubectl_no_names_are_offered(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PATH", str(tmp_path))

    assert run(["pause", ""]).splitlines() == [":4"]


@pytest.mark.parametrize(
    ("words", "first"), [(["rec"], "records\t"), *([[name, "--help"], "--help\t"] for name in COMMANDS)]
)
@pytest.mark.usefixtures("plain_children")
def test_completion_imports_nothing_slow(words: list[str], first: str) -> None:
    asked = "import sys; from dnsapi.__main__ import complete; complete(); print(*sys.modules, file=sys.stderr)"
    done = subprocess.run([sys.executable, "-c", asked, *words], capture_output=True, text=True, check=True)  # noqa: S603 — this very Python

    assert done.stdout.startswith(first)
    assert {*SLOW, "click", "ipaddress", "pathlib", "re"}.isdisjoint(done.stderr.split())


@pytest.mark.slow
@pytest.mark.parametrize(
    ("typed", "offered"),
    [
        ("dnsapi pl", ["plain,plan"]),
        ("dnsapi migrate ext", ["plain,external-dns"]),
        ("dnsapi migrate external-dns --chart bit", ["plain,bitnami"]),
        ("dnsapi --ver", ["plain,--version"]),
        ("dnsapi plan --off", ["plain,--offline"]),
        ("dnsapi plan -o mark", ["plain,markdown"]),
        ("dnsapi plan -f a -f dep", ["file,dep"]),
        ("dnsapi import zo", ["file,zo"]),
        ("dnsapi move -n team te", ["plain,team/two"]),
        ("dnsapi wait dns/one te", ["plain,team/two"]),
    ],
)
@pytest.mark.usefixtures("asked")
def test_the_shell_completes_dnsapi_without_importing_a_command(typed: str, offered: list[str]) -> None:
    code = "import atexit, sys; atexit.register(lambda: print(*sys.modules, file=sys.stderr)); "
    code += "from kubectl_dns.start import completion; completion.SECONDS = 60; "
    code += "from dnsapi.__main__ import run; run()"
    request = {"_DNSAPI_COMPLETE": "bash_complete", "COMP_WORDS": typed, "COMP_CWORD": str(typed.count(" "))}
    environment = {**os.environ, **request}
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True, env=environment)  # noqa: S603 — this very Python

    assert done.stdout.split() == offered
    assert {*SLOW - {"subprocess"}, "kubectl_dns.commands"}.isdisjoint(done.stderr.split())


def test_kubectl_finds_the_plugin_and_its_completion() -> None:
    needs_kubectl()
    environment = {**os.environ, "PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}"}
    told = [
        subprocess.run(command, capture_output=True, text=True, check=True, env=environment).stdout  # noqa: S603 — the user's kubectl
        for command in (["kubectl", "dns", "records", "--help"], ["kubectl", "__complete", "dns", "rec"])
    ]

    assert told[0].startswith("Usage: kubectl dns records ")
    assert told[1].splitlines()[0].startswith("records\t")
