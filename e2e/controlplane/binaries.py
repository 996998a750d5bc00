"""Find the three programs of the control plane, each by itself.

In this order: `KUBEBUILDER_ASSETS`, the cache, packages of conda-forge, the official archives, a Go build of the pinned
modules. conda-forge may have older versions than the pinned ones; `DNSAPI_PINNED=1` takes these and no others.
`DNSAPI_KUBERNETES=1.33` asks for another version.
"""

import os
import re
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

from e2e.controlplane.download import published
from e2e.toolchain.archives import Archive
from e2e.toolchain.cache import cache_root, digest, only_pinned
from e2e.toolchain.conda import CondaPackage
from e2e.toolchain.gobuild import GoBuild, GoProgram
from e2e.toolchain.ways import MissingError, Way, find

_HERE = Path(__file__).parent
OLDEST = "1.31"
"""The oldest minor version of Kubernetes that dnsapi promises to run on."""
OLDEST_ETCD = "3.4"
NAMES = ("etcd", "kube-apiserver", "kube-controller-manager")


class BinariesMissingError(RuntimeError):
    """No way led to a control plane program; the message lists the ways and why each failed."""


@dataclass(frozen=True)
class Binaries:
    """Paths of the three programs."""

    etcd: Path
    apiserver: Path
    controller_manager: Path


def kubernetes_version() -> str:
    """Return the pinned version of k8s.io/kubernetes, such as v1.36.3."""
    return _pinned(_HERE / "kubernetes" / "go.mod", "k8s.io/kubernetes")


def etcd_version() -> str:
    """Return the pinned version of etcd, such as v3.6.16."""
    return _pinned(_HERE / "etcd" / "go.mod", "go.etcd.io/etcd/server/v3")


def programs() -> tuple[GoProgram, ...]:
    """Return the three programs as they are built from our pinned modules."""
    version = kubernetes_version()
    major, minor, _ = version.removeprefix("v").split(".", 2)
    stamp = "k8s.io/component-base/version"
    flags = (
        f"-s -w -X {stamp}.gitVersion={version} -X {stamp}.gitMajor={major} -X {stamp}.gitMinor={minor}"
        f" -X {stamp}.gitTreeState=clean"
    )
    commands = "k8s.io/kubernetes/cmd"
    return (
        GoProgram("etcd", _HERE / "etcd", "."),
        GoProgram("kube-apiserver", _HERE / "kubernetes", f"{commands}/kube-apiserver", flags),
        GoProgram("kube-controller-manager", _HERE / "kubernetes", f"{commands}/kube-controller-manager", flags),
    )


def cache_directory() -> Path:
    """Return the folder of the cache that holds what these pins and flags build."""
    all_programs = programs()
    pins = sorted({pin for program in all_programs for pin in program.pins})
    return cache_root() / "controlplane" / digest(pins, *(program.ldflags for program in all_programs))


def find_binaries(environ: Mapping[str, str] = os.environ) -> Binaries:
    """Return the three programs, getting what is missing.

    Raises BinariesMissingError.
    """
    etcd, apiserver, controller_manager = (_find(program, environ) for program in programs())
    return Binaries(etcd, apiserver, controller_manager)


def current_etcd(environ: Mapping[str, str] = os.environ) -> Path:
    """Get the pinned etcd, unless `KUBEBUILDER_ASSETS` has one. `find_binaries` prefers it from then on.

    conda-forge's is too old for streaming lists, and for consistent lists from the API server's cache.
    """
    return _find(programs()[0], {**environ, "DNSAPI_PINNED": "1"})


def _find(program: GoProgram, environ: Mapping[str, str]) -> Path:
    assets = environ.get("KUBEBUILDER_ASSETS")
    chosen = Path(assets) / program.name if assets else None
    try:
        return find(program.name, "KUBEBUILDER_ASSETS", chosen, _ways(program, environ))
    except MissingError as error:
        raise BinariesMissingError(
            f"{error}\nSet KUBEBUILDER_ASSETS to a folder with {', '.join(NAMES)}, or install micromamba or Go"
            " (https://go.dev/doc/install), or run where the archives can be downloaded."
        ) from None


def _ways(program: GoProgram, environ: Mapping[str, str]) -> list[Way]:
    pinned, asked = kubernetes_version(), environ.get("DNSAPI_KUBERNETES", "").removeprefix("v")
    other = bool(asked) and not f"{pinned}.".startswith(f"v{asked}.")
    version, folder = (f"v{asked}", cache_root() / "controlplane" / asked) if other else (pinned, cache_directory())
    if program.name == "etcd":
        package = CondaPackage("etcd", "etcd", f">={OLDEST_ETCD},<={etcd_version()[1:]}")
    else:
        versions = f"={asked}" if asked else f">={OLDEST},<={pinned[1:]}"
        package = CondaPackage(program.name, "kubernetes-server", versions)
    ways: list[Way] = [] if only_pinned(environ) else [package]
    ways.append(Archive("Kubernetes", folder / program.name, lambda: published(program.name, version)))
    if not other or program.name == "etcd":
        ways.append(GoBuild(program, cache_directory() / program.name))
    return ways


def _pinned(go_mod: Path, module: str) -> str:
    found = re.search(rf"^(?:require )?\s*{re.escape(module)} (v\S+)", go_mod.read_text(), re.MULTILINE)
    if found is None:
        raise BinariesMissingError(f"{go_mod} pins no version of {module}")
    return found.group(1)
