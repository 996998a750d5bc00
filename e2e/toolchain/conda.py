"""Programs from conda-forge. Each package gets an environment in the cache, which needs neither conda nor root."""

import os
import shutil
import sys
from dataclasses import dataclass
from pathlib import Path

from e2e.toolchain.cache import cache_root, digest, make_once
from e2e.toolchain.progress import ProgramError, run, say

_ROOT = Path(__file__).parents[2]


@dataclass(frozen=True)
class CondaPackage:
    """A program in a package."""

    program: str
    package: str
    versions: str
    """All versions that will do, as conda writes them: `>=3.4,<4`, `1.33.*`. Each platform has other versions."""
    preferred: str = ""
    """The versions to take if the platform has one of them, such as those that we tested."""

    def get(self) -> Path:
        """Return the program. The first call installs the package. Raises ProgramError."""
        folder = cache_root() / "conda" / f"{self.package}-{digest((), *self._list_ranges())}"
        # An environment cannot be moved, so it has no draft. The marker says that it is complete.
        make_once(folder / "installed", lambda marker: self._install(folder, marker))

        program = folder / "environment" / "bin" / self.program
        if not program.is_file():
            raise ProgramError(f"the package {self.package} has no {self.program}")
        return program

    def _list_ranges(self) -> list[str]:
        if not self.preferred:
            return [self.versions]
        return [f"{self.versions},{self.preferred}", self.versions]

    def _install(self, folder: Path, marker: Path) -> None:
        specs = [f"{self.package} {versions}" for versions in self._list_ranges()]
        channel = os.environ.get("DNSAPI_CONDA_CHANNEL") or "conda-forge"
        environment = folder / "environment"
        downloads = folder.parent / "downloads"
        say(f"downloading {self.package} {self.versions} from conda-forge (the first time only)")

        shutil.rmtree(environment, ignore_errors=True)  # left by an install that was cut short
        command = [sys.executable, "-m", "e2e.toolchain.conda_install", channel, str(environment), str(downloads)]
        command += specs
        run(f"{self.package} from conda-forge", command, cwd=_ROOT, env=dict(os.environ), log=folder / "log")
        marker.touch()
