"""The three programs of the control plane. They come from conda-forge, unless `KUBEBUILDER_ASSETS` has them.

`DNSAPI_KUBERNETES=1.33` asks for another version of Kubernetes than the newest.
"""

import os
from dataclasses import dataclass
from pathlib import Path

from e2e.toolchain.conda import CondaPackage
from e2e.toolchain.gobuild import GoProgram
from e2e.toolchain.lookup import Program
from e2e.toolchain.programs import choose_kubernetes_package

_VARIABLE = "KUBEBUILDER_ASSETS"
# conda-forge has no 3.5 or 3.6, and its builds for Arm begin with 3.7.
_ETCD = Program("etcd", CondaPackage("etcd", "etcd", ">=3.4,<4"), _VARIABLE)
_CURRENT_ETCD = GoProgram("etcd", Path(__file__).parent / "etcd", ".")


@dataclass(frozen=True)
class Binaries:
    """Paths of the three programs."""

    etcd: Path
    apiserver: Path
    controller_manager: Path


def find_binaries() -> Binaries:
    """Return the three programs, and download those that are missing. Raises ProgramError."""
    return Binaries(_ETCD.find(), _find_kubernetes("kube-apiserver"), _find_kubernetes("kube-controller-manager"))


def current_etcd() -> Path:
    """Give etcd 3.6 to the control planes that this process starts, unless `KUBEBUILDER_ASSETS` is set.

    Benchmarks need it, and build it with Go. conda-forge's may be too old for streaming lists, and for consistent lists
    from the API server's cache. Returns the path of etcd. Raises ProgramError.
    """
    if not os.environ.get(_VARIABLE):
        os.environ[_VARIABLE] = str(_CURRENT_ETCD.get().parent)
    return _ETCD.find()


def _find_kubernetes(name: str) -> Path:
    asked = os.environ.get("DNSAPI_KUBERNETES", "").removeprefix("v")
    if asked:
        package = CondaPackage(name, "kubernetes-server", f"{asked}.*")
    else:
        package = choose_kubernetes_package(name, "kubernetes-server")
    return Program(name, package, _VARIABLE).find()
