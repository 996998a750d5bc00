"""Building into the cache: a network that fails for a moment, builds that fail or are cut short, two at once."""

import signal
import subprocess
import sys
import threading
from pathlib import Path

import pytest

from e2e.polling import eventually
from e2e.stack.layout import ROOT
from e2e.toolchain import gobuild
from e2e.toolchain.gobuild import GoProgram
from e2e.toolchain.progress import ProgramError

UNREACHABLE = 'go: k8s.io/api@v0.36.3: Get "https://proxy.example/k8s.io/api": dial tcp: i/o timeout'
"""As Go tells it."""


@pytest.fixture
def program(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> GoProgram:
    monkeypatch.setenv("DNSAPI_CACHE", str(tmp_path / "cache"))
    monkeypatch.setenv("PATH", f"{tmp_path}:/usr/bin:/bin")
    (tmp_path / "module").mkdir()
    return GoProgram("tool", tmp_path / "module", ".")


@pytest.fixture(autouse=True)
def no_pauses(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(gobuild, "PAUSES_SECONDS", (0.0, 0.0, 0.0))


def write_go(folder: Path, script: str) -> None:
    """Write a Go tool that is a shell script; `$OUT` is where the program goes, `$COUNT` the attempt at a build."""
    counts = folder / "counts"
    head = f'#!/bin/sh\necho x >> "{counts}"\nCOUNT=$(wc -l < "{counts}")\nOUT="$6"\n'
    (folder / "go").write_text(head + script)
    (folder / "go").chmod(0o755)


def attempts(folder: Path) -> int:
    return len((folder / "counts").read_text().splitlines())


def test_a_build_goes_on_after_the_network_failed(program: GoProgram, tmp_path: Path) -> None:
    write_go(tmp_path, f"[ $COUNT -lt 3 ] && echo '{UNREACHABLE}' && exit 1\necho built > \"$OUT\"")
    assert (program.get().read_text(), attempts(tmp_path)) == ("built\n", 3)


def test_a_network_that_stays_away_is_an_error_in_the_end(program: GoProgram, tmp_path: Path) -> None:
    write_go(tmp_path, f"echo '{UNREACHABLE}'; exit 1")
    with pytest.raises(ProgramError, match="i/o timeout"):
        program.get()
    assert attempts(tmp_path) == 4


def test_code_that_does_not_compile_is_told_at_once(program: GoProgram, tmp_path: Path) -> None:
    write_go(tmp_path, "echo 'main.go:1: undefined: x'; exit 1")
    with pytest.raises(ProgramError, match="undefined: x"):
        program.get()
    assert attempts(tmp_path) == 1


def test_half_a_program_never_gets_into_the_cache(program: GoProgram, tmp_path: Path) -> None:
    write_go(tmp_path, 'echo half > "$OUT"; exit 1')
    with pytest.raises(ProgramError):
        program.get()
    assert sorted(file.name for file in program.target.parent.iterdir()) == ["tool.lock", "tool.log"]


def test_a_changed_module_is_built_again(program: GoProgram, tmp_path: Path) -> None:
    write_go(tmp_path, 'cat go.mod > "$OUT"')
    for version in ("v1", "v2"):
        (program.module_dir / "go.mod").write_text(version)
        assert program.get().read_text() == version


def test_without_go_the_error_says_what_to_install(program: GoProgram, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(gobuild, "go_command", lambda: None)
    with pytest.raises(ProgramError, match=r"tool is built with Go\. Install it"):
        program.get()


WORK = """
import sys
from pathlib import Path
from e2e.toolchain import endings
from e2e.toolchain.gobuild import GoProgram
endings.make_orderly()
GoProgram("tool", Path(sys.argv[1]), ".").get()
"""


def test_a_build_that_was_cut_short_is_done_anew(program: GoProgram, tmp_path: Path) -> None:
    write_go(tmp_path, 'echo half > "$OUT"\n[ $COUNT -lt 2 ] && exec sleep 60\necho built > "$OUT"')
    command = [sys.executable, "-c", WORK, str(program.module_dir)]
    with subprocess.Popen(command, cwd=ROOT, stderr=subprocess.DEVNULL) as cut:  # noqa: S603 — our own text
        eventually(lambda: list(program.target.parent.glob(".tool-*/tool")), what="half a program")
        cut.send_signal(signal.SIGTERM)
        cut.wait(60)
    assert not program.target.exists()
    assert program.get().read_text() == "built\n"


def test_two_that_need_a_program_build_it_once(program: GoProgram, tmp_path: Path) -> None:
    write_go(tmp_path, 'sleep 0.3\necho built > "$OUT"')
    threads = [threading.Thread(target=program.get) for _ in range(2)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    assert (program.target.read_text(), attempts(tmp_path)) == ("built\n", 1)
