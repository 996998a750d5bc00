"""Connects to the cluster through a child `kubectl proxy` on a Unix socket that only this user can open.

It therefore supports every kubeconfig that kubectl supports. kubectl keeps our terminal, because sign-in plugins ask
questions there. A small shell watches over kubectl: it ends it when this process ends, however that happens.
"""

import contextlib
import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Sequence
from pathlib import Path

from kubectl_dns.terminal.errors import CommandError

WATCH = """\
end() {
  set -- "$1" $(cat /proc/"$1"/task/*/children || pgrep -P "$1")
  kill "$1"
  shift
  for child; do end "$child"; done
}
read -r _
end "$1"
rm -rf "$2"
"""
"""Waits until its input is closed. Then it ends a process with its descendants, and removes a folder.

kubectl may be a wrapper script, or wait for a sign-in plugin. It has no process group of its own that could be ended,
because only the foreground group may read from the terminal.
"""
READY = b"Starting to serve on "
SOCKET_PATH_LIMIT = 103
"""The maximum length of a socket path on macOS, in bytes. Linux allows 107."""
_PREFIX, _SOCKET = "kubectl-dns-", "api"


@contextlib.contextmanager
def proxy(flags: Sequence[str]) -> Iterator[Path]:
    """Run `kubectl proxy` with kubectl's connection flags. Yield the path of its socket."""
    if shutil.which("kubectl") is None:
        raise CommandError("kubectl is needed to reach the cluster, and it is not on the PATH")
    socket = _folder() / _SOCKET
    # Without --append-server-path, requests and their token go to the root of the server's host.
    command = ["kubectl", "proxy", f"--unix-socket={socket}", "--append-server-path", *flags]
    terminal = None if os.isatty(0) else subprocess.DEVNULL  # piped input is for the command
    with (
        subprocess.Popen(command, stdin=terminal, stdout=subprocess.PIPE) as kubectl,  # noqa: S603 — the user's own
        subprocess.Popen(  # noqa: S603 — our script
            ["/bin/sh", "-c", WATCH, "sh", str(kubectl.pid), str(socket.parent)],
            stdin=subprocess.PIPE,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
            start_new_session=True,
        ),
    ):
        assert kubectl.stdout is not None  # noqa: S101 — it is a pipe
        _await_start(kubectl.stdout.fileno())
        yield socket


def _folder() -> Path:
    """Create a private folder whose path is short enough for a socket."""
    try:
        folder = Path(tempfile.mkdtemp(prefix=_PREFIX))
    except OSError as error:
        raise CommandError(
            "cannot create a folder for temporary files", "In a container, mount one at /tmp."
        ) from error
    if len(os.fsencode(folder / _SOCKET)) <= SOCKET_PATH_LIMIT:
        return folder
    folder.rmdir()
    try:
        return Path(tempfile.mkdtemp(prefix=_PREFIX, dir="/tmp"))
    except OSError as error:
        message = f"the path {folder.parent} is too long for a socket, and /tmp cannot be written"
        raise CommandError(message, "Set TMPDIR to a folder with a shorter path.") from error


def _await_start(output: int) -> None:
    """Wait until kubectl listens. Show what it prints before, such as a question for a user name."""
    while chunk := os.read(output, 65536):
        before, ready, _ = chunk.partition(READY)
        sys.stderr.write(before.decode(errors="replace"))
        sys.stderr.flush()
        if ready:
            return
    raise CommandError("kubectl could not connect to the cluster")
