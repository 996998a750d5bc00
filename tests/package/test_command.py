"""`dnsapi` says what is wrong, and with which status."""

import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from dnsapi.command import main
from libdnsapi.api.provider_table import BUILT_IN


@pytest.mark.parametrize("name", ["zones", "zones.dns.appthrust.io"])
def test_single_definitions_can_be_chosen(name: str, capfdbinary: pytest.CaptureFixture[bytes]) -> None:
    assert main(["crds", name, "recordsets"]) == 0

    documents = yaml.safe_load_all(capfdbinary.readouterr().out)
    assert [one["metadata"]["name"].partition(".")[0] for one in documents] == ["zones", "recordsets"]


@pytest.mark.parametrize(
    ("arguments", "problem"),
    [
        ([], "required: COMMAND"),
        (["crd"], "invalid choice: 'crd'"),
        (["crds", "zone"], "there is no zone; there are "),
        (["providers", "bind"], f"there is no bind; there are {', '.join(sorted(row.name for row in BUILT_IN))}"),
    ],
)
def test_wrong_usage_is_told(arguments: list[str], problem: str, capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit) as ended:
        main(arguments)

    assert ended.value.code == 2
    assert problem in capsys.readouterr().err


@pytest.mark.needs("Linux")
def test_output_that_cannot_be_written_is_a_failure() -> None:
    with Path("/dev/full").open("wb") as full:
        done = subprocess.run(
            [sys.executable, "-m", "dnsapi", "crds"], stdout=full, stderr=subprocess.PIPE, check=False
        )

    assert (done.returncode, done.stderr) == (1, b"dnsapi: cannot write the output: No space left on device\n")


def test_a_reader_that_goes_away_is_no_failure_worth_a_word() -> None:
    command = f"{sys.executable} -m dnsapi crds | head -n 1"
    done = subprocess.run(["/bin/sh", "-c", command], capture_output=True, check=True)  # noqa: S603 — our own

    assert (done.stdout, done.stderr) == (b"---\n", b"")
