"""Prints the path of the images' Python, or of a substitute. Without either, it fails and says what to do.

With `--oldest`, it prints the path of the oldest supported Python, or nothing if that cannot be had.
This runs before the environment exists, so it imports only the standard library.
"""

import argparse
import os
import re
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


def of_images() -> str:
    """Return the minor version of the images' Python."""
    return _stated("Dockerfile.core", r"FROM python:(\d+\.\d+)")


def oldest() -> str:
    """Return the oldest minor version that the package supports."""
    return _stated("pyproject.toml", r'requires-python = ">=(\d+\.\d+)"')


def list_suitable() -> list[str]:
    """Return the minor versions on which the environment installs without a compiler, oldest first.

    google-re2 decides, because its source needs a compiler and the headers of RE2 and Abseil.
    """
    wheels = re.findall(r"/google_re2-[^/]*?-cp3(\d+)-", (_ROOT / "uv.lock").read_text())
    minors = sorted({int(minor) for minor in wheels})
    return [f"3.{minor}" for minor in minors]


def find(version: str, own: Python, uv: str, *, fast: bool) -> Path | None:
    """Return a Python of this minor version: our own, conda-forge's or uv's. With `fast`, prefer an optimized one."""
    fitting = own.path if own.version == version else None
    if fitting and (own.is_optimized or not fast):
        return fitting
    return _from_conda(version) or fitting or _from_uv(version, uv)


def find_substitute(own: Python, uv: str) -> Path | None:
    """Return a suitable Python of this machine: our own, or else one that uv finds, also in `.venv`."""
    suitable = list_suitable()
    if own.version in suitable:
        return own.path
    return _found_by_uv(f">={suitable[0]},<={suitable[-1]}.99", uv)


def _stated(file: str, pattern: str) -> str:
    return str(re.findall(pattern, (_ROOT / file).read_text())[0])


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
    if found := _found_by_uv(version, uv, "--system"):
        return found
    cache_root().mkdir(parents=True, exist_ok=True)
    command, log = [uv, "python", "install", "--no-bin", version], cache_root() / "uv-python.log"
    try:
        run(f"Python {version} from uv", command, cwd=_ROOT, env=dict(os.environ), log=log)
    except ProgramError as error:
        say(str(error))
    return _found_by_uv(version, uv, "--system")


def _found_by_uv(versions: str, uv: str, *options: str) -> Path | None:
    command = [uv, "python", "find", *options, "--no-project", versions]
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
    parser.add_argument("--oldest", action="store_true")
    parser.add_argument("--uv", default="uv", help="the program")
    given = parser.parse_args()
    version = oldest() if given.oldest else of_images()
    own = _describe_own()
    if found := find(version, own, given.uv, fast=not given.oldest):
        print(found)
        return

    lack = f"neither conda-forge nor uv provides Python {version} here"
    if given.oldest:
        say(f"warning: {lack}, so nothing is tested with it")
        return

    substitute = find_substitute(own, given.uv)
    if substitute is None:
        suitable = list_suitable()
        sys.exit(
            f"error: {lack}, and the package google-re2 has no build for your Python {own.version}.\n"
            f"Install micromamba or a Python from {suitable[0]} to {suitable[-1]}, and run make again. "
            "If that Python is not on the PATH, set UV_PYTHON to its path."
        )
    say(f"warning: {lack}, so {substitute} is used instead")
    print(substitute)


if __name__ == "__main__":
    main()
