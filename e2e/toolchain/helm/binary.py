"""Find helm: `$HELM`, the cache, conda-forge, the official archives, an installed one, a Go build of the pinned module.

conda-forge may have an older version than the pinned one; `DNSAPI_PINNED=1` takes this and no other.
"""

import os
import re
import subprocess
from collections.abc import Mapping
from pathlib import Path

from e2e.toolchain.archives import Archive, checked, get, machine, member, system
from e2e.toolchain.cache import cache_root, digest, only_pinned
from e2e.toolchain.conda import CondaPackage
from e2e.toolchain.gobuild import GoBuild, GoProgram
from e2e.toolchain.ways import Installed, MissingError, Way, find

_HERE = Path(__file__).parent
_MODULE = "helm.sh/helm/v4"
_ARCHIVES = "https://get.helm.sh"
_OLDEST = "3.17.3"


class HelmMissingError(RuntimeError):
    """No way led to a helm; the message lists the ways and why each failed."""


def helm_version() -> str:
    """Return the pinned version, such as v4.3.2."""
    found = re.search(rf"^\s*{re.escape(_MODULE)} (v\S+)", (_HERE / "go.mod").read_text(), re.MULTILINE)
    if found is None:
        raise HelmMissingError(f"go.mod pins no version of {_MODULE}")
    return found.group(1)


def program() -> GoProgram:
    """Return helm as it is built from our pinned module."""
    stamp = f"-X {_MODULE}/internal/version.version={helm_version()}"
    return GoProgram("helm", _HERE, f"{_MODULE}/cmd/helm", f"-s -w {stamp}")


def cached_path() -> Path:
    """Return where the cache keeps the pinned one."""
    helm = program()
    return cache_root() / "helm" / digest(helm.pins, helm.ldflags) / "helm"


def find_helm(environ: Mapping[str, str] = os.environ) -> Path:
    """Return a helm binary, getting one where necessary.

    Raises HelmMissingError.
    """
    chosen = environ.get("HELM")
    package = CondaPackage("helm", "kubernetes-helm", f">=4,<={helm_version()[1:]}")
    published, compiled = Archive("Helm", cached_path(), _published), GoBuild(program(), cached_path())
    every: tuple[Way, ...] = (package, published, Installed("helm", _flaw), compiled)
    try:
        ways = (published, compiled) if only_pinned(environ) else every
        return find("helm", "HELM", Path(chosen) if chosen else None, ways)
    except MissingError as error:
        raise HelmMissingError(f"{error}\nSet HELM, or install helm, micromamba or Go.") from None


def find_oldest_helm(environ: Mapping[str, str] = os.environ) -> Path:
    """Return the oldest Helm that we support: `$HELM3`, the cache, conda-forge, the official archives.

    Raises HelmMissingError.
    """
    chosen = environ.get("HELM3")
    ways = (
        CondaPackage("helm", "kubernetes-helm", f"={_OLDEST}"),
        Archive("Helm 3", cache_root() / "helm" / _OLDEST / "helm", lambda: _published(f"v{_OLDEST}")),
    )
    try:
        return find("helm 3", "HELM3", Path(chosen) if chosen else None, ways)
    except MissingError as error:
        raise HelmMissingError(f"{error}\nSet HELM3, or install micromamba.") from None


def _published(version: str | None = None) -> bytes:
    platform = f"{system()}-{machine()}"
    url = f"{_ARCHIVES}/helm-{version or helm_version()}-{platform}.tar.gz"
    return member(checked(url, get(f"{url}.sha256sum").decode().split()[0]), f"{platform}/helm")


def _flaw(installed: Path) -> str:
    """Return what is wrong with an installed helm: one of another major version renders in its own way."""
    command = [str(installed), "version", "--template", "{{.Version}}"]
    answer = subprocess.run(command, capture_output=True, text=True, check=False)  # noqa: S603 — the user's own
    version, major = answer.stdout.strip(), helm_version().split(".", 1)[0]
    return (
        "" if version.startswith(f"{major}.") else f"{installed} is {version or 'of an unknown version'}, not {major}"
    )
