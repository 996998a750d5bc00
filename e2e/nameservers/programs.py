"""Find named, knotd and pdns_server: `$DNSAPI_DNS_SERVERS`, the cache, Debian's packages, installed ones."""

import os
from collections.abc import Mapping
from pathlib import Path

from e2e.toolchain.debian import DebianProgram
from e2e.toolchain.ways import Installed, MissingError, find

VARIABLE = "DNSAPI_DNS_SERVERS"
PACKAGES = ("bind9", "knot", "pdns-server", "pdns-backend-sqlite3")
PROGRAMS = {
    "named": DebianProgram("usr/sbin/named", PACKAGES),
    "knotd": DebianProgram("usr/sbin/knotd", PACKAGES),
    "pdns_server": DebianProgram("usr/sbin/pdns_server", PACKAGES, ("--module-dir={libraries}/pdns",)),
}
FOR_DNSSEC = {
    "unbound": DebianProgram("usr/sbin/unbound", ("unbound",)),
    "knotc": DebianProgram("usr/sbin/knotc", PACKAGES),
}
DIG = DebianProgram("usr/bin/dig", ("bind9-dnsutils",))


def find_dig() -> Path:
    """Return dig, which the manual's commands use: an installed one, or Debian's. Raises MissingError."""
    folder = os.environ.get(VARIABLE)
    return find("dig", VARIABLE, Path(folder) / "dig" if folder else None, (Installed("dig"), DIG))


def find_server(name: str, environ: Mapping[str, str] = os.environ) -> Path:
    """Return one of PROGRAMS or FOR_DNSSEC, getting it where necessary. Raises MissingError, which has advice."""
    folder, programs = environ.get(VARIABLE), PROGRAMS | FOR_DNSSEC
    try:
        return find(name, VARIABLE, Path(folder) / name if folder else None, (programs[name], Installed(name)))
    except MissingError as error:
        raise MissingError(
            f"{error}\nInstall {', '.join(programs[name].packages)}, "
            f"or set {VARIABLE} to a folder with {', '.join(programs)}."
        ) from None
