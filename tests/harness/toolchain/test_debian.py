"""Programs from Debian's packages, by tools that are shell scripts: libraries come along, missing lists are got."""

import subprocess
from pathlib import Path

import pytest

from e2e.toolchain.debian import DebianProgram
from e2e.toolchain.progress import ProgramError

APT = """
for word in "$@"; do case "$word" in
  update) touch "$ROOT/updated";;
  install) [ -e "$ROOT/updated" ] || { echo "E: Unable to locate package server" >&2; exit 100; }
    for name in server_1 libc6_2 libserver%2b%2b_1 perl_5; do echo "'http://deb.test/${name}_amd64.deb' 1"; done;;
  download) shift; for name in "$@"; do case "$name" in server|lib*) touch "${name}_1_amd64.deb";; esac; done;;
esac; done
"""
DPKG = """
mkdir -p "$3/usr/sbin" "$3/usr/lib/x86_64-linux-gnu"
echo "$2" >> "$ROOT/unpacked"
printf '#!/bin/sh\\necho "$LD_LIBRARY_PATH $*"\\n' > "$3/usr/sbin/server"; chmod +x "$3/usr/sbin/server"
"""
SERVER = DebianProgram("usr/sbin/server", ("server",), ("--modules={libraries}/server",))


@pytest.fixture(autouse=True)
def root(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    for name, script in (("apt-get", APT), ("dpkg-deb", DPKG)):
        (tmp_path / name).write_text(f"#!/bin/sh\n{script}")
        (tmp_path / name).chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path}:/usr/bin:/bin")
    monkeypatch.setenv("ROOT", str(tmp_path))
    monkeypatch.setenv("DNSAPI_CACHE", str(tmp_path / "cache"))
    return tmp_path


def test_a_program_starts_with_its_own_libraries_but_the_c_library(root: Path) -> None:
    program = SERVER.get()
    libraries = f"{SERVER.root}/usr/lib/x86_64-linux-gnu"
    answer = subprocess.run([program, "--port=1"], capture_output=True, text=True, check=True)  # noqa: S603 — our own script
    assert answer.stdout == f"{libraries} --modules={libraries}/server --port=1\n"
    assert [Path(line).name for line in (root / "unpacked").read_text().splitlines()] == [
        "libserver++_1_amd64.deb",
        "server_1_amd64.deb",
    ]


def test_the_loader_also_searches_the_folders_of_private_libraries() -> None:
    program = DebianProgram("usr/sbin/server", ("server",), private_libraries=("sound",))
    libraries = f"{program.root}/usr/lib/x86_64-linux-gnu"
    assert subprocess.check_output([program.get()], text=True).strip() == f"{libraries}:{libraries}/sound"  # noqa: S603 — our own script


def test_packages_are_unpacked_once(root: Path) -> None:
    SERVER.get()
    (root / "unpacked").unlink()
    SERVER.get()
    assert not (root / "unpacked").exists()


def test_a_machine_without_apt_says_so(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setenv("PATH", str(tmp_path / "nothing"))
    with pytest.raises(ProgramError, match="need apt-get and dpkg-deb"):
        SERVER.get()


def test_a_package_without_the_program_is_an_error() -> None:
    with pytest.raises(ProgramError, match="no usr/sbin/other in them"):
        DebianProgram("usr/sbin/other", ("server",)).get()
