"""Programs from conda packages, with the real client and a channel in a folder."""

import shutil
from pathlib import Path

import pytest

from e2e.toolchain import python
from e2e.toolchain.conda import CondaPackage
from e2e.toolchain.progress import ProgramError
from e2e.toolchain.python import Python
from tests.harness.toolchain.downloads import program, publish

OWN = Path("/own/python")
API = CondaPackage("api", "server", "<=1.36.3")
MANAGER = CondaPackage("manager", "server", "<=1.36.3")


@pytest.fixture(autouse=True)
def channel(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A channel for an empty cache, on a machine with nothing on its PATH."""
    folder = tmp_path / "channel"
    for version in ("1.33.4", "1.34.3", "1.37.0"):
        publish(folder, "server", version, ["api", "manager"])
    monkeypatch.setenv("DNSAPI_CONDA_CHANNEL", folder.as_uri())
    monkeypatch.setenv("DNSAPI_CACHE", str(tmp_path / "cache"))
    monkeypatch.setenv("PATH", "/nonexistent")
    return folder


def test_the_newest_package_that_fits_is_installed_once_for_all_its_programs(channel: Path) -> None:
    assert API.get().read_text() == "api 1.34.3"

    shutil.rmtree(channel)
    assert MANAGER.get().read_text() == "manager 1.34.3"


@pytest.mark.parametrize(("preferred", "taken"), [("<1.34", "1.33.4"), ("1.35.*", "1.37.0"), ("<1.30", "1.37.0")])
def test_a_preferred_version_is_taken_if_the_channel_has_one(preferred: str, taken: str) -> None:
    assert CondaPackage("api", "server", ">=1.31", preferred).get().read_text() == f"api {taken}"


def test_two_versions_lie_side_by_side() -> None:
    newest = API.get()
    older = CondaPackage("api", "server", "1.33.*").get()

    assert (newest.read_text(), older.read_text()) == ("api 1.34.3", "api 1.33.4")


def test_a_version_that_the_channel_lacks_is_named_with_the_platform() -> None:
    with pytest.raises(ProgramError, match=r"No candidates were found for server 1\.35.*This Python is built for \w+"):
        CondaPackage("api", "server", "1.35.*").get()


def test_a_package_without_the_program_is_an_error() -> None:
    with pytest.raises(ProgramError, match="the package server has no other"):
        CondaPackage("other", "server", "<=1.36.3").get()


def test_an_install_that_failed_is_done_anew(channel: Path, tmp_path: Path) -> None:
    (channel / "noarch" / "server-1.34.3-0.tar.bz2").unlink()
    with pytest.raises(ProgramError, match="failed with exit code 1"):
        API.get()
    (folder,) = (tmp_path / "cache" / "conda").glob("server-*")
    half = program(folder / "environment" / "bin" / "half")

    publish(channel, "server", "1.34.3", ["api"])
    assert API.get().read_text() == "api 1.34.3"
    assert not half.exists()


def test_a_python_that_will_do_is_not_replaced(channel: Path) -> None:
    publish(channel, "python", "3.14.8", ["python"])

    assert python.find("3.14", Python(OWN, "3.14", is_optimized=True)) == OWN


@pytest.mark.parametrize("own", [Python(OWN, "3.14", is_optimized=False), Python(OWN, "3.15", is_optimized=True)])
def test_a_slow_or_newer_python_is_replaced(channel: Path, own: Python) -> None:
    for version in ("3.14.8", "3.15.0"):
        publish(channel, "python", version, ["python"])

    assert python.find("3.14", own).read_text() == "python 3.14.8"


@pytest.mark.parametrize(("version", "warns"), [("3.14", False), ("3.99", True)])
def test_without_a_download_our_own_python_stands_in(
    version: str, warns: bool, capsys: pytest.CaptureFixture[str]
) -> None:
    assert python.find("3.14", Python(OWN, version, is_optimized=False)) == OWN
    assert (f"cannot download Python 3.14, so your {version} is used" in capsys.readouterr().err) is warns
