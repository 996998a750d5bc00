"""The programs of a node: those of the control plane, more of Kubernetes, and Debian's packages."""

import shutil
import subprocess
from dataclasses import dataclass
from pathlib import Path

from e2e.cluster import PACKAGES
from e2e.controlplane import find_binaries
from e2e.toolchain.conda import CondaPackage
from e2e.toolchain.gobuild import GoProgram

_HERE = Path(__file__).parent
KUBERNETES = {"kube-scheduler": "kubernetes-server", "kube-proxy": "kubernetes-node", "kubelet": "kubernetes-node"}
"""The programs that the control plane lacks, and their packages at conda-forge."""
DEBIAN = {"containerd": "containerd", "ctr": "containerd", "runc": "runc", "podman": "podman", "nft": "nftables"}
PLUGINS = Path("/usr/lib/cni")
_DNS = CondaPackage("coredns", "coredns", ">=1.8.4")
"""Earlier versions read EndpointSlices in an API version that Kubernetes no longer serves."""


class ClusterError(RuntimeError):
    """The cluster cannot be brought up; the message says what to do."""


@dataclass(frozen=True)
class Programs:
    """Paths by name."""

    paths: dict[str, Path]

    def __getitem__(self, name: str) -> str:
        """Return the path of a program."""
        return str(self.paths[name])


def find() -> Programs:
    """Return all programs, and download those that are missing. Raises ClusterError, ProgramError."""
    missing = sorted({package for name, package in DEBIAN.items() if shutil.which(name) is None})
    if missing or not (PLUGINS / "bridge").exists():
        raise ClusterError(f"install these packages first: apt-get install --yes {' '.join(PACKAGES)}")
    plane = find_binaries()
    found = {"etcd": plane.etcd, "kube-apiserver": plane.apiserver, "kube-controller-manager": plane.controller_manager}
    found |= {name: Path(shutil.which(name) or name) for name in DEBIAN}
    version = version_of(plane.apiserver)  # a kubelet must not be newer than its API server
    found |= {name: CondaPackage(name, package, f"=={version[1:]}").get() for name, package in KUBERNETES.items()}
    found["dns"] = _DNS.get()
    return Programs(found)


def version_of(program: Path) -> str:
    """Return the version of a program of Kubernetes, such as v1.36.3."""
    return subprocess.check_output([program, "--version"], text=True).split()[-1]  # noqa: S603 — found by us


def pause_program() -> Path:
    """Return the program of the sandbox image, built. Raises ProgramError."""
    return GoProgram("pause", _HERE / "pause", ".").get()
