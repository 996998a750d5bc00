"""Finds Pebble, the ACME server for tests: `$PEBBLE`, the cache, Debian's package, or the PATH's."""

import os
import sys
from pathlib import Path

from e2e.toolchain.debian import DebianProgram
from e2e.toolchain.ways import Installed, MissingError, find

_WAYS = (DebianProgram("usr/bin/pebble", ("pebble",)), Installed("pebble"))


def find_pebble() -> Path:
    """Return the program, and download it if necessary. Raises MissingError."""
    chosen = os.environ.get("PEBBLE")
    try:
        return find("pebble", "PEBBLE", Path(chosen) if chosen else None, _WAYS)
    except MissingError as error:
        raise MissingError(f"{error}\nInstall github.com/letsencrypt/pebble, or set PEBBLE to its program.") from None


if __name__ == "__main__":
    try:
        print(find_pebble())
    except MissingError as missing:
        sys.exit(f"error: {missing}")
