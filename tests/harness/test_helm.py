from pathlib import Path

import pytest

from e2e.toolchain.archives import Archive
from e2e.toolchain.conda import CondaPackage
from e2e.toolchain.gobuild import GoBuild
from e2e.toolchain.helm import HelmMissingError, binary, find_helm


@pytest.fixture
def cache(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """An empty cache on a machine that can get nothing."""
    monkeypatch.setenv("DNSAPI_CACHE", str(tmp_path))
    monkeypatch.setenv("PATH", str(tmp_path))
    for way in (CondaPackage, Archive, GoBuild):
        monkeypatch.setattr(way, "obstacle", lambda _self: "closed")
    return tmp_path


def fake_helm(folder: Path, version: str) -> Path:
    program = folder / "helm"
    program.write_text(f"#!/bin/sh\necho {version}\n")
    program.chmod(0o755)
    return program


def test_a_named_helm_wins(cache: Path) -> None:
    own = fake_helm(cache, "v3.0.0")

    assert find_helm({"HELM": str(own)}) == own


def test_the_cache_is_keyed_by_what_the_module_pins(cache: Path) -> None:
    target = binary.cached_path()
    target.parent.mkdir(parents=True)
    target.touch()

    assert find_helm({}) == target
    assert target.is_relative_to(cache / "helm")


def test_an_installed_helm_of_the_pinned_major_version_will_do(cache: Path) -> None:
    program = fake_helm(cache, "v4.0.0")

    assert find_helm({}) == program
    with pytest.raises(HelmMissingError):
        find_helm({"DNSAPI_PINNED": "1"})


def test_without_any_helm_the_error_lists_the_ways(cache: Path) -> None:
    fake_helm(cache, "v2.17.0")

    with pytest.raises(HelmMissingError) as error:
        find_helm({})

    message = str(error.value)
    for way in ("HELM: not set", "the cache:", "conda-forge:", "the archives of Helm:", "go build:"):
        assert way in message
    assert "is v2.17.0, not v4" in message


def test_the_pin_is_a_version_of_helm_four() -> None:
    assert binary.helm_version().startswith("v4.")
