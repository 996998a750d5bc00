"""Prometheus's own tool for testing alerts: `$PROMTOOL`, the cache, a Go build of its pinned module, or the PATH's."""

import os
from collections.abc import Mapping
from pathlib import Path

from e2e.toolchain.cache import cache_root, digest
from e2e.toolchain.gobuild import GoBuild, GoProgram
from e2e.toolchain.ways import Installed, MissingError, find

_HERE = Path(__file__).parent
PROGRAM = GoProgram("promtool", _HERE, "github.com/prometheus/prometheus/cmd/promtool", tags="remove_all_sd")
"""Without service discovery, and the libraries of all clouds that it needs."""


class PromtoolMissingError(RuntimeError):
    """There is no promtool, and none can be built; the message says why."""


def find_promtool(environ: Mapping[str, str] = os.environ) -> Path:
    """Return a promtool, building it where necessary: an old one does not know all that the alerts' tests say.

    Raises PromtoolMissingError.
    """
    chosen = environ.get("PROMTOOL")
    target = cache_root() / "promtool" / digest(PROGRAM.pins, PROGRAM.ldflags, PROGRAM.tags) / "promtool"
    try:
        ways = (GoBuild(PROGRAM, target), Installed("promtool"))
        return find("promtool", "PROMTOOL", Path(chosen) if chosen else None, ways)
    except MissingError as error:
        raise PromtoolMissingError(f"{error}\nSet PROMTOOL, or install Go or promtool.") from None
