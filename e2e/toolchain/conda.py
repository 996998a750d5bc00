"""Programs from packages of conda-forge. The cache keeps the programs alone, not the packages that they come in."""

import atexit
import os
import re
import shutil
import tempfile
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from e2e.toolchain.cache import cache_root, digest, make_once
from e2e.toolchain.progress import ProgramError, run, say
from e2e.toolchain.ways import UnreachableError

_CLIENTS = {"micromamba": "MAMBA_EXE", "mamba": "MAMBA_EXE", "conda": "CONDA_EXE"}
"""Programs that install packages, and the variables in which a shell that was set up for them has their paths."""
_OPTIONS = ("--yes", "--override-channels", "--channel", "conda-forge")
_PATIENCE = {"REMOTE_CONNECT_TIMEOUT_SECS": "5", "REMOTE_MAX_RETRIES": "1"}
_UNREACHABLE = re.compile(r"Download error|HTTPError|ConnectionError|SSLError|ProxyError")


@dataclass(frozen=True)
class CondaPackage:
    """A program in a package; `versions` are those that will do, as conda writes them: `<=1.36.3`, `=1.33`."""

    program: str
    package: str
    versions: str
    label: str = "conda-forge"

    @property
    def target(self) -> Path:
        """The program in the cache."""
        return cache_root() / "conda" / f"{self.package}-{digest((), self.versions)}" / self.program

    def obstacle(self) -> str:
        """Return what is missing."""
        return "" if client() else f"none of {', '.join(_CLIENTS)} is installed"

    def get(self) -> Path:
        """Install the package aside and keep the program. Raises ProgramError."""
        return make_once(self.target, self._take)

    def _take(self, draft: Path) -> None:
        found = _unpacked(self.package, self.versions) / "bin" / self.program
        if not found.is_file():
            raise ProgramError(f"the package {self.package} holds no {self.program}")
        shutil.copy(found, draft)


def client() -> str | None:
    """Return the path of a program that installs packages of conda-forge, or None."""
    for name, variable in _CLIENTS.items():
        if found := shutil.which(name) or shutil.which(os.environ.get(variable, "")):
            return found
    return None


def install(package: str, versions: str, environment: Path, *options: str) -> None:
    """Install a package into a folder. Raises ProgramError."""
    say(f"downloading {package}{versions} from conda-forge (the first time only)")
    folder = _workshop()
    history = environment / "conda-meta" / "history"  # makes it an environment, though one that no client lists
    history.parent.mkdir(parents=True, exist_ok=True)
    history.touch()
    command = [str(client()), "install", *_OPTIONS, *options, "--prefix", str(environment), f"{package}{versions}"]
    patience = {f"{prefix}_{name}": value for name, value in _PATIENCE.items() for prefix in ("CONDA", "MAMBA")}
    variables = dict(os.environ) | patience | {"CONDA_PKGS_DIRS": str(folder / "packages")}
    try:
        run(f"{package} from conda-forge", command, cwd=folder, env=variables, log=folder / "log")
    except ProgramError as error:
        raise (UnreachableError if _UNREACHABLE.search(str(error)) else ProgramError)(str(error)) from None


@cache
def _unpacked(package: str, versions: str) -> Path:
    """Return a folder with the content of a package; it lasts as long as this process."""
    folder = _workshop()
    install(package, versions, folder / "environment", "--download-only", "--no-deps")
    index = next((folder / "packages").rglob(f"{package}-*/info/index.json"))
    return index.parents[1].rename(folder / digest((), package, versions))


@cache
def _workshop() -> Path:
    """Return a folder that goes with this process: the list of all packages, which is long, is read once in it."""
    folder = Path(tempfile.mkdtemp(prefix="dnsapi-conda-"))
    atexit.register(shutil.rmtree, folder, ignore_errors=True)
    return folder
