"""Finds Chromium and its fonts, which come from Debian's packages, and axe-core, which comes from npm."""

import hashlib
import os
import shutil
import sys
import tarfile
from importlib.resources import files
from pathlib import Path

from e2e.toolchain.cache import cache_root, make_once
from e2e.toolchain.debian import DebianProgram
from e2e.toolchain.lookup import Program
from e2e.toolchain.progress import ProgramError, run

AXE_VERSION = "4.14.1"
AXE_SHA256 = "e6b0ce02b84d892e2e33e403485e7f3d6c29e2be6df65daf44d89ba564139745"

_DEBIAN = DebianProgram(
    "usr/lib/chromium/chromium-headless-shell",
    ("chromium-headless-shell", "chromium-common", "fonts-liberation", "fonts-dejavu-core"),
    private_libraries=("pulseaudio",),
)
_CHROMIUM = Program("chromium", _DEBIAN, "CHROMIUM", ("chromium", "chromium-browser", "google-chrome"))
_NPM = DebianProgram("usr/share/nodejs/npm/bin/npm-cli.js", ("npm",))
_FONTS = """<fontconfig>
  <dir prefix="relative">usr/share/fonts</dir>
  <cachedir prefix="xdg">fontconfig</cachedir>
  <alias><family>sans</family><prefer><family>Liberation Sans</family></prefer></alias>
  <alias><family>sans-serif</family><prefer><family>Liberation Sans</family></prefer></alias>
  <alias><family>monospace</family><prefer><family>Liberation Mono</family></prefer></alias>
</fontconfig>
"""


def find_chromium() -> Path:
    """Return the program, and download it if necessary. Raises ProgramError."""
    return _CHROMIUM.find()


def font_variables(chromium: Path) -> dict[str, str]:
    """Return the variables that give a downloaded Chromium its own fonts, because a server may have none."""
    if chromium != _DEBIAN.target:
        return {}

    def write(draft: Path) -> None:
        draft.write_text(_FONTS)

    return {"FONTCONFIG_FILE": str(make_once(_DEBIAN.root / "fonts.conf", write))}


def find_axe() -> Path:
    """Return the script of axe-core, and download it if necessary. Raises ProgramError."""
    return make_once(cache_root() / "axe-core" / AXE_VERSION / "axe.min.js", _download_axe)


def _download_axe(draft: Path) -> None:
    npm, variables = _npm()
    folder, package = draft.parent, f"axe-core@{AXE_VERSION}"
    command = [*npm, "pack", "--ignore-scripts", "--no-update-notifier", f"--cache={folder / 'cache'}", package]
    run(f"npm pack {package}", command, cwd=folder, env=dict(os.environ) | variables, log=folder / "log")
    archive = folder / f"axe-core-{AXE_VERSION}.tgz"
    if hashlib.sha256(archive.read_bytes()).hexdigest() != AXE_SHA256:
        raise ProgramError(f"the checksum does not match: {package}")
    with tarfile.open(archive) as tar:
        tar.extract("package/axe.min.js", folder, filter="data")
    (folder / "package" / "axe.min.js").rename(draft)


def _npm() -> tuple[list[str], dict[str, str]]:
    """Return npm's command and variables. Without an installed one, Debian's runs on the Node inside Playwright."""
    if installed := shutil.which("npm"):
        return [installed], {}
    try:
        _NPM.get()
    except ProgramError as error:
        raise ProgramError(f"cannot get npm to download axe-core: {error}\nInstall npm.") from None
    node = files("playwright") / "driver" / "node"
    return [str(node), str(_NPM.root / _NPM.path)], {"NODE_PATH": str(_NPM.root / "usr/share/nodejs")}


if __name__ == "__main__":
    try:
        print(find_chromium(), find_axe(), sep="\n")
    except ProgramError as failure:
        sys.exit(f"error: {failure}")
