"""Prints the path of the Python that `.python-version` names. If that cannot be had, it prints its own and warns.

This runs before the environment exists, with only the dependency group `conda`.
"""

import sys
import sysconfig
from dataclasses import dataclass
from pathlib import Path

from e2e.toolchain.conda import CondaPackage
from e2e.toolchain.progress import ProgramError, say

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


def find(version: str, own: Python) -> Path:
    """Return our own Python if it is an optimized build of this minor version, else conda-forge's if we can get it."""
    if own.version == version and own.is_optimized:
        return own.path
    try:
        return CondaPackage("python", "python", f"{version}.*").get()
    except ProgramError as error:
        say(str(error))

    if own.version != version:
        say(
            f"warning: cannot download Python {version}, so your {own.version} is used. "
            f"If a package then fails to build, install Python {version} and set UV_PYTHON={version}."
        )
    return own.path


def _describe_own() -> Python:
    # A free-threaded build, such as 3.14t, cannot use the wheels of its version.
    version = sysconfig.get_python_version() + (sysconfig.get_config_var("abi_thread") or "")
    is_optimized = "--enable-optimizations" in (sysconfig.get_config_var("CONFIG_ARGS") or "")
    return Python(Path(sys.executable).resolve(), version, is_optimized)


if __name__ == "__main__":
    print(find(read_wanted(), _describe_own()))
