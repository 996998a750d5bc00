"""Which program is taken, and what is said of the ways that fail."""

from dataclasses import dataclass, field
from pathlib import Path

import pytest

from e2e.toolchain import ways
from e2e.toolchain.progress import ProgramError
from e2e.toolchain.ways import Installed, MissingError, UnreachableError, find
from tests.harness.toolchain.downloads import program


@dataclass
class Scripted:
    """A way that ends as it is told, and counts how often it was taken."""

    label: str
    target: Path
    ends: ProgramError | None = None
    missing: str = ""
    taken: list[str] = field(default_factory=list)

    def obstacle(self) -> str:
        return self.missing

    def get(self) -> Path:
        self.taken.append(self.label)
        if self.ends:
            raise self.ends
        return program(self.target)


@pytest.fixture(autouse=True)
def nothing_known(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(ways, "_unreachable", {})


def test_the_named_program_wins_over_the_cache(tmp_path: Path) -> None:
    cached = Scripted("one", program(tmp_path / "cache" / "tool"))
    chosen = program(tmp_path / "own" / "tool")

    assert find("tool", "TOOL", chosen, [cached]) == chosen


def test_a_wrong_name_is_told_and_the_cache_follows(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    cached = Scripted("one", program(tmp_path / "cache" / "tool"))

    assert find("tool", "TOOL", tmp_path / "none", [cached]) == cached.target
    assert capsys.readouterr().err == f"tool: TOOL: {tmp_path / 'none'} is no program\n"


def test_what_any_way_left_in_the_cache_is_taken_before_something_is_got(tmp_path: Path) -> None:
    first, last = Scripted("first", tmp_path / "a"), Scripted("last", program(tmp_path / "b"))

    assert find("tool", "TOOL", None, [first, last]) == last.target
    assert first.taken == []


def test_a_way_that_fails_says_so_in_one_line_and_the_next_one_follows(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    closed = Scripted("closed", tmp_path / "a", missing="not installed")
    broken = Scripted("broken", tmp_path / "b", ProgramError("a long log\nno such version"))
    good = Scripted("good", tmp_path / "c")

    assert find("tool", "TOOL", None, [closed, broken, good]) == good.target
    assert closed.taken == []
    assert capsys.readouterr().err == "tool: not to be had from broken: no such version\n"


def test_a_server_that_does_not_answer_is_waited_for_once(tmp_path: Path) -> None:
    silent = Scripted("silent", tmp_path / "a", UnreachableError("no answer"))
    for name in ("one", "two"):
        find(name, "TOOL", None, [silent, Scripted("good", tmp_path / name)])

    assert silent.taken == ["silent"]


def test_where_no_way_leads_to_it_each_is_listed_with_its_reason(tmp_path: Path) -> None:
    closed = Scripted("closed", tmp_path / "a", missing="not installed")
    broken = Scripted("broken", tmp_path / "b", ProgramError("no such version"))

    with pytest.raises(MissingError) as missing:
        find("tool", "TOOL", None, [closed, broken])

    for verdict in ("TOOL: not set", "the cache: not there", "closed: not installed", "broken: no such version"):
        assert verdict in str(missing.value)


def test_an_installed_program_is_taken_unless_something_is_wrong_with_it(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("PATH", str(tmp_path))
    assert Installed("tool").obstacle() == "no tool"
    installed = program(tmp_path / "tool")

    assert (Installed("tool").obstacle(), Installed("tool").get()) == ("", installed)
    assert Installed("tool", lambda _: "too old").obstacle() == "too old"
