"""promtool is compiled only as the last way, and kubectl is downloaded only where it is missing."""

import hashlib
from pathlib import Path

import pytest

from e2e.toolchain import archives, commands, promtool
from e2e.toolchain.archives import Archive
from e2e.toolchain.conda import CondaPackage
from e2e.toolchain.debian import DebianProgram
from e2e.toolchain.gobuild import GoBuild
from e2e.toolchain.ways import MissingError
from tests.harness.toolchain.downloads import archive, program


@pytest.fixture(autouse=True)
def machine(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """An empty cache on a machine that can get nothing."""
    monkeypatch.setenv("DNSAPI_CACHE", str(tmp_path / "cache"))
    monkeypatch.setenv("PATH", str(tmp_path))
    for way in (CondaPackage, DebianProgram, Archive, GoBuild):
        monkeypatch.setattr(way, "obstacle", lambda _: "closed")


def offer(way: type, found: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setattr(way, "obstacle", lambda _: "")
    monkeypatch.setattr(way, "get", lambda _: program(found))
    return found


def test_a_packaged_promtool_will_do_unless_the_pinned_one_is_asked_for(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    packaged, compiled = (offer(way, tmp_path / way.__name__, monkeypatch) for way in (DebianProgram, GoBuild))

    assert promtool.find_promtool({}) == packaged
    assert promtool.find_promtool({"DNSAPI_PINNED": "1"}) == compiled


def test_promtool_comes_out_of_the_archive_of_its_release(monkeypatch: pytest.MonkeyPatch) -> None:
    release = "https://github.com/prometheus/prometheus/releases/download/v3.5.0"
    packed = archive("prometheus-3.5.0.linux-arm64/promtool", b"program")
    checksums = f"{'0' * 64}  prometheus-3.5.0.linux-amd64.tar.gz\n"
    checksums += f"{hashlib.sha256(packed).hexdigest()}  prometheus-3.5.0.linux-arm64.tar.gz\n"
    files = {f"{release}/sha256sums.txt": checksums.encode(), f"{release}/prometheus-3.5.0.linux-arm64.tar.gz": packed}
    for module in (archives, promtool):
        monkeypatch.setattr(module, "get", files.__getitem__)
    monkeypatch.setattr(promtool, "pinned_module", lambda: "v0.305.0")
    monkeypatch.setattr(promtool, "system", lambda: "linux")
    monkeypatch.setattr(promtool, "machine", lambda: "arm64")
    monkeypatch.setattr(Archive, "obstacle", lambda _: "")

    assert promtool.find_promtool({}).read_bytes() == b"program"


def test_an_installed_command_is_used(tmp_path: Path) -> None:
    installed = program(tmp_path / "kubectl")

    assert commands.link("kubectl", tmp_path / "links") == installed


def test_a_missing_command_gets_a_link_also_in_place_of_a_dead_one(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "links").mkdir()
    (tmp_path / "links" / "kubectl").symlink_to(tmp_path / "deleted")
    downloaded = offer(CondaPackage, tmp_path / "downloaded", monkeypatch)

    assert commands.link("kubectl", tmp_path / "links").readlink() == downloaded


def test_a_command_that_cannot_be_had_is_named(tmp_path: Path) -> None:
    with pytest.raises(MissingError, match=r"Debian's packages: closed\nInstall jq\."):
        commands.link("jq", tmp_path / "links")
