"""Build commands of a pinned Go module into the cache, once; a network that fails for a moment does no harm."""

import os
import re
import shutil
import time
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from pathlib import Path

from e2e.toolchain.cache import make_once
from e2e.toolchain.gowork import minutes, work
from e2e.toolchain.progress import ProgramError, run, say

PAUSES_SECONDS = (2.0, 5.0, 15.0)
"""How long to wait before each further attempt; what was downloaded before is kept by Go."""
_NETWORK = re.compile(r"https?://|dial tcp|unexpected EOF|i/o timeout|connection re(set|fused)|TLS handshake")


@dataclass(frozen=True)
class GoProgram:
    """One command of a pinned module: `package` as `go build` takes it, built inside `module_dir`."""

    name: str
    module_dir: Path
    package: str
    ldflags: str = "-s -w"
    tags: str = ""

    @property
    def pins(self) -> tuple[Path, Path]:
        """The files that decide which sources are built."""
        return self.module_dir / "go.mod", self.module_dir / "go.sum"


def go_command() -> str | None:
    """Return the path of the Go tool, or None where Go is not installed."""
    found = shutil.which("go")
    usual = Path("/usr/local/go/bin/go")
    return found or (str(usual) if usual.is_file() else None)


@dataclass(frozen=True)
class GoBuild:
    """The last way to a program: compile it, to the file `target`."""

    program: GoProgram
    target: Path
    label: str = "go build"

    def obstacle(self) -> str:
        """Return what is missing."""
        return "" if go_command() else "the Go tool is not installed"

    def get(self) -> Path:
        """Build the program. Raises ProgramError."""
        return build(self.program, self.target, str(go_command()))


def build(program: GoProgram, target: Path, go: str) -> Path:
    """Build `program` to the file `target` unless it is there; concurrent callers wait for one build.

    Raises ProgramError where the build fails.
    """

    def make(draft: Path) -> None:
        say(f"{program.name} is built from its Go module (the first time only; kept in {target.parent})")
        again_after_network_failures(lambda: _build(program, draft, go, target.with_suffix(".log")))

    return make_once(target, make)


def again_after_network_failures[T](work: Callable[[], T]) -> T:
    """Return the result of `work`; where the network was what failed it is done again after each of the pauses.

    Raises ProgramError, of the last attempt.
    """
    for pause in PAUSES_SECONDS:
        try:
            return work()
        except ProgramError as error:
            if not _NETWORK.search(str(error)):
                raise
            say(f"the network failed, once more in {pause:g} s: {str(error).splitlines()[-1]}")
            time.sleep(pause)
    return work()


def _build(program: GoProgram, built: Path, go: str, log: Path) -> None:
    flags = ["-trimpath", "-ldflags", program.ldflags, *(["-tags", program.tags] if program.tags else [])]
    environment = dict(os.environ, CGO_ENABLED="0")
    left = work(program.name, go, [*flags, program.package], program.module_dir, environment, log)
    say(f"{program.name} has to be compiled: {minutes(left.seconds)} where nothing else runs")
    command = [go, "build", *flags, "-o", str(built), "-v", program.package]
    told = partial(left.told, log)
    run(f"go build {program.name}", command, cwd=program.module_dir, env=environment, log=log, told=told)
