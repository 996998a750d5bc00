"""Runs `kubectl dns ui` as a child process."""

import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from e2e.toolchain.progress import ProgramError

PROGRAM = Path(sys.executable).with_name("kubectl-dns")
_STOP_SECONDS = 30


@dataclass(frozen=True)
class Console:
    """A running console. Its `address` works once."""

    address: str
    process: subprocess.Popen[str]


@contextmanager
def running(kubeconfig: Path, *options: str, program: Path = PROGRAM) -> Iterator[Console]:
    """Yield a console that opens no browser. It runs in the kubeconfig's folder. Raises ProgramError."""
    command = [str(program), "ui", "--no-open", *options]
    environment = dict(os.environ, KUBECONFIG=str(kubeconfig))
    with subprocess.Popen(  # noqa: S603 — our own program
        command, env=environment, cwd=kubeconfig.parent, stdout=subprocess.PIPE, text=True, start_new_session=True
    ) as process:
        try:
            assert process.stdout is not None
            if not (address := process.stdout.readline().strip()):
                raise ProgramError(f"the console ended with exit code {process.wait()}")
            yield Console(address, process)
        finally:
            process.terminate()
            try:
                process.wait(_STOP_SECONDS)
            finally:
                process.kill()
