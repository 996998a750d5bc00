"""Which builds of the control plane's programs are taken."""

from pathlib import Path

import pytest

from e2e.controlplane import find_binaries
from e2e.controlplane.binaries import current_etcd
from e2e.controlplane.snapshots import find_restorer
from e2e.toolchain.conda import CondaPackage
from e2e.toolchain.gobuild import GoProgram
from tests.harness.toolchain.downloads import program


@pytest.fixture(autouse=True)
def sources(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The path of a program tells where it comes from."""
    monkeypatch.setenv("KUBEBUILDER_ASSETS", "")
    monkeypatch.setenv("DNSAPI_KUBERNETES", "")
    monkeypatch.setattr(CondaPackage, "get", lambda self: Path(self.package, self.versions, self.program))
    monkeypatch.setattr(GoProgram, "get", lambda self: program(tmp_path / "built" / self.name))


def test_each_program_is_looked_for_by_itself(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    own = program(tmp_path / "assets" / "etcd")
    monkeypatch.setenv("KUBEBUILDER_ASSETS", str(own.parent))

    found = find_binaries()

    assert found.etcd == own
    assert found.apiserver.is_relative_to("kubernetes-server")


@pytest.mark.parametrize("asked", ["1.33", "v1.33"])
def test_a_variable_chooses_the_version_of_kubernetes(asked: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("DNSAPI_KUBERNETES", asked)

    found = find_binaries()

    assert found.apiserver == Path("kubernetes-server/1.33.*/kube-apiserver")
    assert found.controller_manager == Path("kubernetes-server/1.33.*/kube-controller-manager")


def test_only_a_process_that_asks_for_the_current_etcd_gets_it(tmp_path: Path) -> None:
    built = program(tmp_path / "built" / "etcd")
    assert find_binaries().etcd.is_relative_to("etcd")

    assert current_etcd() == built
    assert find_binaries().etcd == built


def test_a_benchmark_keeps_the_etcd_that_the_user_chose(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    own = program(tmp_path / "assets" / "etcd")
    monkeypatch.setenv("KUBEBUILDER_ASSETS", str(own.parent))

    assert current_etcd() == own


@pytest.mark.parametrize(("version", "tool"), [("3.4.16", "etcdctl"), ("3.7.5", "etcdutl")])
def test_a_snapshot_is_restored_by_the_tool_that_came_with_etcd(version: str, tool: str, tmp_path: Path) -> None:
    etcd, *_ = (program(tmp_path / "bin" / name) for name in ("etcd", "etcdctl", "etcdutl"))

    assert find_restorer(etcd, version) == tmp_path / "bin" / tool
