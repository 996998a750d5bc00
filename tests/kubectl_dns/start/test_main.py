"""Every way out of a command: one line on standard error, an object for scripts, and the right exit code."""

import json
import sys
from pathlib import Path
from unittest import mock

import pytest

import dnsapi.__main__
from kubectl_dns.shared.plans import evaluation
from kubectl_dns.shared.plans.manifests import Manifests
from kubectl_dns.start import main
from kubectl_dns.start.command_line import ordered
from tests.kubectl_dns.commands.import_.files import BIND


def called(monkeypatch: pytest.MonkeyPatch, *arguments: str) -> int:
    monkeypatch.setattr(sys, "argv", ["/bin/kubectl-dns", *arguments])
    return main.run()


def test_wrong_usage_is_one_line_and_the_help_that_fits(
    monkeypatch: pytest.MonkeyPatch, capfd: pytest.CaptureFixture[str]
) -> None:
    status = called(monkeypatch, "plan", "-o", "json")
    told = capfd.readouterr()

    assert status == 2
    assert json.loads(told.out)["kind"] == "Error"
    assert told.err.splitlines() == ["error: Missing option '-f' / '--filename'.", "See: kubectl dns plan --help"]


@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        (["--context", "records", "-n=a", "records", "x"], ["records", "--context", "records", "-n=a", "x"]),
        (["-A", "records"], ["records", "-A"]),
        (["--help"], ["--help"]),
        (["--context"], ["--context"]),
        ([], []),
    ],
)
def test_options_can_stand_before_the_command(typed: list[str], meant: list[str]) -> None:
    """kubectl wants them behind a plugin's name; the same program is also called `dnsapi`."""
    assert ordered(typed) == meant


def test_without_a_command_there_is_help(monkeypatch: pytest.MonkeyPatch, capfd: pytest.CaptureFixture[str]) -> None:
    assert called(monkeypatch) == 2
    assert capfd.readouterr().err.startswith("Usage: kubectl dns [OPTIONS] COMMAND")


def test_an_interrupt_during_the_imports_ends_quietly(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sys, "argv", ["/bin/kubectl-dns", "plan", "--offline", "-f", "x"])
    monkeypatch.setattr("dnsapi.__main__._run_command", mock.Mock(side_effect=KeyboardInterrupt))

    assert dnsapi.__main__.run() == 130


@pytest.mark.parametrize(
    "typed",
    [
        "wait www --timeout banana",
        "wait www --for resolvable --name-server 127.0.0.1:banana",
        "explain www.example.com --name-server 127.0.0.1:70000",
        "records --points-to 192.0.2.1/99",
    ],
)
def test_a_wrong_value_is_refused_before_kubectl_runs(
    typed: str, monkeypatch: pytest.MonkeyPatch, capfd: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setenv("PATH", "")

    assert called(monkeypatch, *typed.split()) == 2
    assert typed.rsplit(maxsplit=1)[-1] in capfd.readouterr().err


def test_a_fault_of_the_program_is_no_answer_and_shows_its_place_on_request(
    monkeypatch: pytest.MonkeyPatch, capfd: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(evaluation, "offline", lambda *_: 1 // 0)
    monkeypatch.setattr("kubectl_dns.shared.plans.manifests.read", lambda *_, **__: Manifests({("Zone", "a", "b"): {}}))
    command = ("plan", "--offline", "-f", "x")
    status = called(monkeypatch, *command)

    assert status == 2
    assert capfd.readouterr().err.startswith("error: unexpected ZeroDivisionError: ")
    with pytest.raises(ZeroDivisionError):
        called(monkeypatch, *command, "--debug")


def test_plans_and_imports_have_the_fields_that_scripts_read(
    monkeypatch: pytest.MonkeyPatch, capfd: pytest.CaptureFixture[str], tmp_path: Path
) -> None:
    (tmp_path / "zone.db").write_text(BIND)
    imported = called(monkeypatch, "import", str(tmp_path / "zone.db"), "--zone", "dns/example-com", "-o=json")
    found = json.loads(capfd.readouterr().out)
    (tmp_path / "records.json").write_text(json.dumps({"kind": "List", "items": found["recordSets"][:1]}))
    planned = called(
        monkeypatch, "plan", "--offline", "-f", str(tmp_path / "records.json"), "-o", "json", "--exit-code"
    )
    told = json.loads(capfd.readouterr().out)

    assert (imported, planned) == (0, 3)
    assert set(found) == {"apiVersion", "kind", "format", "domain", "recordSets", "left", "changed", "notes"}
    assert told["summary"] == {"create": 0, "adopt": 1, "change": 0, "delete": 0, "none": 0, "refused": 0, "unknown": 0}
    assert [(one["action"], one["zone"]) for one in told["changes"]] == [
        ("adopt", {"namespace": "dns", "name": "example-com"})
    ]


@pytest.mark.parametrize(
    ("typed", "told"),
    [
        ("set example.com TXT v=spf1 mx -all", "put the whole value in quotes"),
        ("create example.com TXT v=spf1 mx -all", "put the whole value in quotes"),
        ("delete www.example.com A", "OWNER of: kubectl dns records\nThen run: kubectl delete rset OBJECT"),
    ],
)
def test_a_common_mistake_gets_its_next_step(
    monkeypatch: pytest.MonkeyPatch, capfd: pytest.CaptureFixture[str], typed: str, told: str
) -> None:
    assert called(monkeypatch, *typed.split()) == 2
    assert told in capfd.readouterr().err
