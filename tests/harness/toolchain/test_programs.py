"""Helm comes in two versions, and kubectl is downloaded only where it is missing."""

from pathlib import Path

import pytest

from e2e.toolchain import commands
from e2e.toolchain.conda import CondaPackage
from e2e.toolchain.helm import HelmMissingError, find_helm, find_oldest_helm
from e2e.toolchain.progress import ProgramError
from tests.harness.toolchain.downloads import program, publish


@pytest.fixture(autouse=True)
def channel(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The channel of a machine with an empty cache and without apt."""
    monkeypatch.setenv("DNSAPI_CACHE", str(tmp_path / "cache"))
    monkeypatch.setenv("DNSAPI_CONDA_CHANNEL", (tmp_path / "channel").as_uri())
    monkeypatch.setenv("PATH", str(tmp_path))
    for variable in ("HELM", "HELM3", "KUBECTL", "JQ"):
        monkeypatch.delenv(variable, raising=False)
    return tmp_path / "channel"


def test_the_tests_get_helm_4_and_the_oldest_helm(channel: Path) -> None:
    for version in ("3.17.3", "3.19.0", "4.2.0", "5.0.0"):
        publish(channel, "kubernetes-helm", version, ["helm"])

    assert find_helm().read_text() == "helm 4.2.0"
    assert find_oldest_helm().read_text() == "helm 3.17.3"


def test_an_installed_helm_is_used_only_if_the_variable_names_it(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    installed = program(tmp_path / "helm")
    with pytest.raises(HelmMissingError, match="Set HELM to its path"):
        find_helm()

    monkeypatch.setenv("HELM", "helm")
    assert find_helm() == installed


def test_an_installed_command_is_used(tmp_path: Path) -> None:
    installed = program(tmp_path / "kubectl")

    assert commands.link("kubectl", tmp_path / "links") == installed


def test_a_missing_command_gets_a_link_also_in_place_of_a_dead_one(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "links").mkdir()
    (tmp_path / "links" / "kubectl").symlink_to(tmp_path / "deleted")
    monkeypatch.setattr(CondaPackage, "get", lambda _: tmp_path / "downloaded")

    assert commands.link("kubectl", tmp_path / "links").readlink() == tmp_path / "downloaded"


def test_a_command_that_cannot_be_had_is_named(tmp_path: Path) -> None:
    with pytest.raises(ProgramError, match=r"need apt-get.*\nInstall jq, or set JQ"):
        commands.link("jq", tmp_path / "links")
