"""Programs that no package has, built from their pinned Go modules into the cache."""

import os
import re
import shutil
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from e2e.toolchain.cache import cache_root, digest, make_once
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

    @property
    def target(self) -> Path:
        """The program in the cache. A change of any file of the module leads to a new build."""
        files = sorted(file for file in self.module_dir.iterdir() if file.is_file())
        return cache_root() / "go" / f"{self.name}-{digest(files)}" / self.name

    def get(self) -> Path:
        """Return the program. The first call builds it. Raises ProgramError."""
        return make_once(self.target, self._build)

    def _build(self, draft: Path) -> None:
        go = go_command()
        if go is None:
            raise ProgramError(f"{self.name} is built with Go. Install it: https://go.dev/doc/install")
        say(f"building {self.name} from its Go module (the first time only)")

        title = f"go build {self.name}"
        command = [go, "build", "-trimpath", "-ldflags", "-s -w", "-o", str(draft), self.package]
        environment = dict(os.environ, CGO_ENABLED="0")
        log = self.target.with_suffix(".log")
        again_after_network_failures(lambda: run(title, command, cwd=self.module_dir, env=environment, log=log))


def go_command() -> str | None:
    """Return the path of the Go tool, or None where Go is not installed."""
    found = shutil.which("go")
    usual = Path("/usr/local/go/bin/go")
    return found or (str(usual) if usual.is_file() else None)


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
