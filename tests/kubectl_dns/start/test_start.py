"""Help and completion are quick because they import next to nothing."""

import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import pytest

from kubectl_dns.client.proxy import Proxy
from kubectl_dns.shared.problems.first_reads import LIKELY_IMPORTS
from kubectl_dns.start.help_requests import subject
from kubectl_dns.start.program import COMMANDS, PRINTING
from kubectl_dns.terminal.errors import CommandError
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.start.slow_imports import SLOW

pytestmark = pytest.mark.usefixtures("plain_children")
ASKED = "import sys; from dnsapi.__main__ import run; done = run(); print(done, *sys.modules, file=sys.stderr)"


@pytest.mark.parametrize("arguments", [["--help"], *([command, "--help"] for command in COMMANDS)], ids=" ".join)
def test_help_imports_nothing_slow(arguments: list[str]) -> None:
    done = subprocess.run([sys.executable, "-c", ASKED, *arguments], capture_output=True, text=True, check=True)  # noqa: S603 — this very Python
    status, *modules = done.stderr.split()

    assert done.stdout.startswith("Usage: dnsapi ")
    assert status == "0"
    assert {*SLOW, "click"}.isdisjoint(modules)


@pytest.mark.parametrize(
    "typed",
    [
        "-h",
        "--help plan",
        "plan -h",
        "plan -f x --offline --help",
        "plan --help -f -",
        "--context plan records --help",
        "-n=a -A records -ojson --zone=x -h --debug",
        "move team/www --to other --help",
        "migrate external-dns --help",
        "--context prod migrate external-dns -f x -h",
    ],
)
def test_help_among_other_words_is_as_quick_and_is_what_click_would_print(typed: str) -> None:
    done = subprocess.run([sys.executable, "-c", ASKED, *typed.split()], capture_output=True, text=True, check=True)  # noqa: S603 — this very Python
    status, *modules = done.stderr.split()

    assert status == "0"
    assert done.stdout.split() == called(*typed.split()).out.replace("kubectl dns", "dnsapi", 1).split()
    assert {*SLOW, "click"}.isdisjoint(modules)


@pytest.mark.parametrize(
    "typed",
    ["plan --name --help", "wait -- --help", "plan --typo --help", "plan -h -f", "typo --help", "crds --help", "-n -h"],
)
def test_what_only_looks_like_a_request_for_help_is_left_to_the_command(typed: str) -> None:
    assert subject(typed.split()) is None


def test_without_a_command_help_is_an_error_and_as_quick() -> None:
    done = subprocess.run([sys.executable, "-c", ASKED], capture_output=True, text=True, check=True)  # noqa: S603 — this very Python
    status, *modules = done.stderr.splitlines()[-1].split()

    assert (status, done.stdout) == ("2", "")
    assert done.stderr.startswith("Usage: dnsapi [OPTIONS] COMMAND")
    assert {*SLOW, "click"}.isdisjoint(modules)


@pytest.mark.slow
@pytest.mark.parametrize(
    "command", ["zones", "records", "explain", "wait", "check", "export", "pause", "confirm", "history"]
)
def test_a_simple_command_starts_without_the_large_libraries(command: str) -> None:
    code = f"import sys, kubectl_dns.start.main, kubectl_dns.commands.{command}.command; print(*sys.modules)"
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)  # noqa: S603 — this very Python

    assert {"asyncio", "dns", "kubernetes_asyncio", "yaml"}.isdisjoint(done.stdout.split())


@pytest.mark.slow
def test_no_command_loads_chardet_before_it_reads_a_file() -> None:
    imported = ", ".join(f"kubectl_dns.commands.{name}.command" for name in ("import_", "plan", "restore", "ui"))
    code = f"import sys, {imported}; print(*sys.modules)"
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)  # noqa: S603 — this very Python

    assert "kubectl_dns.readers.files" in done.stdout.split()
    assert "chardet" not in done.stdout.split()


@pytest.mark.slow
def test_source_objects_need_all_likely_imports_and_no_dns_client() -> None:
    imported = "kubectl_dns.shared.diagnosis.sources.verdicts, kubectl_dns.shared.sources.forecasts"
    code = f"import sys, {imported}; print(*sys.modules)"
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)  # noqa: S603 — this very Python
    modules = set(done.stdout.split())

    assert modules.issuperset(LIKELY_IMPORTS)
    assert "dns.query" not in modules


@pytest.mark.slow
def test_the_import_of_a_zone_file_loads_no_other_reader_and_no_parser_of_rules(tmp_path: Path) -> None:
    file = tmp_path / "example.com.zone"
    file.write_text("$ORIGIN example.com.\nwww 300 IN A 192.0.2.7\n")
    arguments = ["import", str(file), "--zone", "dns/example.com"]
    done = subprocess.run([sys.executable, "-c", ASKED, *arguments], capture_output=True, text=True, check=True)  # noqa: S603 — this very Python
    status, *modules = done.stderr.splitlines()[-1].split()

    assert status == "0"
    assert {"kubectl_dns.commands.import_.tables", "libdnsapi.sources.templates", "lark"}.isdisjoint(modules)


def test_help_names_every_command() -> None:
    done = subprocess.run([sys.executable, "-m", "dnsapi", "--help"], capture_output=True, text=True, check=True)

    for command, summary in (COMMANDS | PRINTING).items():
        assert f"  {command} " in done.stdout
        assert summary in done.stdout


def test_without_a_folder_for_temporary_files_it_says_where_to_mount_one(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(tempfile, "tempdir", "/proc/absent")
    monkeypatch.setattr(shutil, "which", lambda _: "/bin/kubectl")

    with pytest.raises(CommandError) as told, Proxy([]):
        pass

    assert told.value.hints == ("In a container, mount one at /tmp.",)
