"""Which build of a program is taken, and what is said if there is none."""

from dataclasses import dataclass
from pathlib import Path

import pytest

from e2e.toolchain.lookup import Program
from e2e.toolchain.progress import ProgramError
from tests.harness.toolchain.downloads import program

PACKAGED = Path("/cache/tool")


@dataclass(frozen=True)
class Package:
    """A source that has the program, unless it is told to fail."""

    failure: str = ""

    def get(self) -> Path:
        if self.failure:
            raise ProgramError(self.failure)
        return PACKAGED


TOOL = Program("tool", Package(), "TOOL", ("tool",))
BROKEN = Package("a long log\nno such version")


@pytest.fixture(autouse=True)
def installed(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setenv("PATH", str(tmp_path / "bin"))
    monkeypatch.delenv("TOOL", raising=False)
    return program(tmp_path / "bin" / "tool")


def test_the_source_wins_over_the_path() -> None:
    assert TOOL.find() == PACKAGED


@pytest.mark.parametrize("named", ["own/tool", "own"])
def test_the_variable_names_the_program_or_its_folder(
    named: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    own = program(tmp_path / "own" / "tool")
    monkeypatch.setenv("TOOL", str(tmp_path / named))

    assert TOOL.find() == own


def test_a_folder_may_lack_some_programs(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("TOOL", str(tmp_path))

    assert TOOL.find() == PACKAGED


def test_a_variable_with_a_wrong_path_is_an_error(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("TOOL", "/nonexistent")

    with pytest.raises(ProgramError, match="TOOL is /nonexistent, which is neither a program nor a folder"):
        TOOL.find()


def test_an_installed_program_stands_in_if_the_source_fails(
    installed: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert Program("tool", BROKEN, "TOOL", ("other", "tool")).find() == installed
    assert capsys.readouterr().err == f"using {installed}, because the download failed: no such version\n"


def test_a_program_whose_version_matters_never_comes_from_the_path() -> None:
    with pytest.raises(ProgramError, match="cannot get tool: a long log\nno such version\nSet TOOL to its path"):
        Program("tool", BROKEN, "TOOL").find()
