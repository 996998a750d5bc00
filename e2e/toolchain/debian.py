"""Programs from packages of Debian and Ubuntu, unpacked aside with the libraries they need: nothing is installed.

apt checks every package against the signed lists of the release. The archive keeps only the newest build of each
version, so the release is what pins them.
"""

import os
import platform
import re
import shutil
import subprocess
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import unquote

from e2e.toolchain.cache import cache_root, digest, make_once
from e2e.toolchain.progress import ProgramError, run, say

_TOOLS = ("apt-get", "dpkg-deb")
_PACKAGE = re.compile(r"/([^/_']+)_[^/']*\.deb'")
_LIBRARY = re.compile(r"^lib(?!c6$|c-|perl|pam)|-libs$|^node-")
"""Packages that are taken along. The C library stays the machine's: its loader takes no other."""
_LAUNCHER = """#!/bin/sh
export LD_LIBRARY_PATH="{libraries}"
exec "{program}" {options}"$@"
"""


@dataclass(frozen=True)
class DebianProgram:
    """The program at `path` in one of `packages`; `options` come before all others.

    In them `{libraries}` is the folder of the libraries that were unpacked. `private_libraries` are folders
    in it that the loader must search too.
    """

    path: str
    packages: tuple[str, ...]
    options: tuple[str, ...] = ()
    private_libraries: tuple[str, ...] = ()

    @property
    def root(self) -> Path:
        """Where the packages are unpacked: another folder for each release and processor."""
        release = _release()
        system = (release.get("ID", ""), release.get("VERSION_ID", ""), platform.machine())
        return cache_root() / "debian" / digest((), *system, *self.packages)

    @property
    def target(self) -> Path:
        """A script that starts the program with its own libraries."""
        return self.root / "start" / Path(self.path).name

    def get(self) -> Path:
        """Return the script. The first call unpacks the packages. Raises ProgramError."""
        make_once(self.root / "packages", self._unpack)
        return make_once(self.target, self._write_launcher)

    def _write_launcher(self, draft: Path) -> None:
        program = self.root / self.path
        if not program.is_file():
            raise ProgramError(f"{', '.join(self.packages)}: no {self.path} in them")
        folders = [
            str(folder)
            for folder in sorted(self.root.glob("usr/lib/*-linux-*")) + sorted(self.root.glob("lib/*-linux-*"))
        ]
        folders += [f"{folders[0]}/{name}" for name in self.private_libraries]
        options = "".join(f'"{option.format(libraries=folders[0])}" ' for option in self.options)
        draft.write_text(_LAUNCHER.format(libraries=":".join(folders), program=program, options=options))

    def _unpack(self, draft: Path) -> None:
        """Get the packages and unpack them beside `draft`, which lists their files."""
        if not all(shutil.which(tool) for tool in _TOOLS):
            raise ProgramError("Debian's packages need apt-get and dpkg-deb, which this machine lacks.")
        say(f"downloading {', '.join(self.packages)} from Debian's packages (the first time only)")
        apt = _Apt(draft.parent)
        try:
            apt.download(self.packages)
        except ProgramError:  # this machine has no lists, or old ones
            apt.update()
            apt.download(self.packages)
        files = sorted(draft.parent.glob("*.deb"))
        for file in files:
            _dpkg(file, self.root)
        draft.write_text("".join(f"{file.name}\n" for file in files))


@dataclass(frozen=True)
class _Apt:
    """apt-get in a folder of its own: it needs no root, and does not see what is installed here."""

    folder: Path

    def update(self) -> None:
        """Get the lists of packages, for this folder alone. Raises ProgramError."""
        (self.folder / "lists" / "partial").mkdir(parents=True, exist_ok=True)
        self.run("update")

    def download(self, packages: tuple[str, ...]) -> None:
        """Download the packages and all libraries that they need. Raises ProgramError."""
        self.run("install", "--print-uris", "--yes", "--no-install-recommends", *packages)
        listed = _PACKAGE.findall(unquote((self.folder / "log").read_text()))
        self.run("download", *(name for name in listed if name in packages or _LIBRARY.search(name)))

    def run(self, *arguments: str) -> None:
        """Run apt-get; its output is in the file `log`. Raises ProgramError."""
        (self.folder / "cache" / "archives" / "partial").mkdir(parents=True, exist_ok=True)
        options = {"Dir::State::status": "/dev/null", "Dir::Cache": self.folder / "cache", "Debug::NoLocking": "1"}
        if (self.folder / "lists").exists():
            options["Dir::State::Lists"] = self.folder / "lists"
        if os.geteuid() == 0:
            options["APT::Sandbox::User"] = "root"
        given = [word for name, value in options.items() for word in ("--option", f"{name}={value}")]
        command = ["apt-get", "--quiet=2", *given, *arguments]
        environment = dict(os.environ, LC_ALL="C")
        run(f"apt-get {arguments[0]}", command, cwd=self.folder, env=environment, log=self.folder / "log")


def _dpkg(package: Path, root: Path) -> None:
    answer = subprocess.run(  # noqa: S603 — a composed command, no shell
        [str(shutil.which("dpkg-deb")), "-x", str(package), str(root)], capture_output=True, text=True, check=False
    )
    if answer.returncode != 0:
        raise ProgramError(f"dpkg-deb -x {package.name}: {answer.stderr.strip()}")


def _release() -> dict[str, str]:
    try:
        return platform.freedesktop_os_release()
    except OSError:
        return {}
