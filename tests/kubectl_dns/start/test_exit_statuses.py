"""Each command's help lists the statuses with which it exits."""

import re
from collections import defaultdict
from pathlib import Path

import pytest

from dnsapi import command as printing
from kubectl_dns import commands
from kubectl_dns.generated.helps import HELPS
from kubectl_dns.start.program import GROUPS, PRINTING, command_in
from kubectl_dns.terminal.errors import ExitCode

CODE = Path(commands.__file__).parent
TRANSCRIPTS = Path(__file__).parents[1] / "recorded" / "transcripts"
RUNNING = sorted(HELPS.keys() - {"", *GROUPS})
"""The commands that do more than name other commands."""
FOLDERS = {
    "import": ["import_"],
    "take-over": ["take_over"],
    "migrate external-dns": ["migrate/external_dns"],
    "migrate status": ["migrate/status", "migrate/progress"],
    "migrate remove-markers": ["migrate/remove_markers"],
}
FROM_ELSEWHERE = {
    "create": {ExitCode.NO, ExitCode.TIMEOUT},  # shared/edits
    "set": {ExitCode.TIMEOUT},  # shared/edits
    "confirm": {ExitCode.TIMEOUT},  # shared/deletions
    "take-over": {ExitCode.TIMEOUT},  # shared/takeovers
    "release": {ExitCode.NO},  # core_controller/release.py
}
"""The statuses that a command's own folder does not name."""


def read_statuses(text: str) -> set[int]:
    paragraph = text.partition("Exit status")[2].partition("\n\n")[0]
    return {int(status) for status in re.findall(r"[:;]\s+(\d)\s", paragraph)}


@pytest.mark.parametrize("command", RUNNING)
def test_the_help_has_exactly_the_statuses_of_the_code(command: str) -> None:
    expected = {ExitCode.DONE, ExitCode.UNKNOWN, *FROM_ELSEWHERE.get(command, ())}
    for folder in FOLDERS.get(command, [command]):
        for file in (CODE / folder).rglob("*.py"):
            expected.update(ExitCode[name] for name in re.findall(r"ExitCode\.([A-Z]+)", file.read_text()))

    assert read_statuses(HELPS[command]) == expected


def test_the_help_has_each_status_of_the_recorded_runs() -> None:
    recorded = defaultdict[str, set[int]](set)
    for file in TRANSCRIPTS.glob("*.txt"):
        runs = re.findall(r"^\w+\$ kubectl dns (.*)\n(?:(?!\w+\$ ).*\n)*?exit (\d+)$", file.read_text(), re.MULTILINE)
        for typed, status in runs:
            recorded[command_in(typed.split())].add(int(status))

    for command in RUNNING:
        assert recorded[command], command
        assert recorded[command] <= read_statuses(HELPS[command]), command


@pytest.mark.parametrize("command", PRINTING)
def test_the_help_of_a_printing_command_has_its_statuses(command: str, capfd: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit):
        printing.main([command, "--help"])

    assert read_statuses(capfd.readouterr().out) == {0, 1, 2}
