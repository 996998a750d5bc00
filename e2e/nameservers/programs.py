"""The DNS servers and dig. They come from Debian's packages, unless the folder `$DNSAPI_DNS_SERVERS` has them."""

import shutil
from pathlib import Path

from e2e.toolchain.debian import DebianProgram
from e2e.toolchain.lookup import Program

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
DIG = Program("dig", DebianProgram("usr/bin/dig", ("bind9-dnsutils",)), VARIABLE, ("dig",))


def find_dig() -> Path:
    """Return dig, which the manual's commands use: an installed one, or Debian's. Raises ProgramError."""
    if installed := shutil.which("dig"):
        return Path(installed)
    return DIG.find()


def find_server(name: str) -> Path:
    """Return one of PROGRAMS or FOR_DNSSEC, and download it if necessary. Raises ProgramError."""
    sources = PROGRAMS | FOR_DNSSEC
    return Program(name, sources[name], VARIABLE, (name,)).find()
