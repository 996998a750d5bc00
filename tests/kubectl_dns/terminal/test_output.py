"""Output cannot control a terminal. An error is one line with its cause."""

import os
import pty
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from kubectl_dns.commands.export import values
from kubectl_dns.start.main import run
from kubectl_dns.terminal import output

ZONE = """\
apiVersion: dns.appthrust.io/v1alpha1
kind: Zone
metadata: {name: shop, namespace: dns}
spec:
  domainName: shop.example
  zoneClassRef: {name: main}
  provider: {name: p.example, version: v1}
"""


def test_texts_of_users_cannot_move_a_terminal(capsys: pytest.CaptureFixture[str]) -> None:
    output.table(("VALUE",), [("\x1b[2J",)])
    output.line("a\nb")

    assert capsys.readouterr().out == "VALUE\n\\x1b[2J\na\\nb\n"


def test_a_zone_file_has_other_characters_as_the_numbers_of_utf_8() -> None:
    assert values.rdata("TXT", '"\x1b\xe4"') == '"\\027\\195\\164"'


@pytest.mark.parametrize("command", ["records", "check", "zones"])
def test_without_kubectl_its_absence_is_told(
    command: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setattr("sys.argv", ["dnsapi", command])

    assert run() == 2
    assert capsys.readouterr().err == "error: kubectl is needed to reach the cluster, and it is not on the PATH\n"


@pytest.mark.sample(3)
@pytest.mark.slow
@pytest.mark.parametrize(
    ("terminal", "environment", "options", "coloured"),
    [
        (True, {}, [], True),
        (True, {"NO_COLOR": "1"}, [], False),
        (True, {"NO_COLOR": ""}, [], True),
        (True, {"TERM": "dumb"}, [], False),
        (True, {}, ["--color=never"], False),
        (True, {"NO_COLOR": "1"}, ["--color", "always"], True),
        (False, {}, [], False),
        (False, {}, ["--color"], True),
        (True, {}, ["--output=json"], False),
    ],
)
def test_terminals_have_colours_and_pipes_none(
    terminal: bool, environment: dict[str, str], options: list[str], coloured: bool, tmp_path: Path
) -> None:
    (tmp_path / "zone.yaml").write_text(ZONE)
    command = [sys.executable, "-m", "dnsapi", "plan", "--offline", "--filename", str(tmp_path / "zone.yaml"), *options]
    known = {name: value for name, value in os.environ.items() if name != "NO_COLOR"}
    reader, writer = pty.openpty() if terminal else os.pipe()
    with open(reader, "rb", buffering=0) as answer, open(writer, "wb") as out:  # noqa: PTH123 — descriptors have no path
        subprocess.run(command, stdout=out, check=True, env=known | {"TERM": "xterm"} | environment)  # noqa: S603 — ours
        told = answer.read(4096).decode()

    assert "dns/shop" in told or "shop" in told
    assert ("\x1b[32m+\x1b[0m" in told) is coloured
    assert ("\x1b" in told) is coloured


@pytest.mark.slow
def test_a_terminal_that_lacks_characters_has_them_as_numbers(tmp_path: Path) -> None:
    (tmp_path / "zone.yaml").write_text(ZONE.replace("name: shop,", 'name: "sh\u00f6p\u2026",'), encoding="utf-8")
    command = [sys.executable, "-m", "dnsapi", "plan", "--offline", "--filename", str(tmp_path / "zone.yaml")]
    environment = {**os.environ, "PYTHONIOENCODING": "iso-8859-1"}
    done = subprocess.run(command, capture_output=True, check=False, env=environment)  # noqa: S603 — ours

    assert b"sh\xf6p\\u2026" in done.stdout


@pytest.mark.slow
def test_yaml_is_the_object_that_json_is(tmp_path: Path) -> None:
    (tmp_path / "zone.yaml").write_text(ZONE)
    command = [sys.executable, "-m", "dnsapi", "plan", "--offline", "--filename", str(tmp_path / "zone.yaml")]
    written = [subprocess.run([*command, "-o", shape], capture_output=True, check=True) for shape in ("json", "yaml")]  # noqa: S603 — ours
    json_object, yaml_object = (yaml.safe_load(done.stdout) for done in written)

    assert written[1].stdout.startswith(b"apiVersion: cli.dns.appthrust.io/v1\nkind: Plan\n")
    assert json_object == yaml_object


@pytest.mark.slow
def test_a_reader_that_has_seen_enough_is_no_failure(tmp_path: Path) -> None:
    lines = "".join(f"host-{number} 60 IN A 192.0.2.1\n" for number in range(2000))
    (tmp_path / "zone.db").write_text(f"$ORIGIN example.com.\n{lines}")
    program = f"{sys.executable} -m dnsapi import {tmp_path}/zone.db --zone dns/zone"
    command = f"{program} | head -n 1; echo ${{PIPESTATUS[0]}}"
    done = subprocess.run(["/bin/bash", "-c", command], capture_output=True, text=True, check=True)  # noqa: S603 — our own

    assert (done.stdout, done.stderr) == ("---\n0\n", "")


@pytest.mark.parametrize(("terminal", "columns", "lines"), [(True, 70, 3), (True, 120, 2), (False, 70, 2)])
def test_a_column_goes_below_its_row_only_on_a_narrow_terminal(
    terminal: bool, columns: int, lines: int, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setenv("COLUMNS", str(columns))
    monkeypatch.setattr("sys.stdout.isatty", lambda: terminal)
    row = ("www.example.com", "CNAME", "a-long-name-of-a-load-balancer.example.net", "team-a/www", output.Sign("Live"))
    output.table(("NAME", "TYPE", "VALUE", "OWNER", "STATE"), [row])
    printed = capsys.readouterr().out.splitlines()

    assert (len(printed), "Live" in printed[1], row[2] in printed[-1]) == (lines, True, True)
    assert not terminal or max(map(len, printed)) <= columns
