"""Prints the path of an optimized Python of this one's minor version, or nothing if this one will have to do.

pyenv builds without profile-guided optimization, and the tests take about a tenth longer with such a build.
This runs before the environment exists, so it imports only the standard library.
"""

import shutil
import sysconfig
from pathlib import Path

from e2e.toolchain import conda
from e2e.toolchain.cache import cache_root, make_once
from e2e.toolchain.progress import ProgramError, say


def optimized(version: str, configured_with: str) -> Path | None:
    """Return conda-forge's Python. None if a build with these options needs no replacement, or there is none."""
    if "--enable-optimizations" in configured_with or not conda.client():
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
        say(f"no optimized Python, so the tests take longer: {error}")
        return None
    return environment / "bin" / "python"


if __name__ == "__main__":
    found = optimized(sysconfig.get_python_version(), sysconfig.get_config_var("CONFIG_ARGS") or "")
    print(found or "")
