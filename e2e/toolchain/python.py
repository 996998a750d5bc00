"""Prints the path of the Python that `.python-version` names. If that cannot be had, it prints its own and warns.

This runs before the environment exists, so it imports only the standard library.
"""

import argparse
import os
import shutil
import subprocess
import sys
import sysconfig
from dataclasses import dataclass
from pathlib import Path

from e2e.toolchain import conda
from e2e.toolchain.cache import cache_root, make_once
from e2e.toolchain.progress import ProgramError, run, say

_ROOT = Path(__file__).parents[2]


@dataclass(frozen=True)
class Python:
    """An interpreter. pyenv's builds are not optimized, and the tests take about a tenth longer with them."""

    path: Path
    version: str
    is_optimized: bool


def read_wanted() -> str:
    """Return the minor version that the images and the tests use."""
    return (_ROOT / ".python-version").read_text().strip()


def find(version: str, own: Python, uv: str) -> Path | None:
    """Return a Python of this minor version: our own, conda-forge's or uv's. Prefer an optimized one."""
    fitting = own.path if own.version == version else None
    if fitting and own.is_optimized:
        return fitting
    return _from_conda(version) or fitting or _from_uv(version, uv)


def _from_conda(version: str) -> Path | None:
    if not conda.client():
        return None
    folder = cache_root() / "conda" / f"python-{version}"
    environment = folder / "environment"

    def install(marker: Path) -> None:  # an environment cannot be moved, so it has no draft
        shutil.rmtree(environment, ignore_errors=True)
        conda.install("python", f"={version}", environment)
        marker.touch()

    try:
        make_once(folder / "installed", install)
    except ProgramError as error:
        say(str(error))
        return None
    return environment / "bin" / "python"


def _from_uv(version: str, uv: str) -> Path | None:
    """Return a Python that uv finds on this machine, or else downloads."""
    if found := _found_by_uv(version, uv):
        return found
    cache_root().mkdir(parents=True, exist_ok=True)
    command, log = [uv, "python", "install", "--no-bin", version], cache_root() / "uv-python.log"
    try:
        run(f"Python {version} from uv", command, cwd=_ROOT, env=dict(os.environ), log=log)
    except ProgramError as error:
        say(str(error))
    return _found_by_uv(version, uv)


def _found_by_uv(version: str, uv: str) -> Path | None:
    command = [uv, "python", "find", "--system", "--no-project", version]
    answer = subprocess.run(command, capture_output=True, text=True, check=False)  # noqa: S603 — the Makefile's uv
    return None if answer.returncode else Path(answer.stdout.strip())


def _describe_own() -> Python:
    # A free-threaded build, such as 3.14t, cannot use the wheels of its version.
    version = sysconfig.get_python_version() + (sysconfig.get_config_var("abi_thread") or "")
    is_optimized = "--enable-optimizations" in (sysconfig.get_config_var("CONFIG_ARGS") or "")
    return Python(Path(sys.executable).resolve(), version, is_optimized)


def main() -> None:
    """Print the path, and say if it is not that of the wanted version."""
    parser = argparse.ArgumentParser(prog="python -m e2e.toolchain.python", description=__doc__)
    parser.add_argument("--uv", default="uv", help="the program")
    given = parser.parse_args()
    version, own = read_wanted(), _describe_own()
    found = find(version, own, given.uv)
    if found is None:
        say(
            f"warning: neither conda-forge nor uv provides Python {version} here, so your {own.version} is used. "
            f"If a package then fails to build, install Python {version}."
        )
    print(found or own.path)


if __name__ == "__main__":
    main()
