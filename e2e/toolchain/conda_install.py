"""`python -m e2e.toolchain.conda_install CHANNEL ENVIRONMENT DOWNLOADS SPEC…` installs a conda package.

rattler is the conda project's client library. It checks each package against the checksum in the channel's index.
It runs in a process of its own, so that tests neither import it nor need an event loop for it.
"""

import asyncio
import sys
import sysconfig
from contextlib import suppress
from pathlib import Path

import rattler
from rattler.exceptions import GatewayError, InstallerError, SolverError


async def solve(channel: str, specs: list[str], downloads: Path) -> list[rattler.RepoDataRecord]:
    """Return the newest package that fits, with its dependencies. The first spec that this platform can meet counts."""
    gateway = rattler.Gateway(cache_dir=downloads / "index")
    machine = rattler.VirtualPackage.detect()
    *preferred, last = specs
    for spec in preferred:
        with suppress(SolverError):
            return await rattler.solve([channel], [spec], gateway=gateway, virtual_packages=machine)
    return await rattler.solve([channel], [last], gateway=gateway, virtual_packages=machine)


async def install(channel: str, specs: list[str], environment: Path, downloads: Path) -> None:
    """Install a package and its dependencies into `environment`."""
    packages = await solve(channel, specs, downloads)
    await rattler.install(packages, environment, cache_dir=downloads / "packages", show_progress=False)


if __name__ == "__main__":
    channel, environment, downloads, *specs = sys.argv[1:]
    try:
        asyncio.run(install(channel, specs, Path(environment), Path(downloads)))
    except SolverError as error:
        # The platform is Python's. An Intel build of Python on Apple silicon gets Intel's packages.
        sys.exit(f"{str(error).strip()} (This Python is built for {sysconfig.get_platform()}.)")
    except (GatewayError, InstallerError) as error:
        sys.exit(str(error))
