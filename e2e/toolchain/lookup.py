"""Finds a program: the one that its variable names, or else the one from its source."""

import os
import shutil
from dataclasses import dataclass
from pathlib import Path
from typing import Protocol

from e2e.toolchain.progress import ProgramError, say


class Source(Protocol):
    """A package or a Go module that has a program."""

    def get(self) -> Path:
        """Return the program in the cache. The first call downloads or builds it. Raises ProgramError."""


@dataclass(frozen=True)
class Program:
    """A program that tests start."""

    name: str
    source: Source
    variable: str
    """The environment variable that names another build, or a folder with one."""
    installed_names: tuple[str, ...] = ()
    """Commands on the PATH that will do if the source fails, as Debian's packages do on macOS.

    A program whose version matters has none.
    """

    def find(self) -> Path:
        """Return the path of the program, and download it if necessary. Raises ProgramError."""
        if chosen := self._find_chosen():
            return chosen
        try:
            return self.source.get()
        except ProgramError as error:
            if installed := self._find_installed():
                say(f"using {installed}, because the download failed: {str(error).splitlines()[-1]}")
                return installed
            install = f"Install {self.name}, or set" if self.installed_names else "Set"
            raise ProgramError(f"cannot get {self.name}: {error}\n{install} {self.variable} to its path.") from None

    def _find_chosen(self) -> Path | None:
        chosen = os.environ.get(self.variable)
        if not chosen:
            return None
        # A folder need not have all programs of its variable: envtest's has no kube-controller-manager.
        if Path(chosen).is_dir():
            found = shutil.which(self.name, path=chosen)
            return Path(found) if found else None

        found = shutil.which(chosen)
        if found is None:
            raise ProgramError(f"{self.variable} is {chosen}, which is neither a program nor a folder.")
        return Path(found)

    def _find_installed(self) -> Path | None:
        for name in self.installed_names:
            if found := shutil.which(name):
                return Path(found)
        return None
