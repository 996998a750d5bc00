"""`python -m e2e.toolchain.conda_install CHANNEL SPEC ENVIRONMENT DOWNLOADS` installs a conda package.

rattler is the conda project's client library. It checks each package against the checksum in the channel's index.
It runs in a process of its own, so that tests neither import it nor need an event loop for it.
"""

import asyncio
import sys
from pathlib import Path

import rattler
from rattler.exceptions import GatewayError, InstallerError, SolverError


async def install(channel: str, spec: str, environment: Path, downloads: Path) -> None:
    """Install the newest package that fits `spec`, with its dependencies."""
    gateway = rattler.Gateway(cache_dir=downloads / "index")
    machine = rattler.VirtualPackage.detect()
    packages = await rattler.solve([channel], [spec], gateway=gateway, virtual_packages=machine)
    await rattler.install(packages, environment, cache_dir=downloads / "packages", show_progress=False)


if __name__ == "__main__":
    channel, spec, environment, downloads = sys.argv[1:]
    try:
        asyncio.run(install(channel, spec, Path(environment), Path(downloads)))
    except (GatewayError, InstallerError, SolverError) as error:
        sys.exit(str(error))
