"""Programs from packages, by a client that is a shell script: what is kept, and what a cut or a second process does."""

import signal
import subprocess
import sys
from functools import partial
from pathlib import Path

import pytest

from e2e.polling import eventually
from e2e.stack.layout import ROOT
from e2e.toolchain import conda
from e2e.toolchain.conda import CondaPackage
from e2e.toolchain.progress import ProgramError
from e2e.toolchain.python import Python, find
from e2e.toolchain.ways import UnreachableError

INSTALL = """
folder="$CONDA_PKGS_DIRS/server-1.34.3-0"
mkdir -p "$folder/info" "$folder/bin"
echo {} > "$folder/info/index.json"
for one in api manager kubelet; do echo "$one 1.34.3" > "$folder/bin/$one"; done
"""
OWN = Path("/own/python")
API, MANAGER = (CondaPackage(name, "server", "<=1.36.3") for name in ("api", "manager"))


@pytest.fixture(autouse=True)
def cache(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    for remembered in (conda._unpacked, conda._workshop):
        remembered.cache_clear()
    monkeypatch.setenv("DNSAPI_CACHE", str(tmp_path / "cache"))
    for variable in ("MAMBA_EXE", "CONDA_EXE"):
        monkeypatch.delenv(variable, raising=False)
    monkeypatch.setenv("PATH", f"{tmp_path}:/usr/bin:/bin")
    return tmp_path / "cache"


def client(folder: Path, script: str, name: str = "micromamba") -> Path:
    path = folder / name
    path.write_text(f'#!/bin/sh\necho "$@" >> "{folder}/asked"\n{script}\n')
    path.chmod(0o755)
    return path


def test_the_cache_keeps_the_programs_that_are_needed_and_no_others(tmp_path: Path, cache: Path) -> None:
    client(tmp_path, INSTALL)
    got = [API.get(), MANAGER.get()]

    assert [one.read_text() for one in got] == ["api 1.34.3\n", "manager 1.34.3\n"]
    kept = [file for file in cache.rglob("*") if file.is_file() and file.suffix != ".lock"]
    assert sorted(kept) == sorted(got)
    (asked,) = (tmp_path / "asked").read_text().splitlines()
    assert asked.endswith("server<=1.36.3")


def test_other_versions_lie_elsewhere() -> None:
    assert API.target != CondaPackage("api", "server", "=1.33").target


@pytest.mark.parametrize("variable", ["MAMBA_EXE", "CONDA_EXE"])
def test_a_client_that_only_the_shell_knows_is_found(
    variable: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("PATH", "/nonexistent")
    assert "none of micromamba, mamba, conda is installed" in API.obstacle()
    monkeypatch.setenv(variable, str(client(tmp_path, INSTALL, "own")))
    assert API.obstacle() == ""


@pytest.mark.parametrize(
    ("says", "expected"),
    [
        ("error    libmamba Download error (28) Timeout was reached", UnreachableError),
        ("CondaHTTPError: HTTP 000 CONNECTION FAILED", UnreachableError),
        ("critical libmamba Could not solve for environment specs", ProgramError),
    ],
)
def test_a_network_that_is_away_is_told_from_a_package_that_is_not_there(
    says: str, expected: type[ProgramError], tmp_path: Path
) -> None:
    client(tmp_path, f"echo '{says}'; exit 1")
    with pytest.raises(ProgramError, match="failed with exit code 1") as failure:
        API.get()
    assert type(failure.value) is expected
    assert not API.target.exists()


def test_a_python_that_will_do_is_not_replaced(tmp_path: Path) -> None:
    client(tmp_path, "true")
    assert find("3.14", Python(OWN, "3.14", is_optimized=True), "uv") == OWN
    assert not (tmp_path / "asked").exists()


def test_a_slow_python_stays_until_its_replacement_was_installed_once(tmp_path: Path, cache: Path) -> None:
    found = partial(find, "3.14", Python(OWN, "3.14", is_optimized=False), "uv")
    client(tmp_path, "exit 1")
    assert found() == OWN

    client(tmp_path, "true")
    assert found() == found() == cache / "conda/python-3.14/environment/bin/python"
    _, asked = (tmp_path / "asked").read_text().splitlines()
    assert asked.endswith("python=3.14")
    assert "--no-deps" not in asked


def test_without_conda_forge_uv_downloads_the_python_once(tmp_path: Path) -> None:
    client(tmp_path, "exit 1")
    client(tmp_path, f'[ "$2" = install ] && echo /from/uv > {tmp_path}/has; cat {tmp_path}/has', "uv")
    found = partial(find, "3.14", Python(OWN, "3.15", is_optimized=True), "uv")

    assert found() == found() == Path("/from/uv")
    assert (tmp_path / "asked").read_text().count("python install") == 1


def test_a_newer_python_stands_in_with_a_warning(tmp_path: Path) -> None:
    client(tmp_path, "exit 1")
    client(tmp_path, "exit 1", "uv")
    program = (
        "from e2e.toolchain import python\n"
        f"python._describe_own = lambda: python.Python('{OWN}', '3.99', True)\n"
        "python.main()"
    )

    ended = subprocess.run([sys.executable, "-c", program], cwd=ROOT, capture_output=True, text=True, check=True)  # noqa: S603 — our own program

    assert ended.stdout == f"{OWN}\n"
    assert "provides Python 3.14 here, so your 3.99 is used" in ended.stderr


WORK = """
from e2e.toolchain import endings
from e2e.toolchain.conda import CondaPackage
endings.make_orderly()
CondaPackage("api", "server", "<=1.36.3").get()
"""


def start() -> subprocess.Popen[bytes]:
    return subprocess.Popen([sys.executable, "-c", WORK], cwd=ROOT, stderr=subprocess.DEVNULL)  # noqa: S603 — our text


def test_an_install_that_was_cut_short_is_done_anew(tmp_path: Path) -> None:
    client(tmp_path, f'{INSTALL}\n[ $(wc -l < "{tmp_path}/asked") -lt 2 ] && exec sleep 60\ntrue')
    with start() as cut:
        eventually((tmp_path / "asked").exists, what="an install at work")
        cut.send_signal(signal.SIGTERM)
        cut.wait(60)

    assert not API.target.exists()
    assert API.get().read_text() == "api 1.34.3\n"


def test_two_processes_that_need_a_program_install_it_once(tmp_path: Path) -> None:
    client(tmp_path, f"sleep 0.5\n{INSTALL}")
    with start() as one, start() as other:
        codes = one.wait(60), other.wait(60)

    assert codes == (0, 0)
    assert len((tmp_path / "asked").read_text().splitlines()) == 1
