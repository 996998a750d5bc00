"""Connects to the cluster through a child `kubectl proxy` on a Unix socket that only this user can open.

It therefore supports every kubeconfig that kubectl supports. kubectl keeps our terminal, because sign-in plugins ask
questions there. A small shell watches over kubectl: it ends it when this process ends, however that happens.
"""

import contextlib
import os
import select
import shutil
import socket
import subprocess
import sys
import tempfile
import threading
from collections.abc import Sequence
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


class Proxy:
    """A running `kubectl proxy`. Entering it waits until kubectl listens, and gives the path of its socket."""

    def __init__(self, flags: Sequence[str], *, connects_at_once: bool = False) -> None:
        """Start kubectl with its connection flags, and do not wait for it. Raises CommandError.

        With `connects_at_once`, kubectl connects to the server before our first request, which saves that request two
        round trips. Its errors then stay hidden until the proxy is entered, because the command may never need it.
        """
        if shutil.which("kubectl") is None:
            raise CommandError("kubectl is needed to reach the cluster, and it is not on the PATH")
        self._path = _folder() / _SOCKET
        # Without --append-server-path, requests and their token go to the root of the server's host.
        command = ["kubectl", "proxy", f"--unix-socket={self._path}", "--append-server-path", *flags]
        self._kubectl = subprocess.Popen(  # noqa: S603 — the user's own
            command,
            stdin=None if os.isatty(0) else subprocess.DEVNULL,  # piped input is for the command
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE if connects_at_once else None,
        )
        self._watch = subprocess.Popen(  # noqa: S603 — our script
            ["/bin/sh", "-c", WATCH, "sh", str(self._kubectl.pid), str(self._path.parent)],
            stdin=subprocess.PIPE,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
            start_new_session=True,
        )
        assert self._kubectl.stdout is not None  # noqa: S101 — it is a pipe
        self._output = self._kubectl.stdout.fileno()
        self._showing_errors = threading.Thread(target=self._show_errors, daemon=True)
        if connects_at_once:
            threading.Thread(target=self._ask_for_version, daemon=True).start()

    def __enter__(self) -> Path:
        """Wait until kubectl listens. Raises CommandError."""
        try:
            self._showing_errors.start()
            _await_start(self._output)
        except BaseException:
            self.close()
            raise
        return self._path

    def __exit__(self, *_: object) -> None:
        """End kubectl."""
        self.close()

    def close(self) -> None:
        """End kubectl, and remove its socket."""
        with self._kubectl:
            self._watch.communicate()  # closes its input
            if self._showing_errors.is_alive():
                self._showing_errors.join()

    def _ask_for_version(self) -> None:
        """Send a small request as soon as kubectl listens. A failure does not matter: the command will meet it too."""
        with contextlib.suppress(OSError), socket.socket(socket.AF_UNIX) as connection:
            select.select([self._output], [], [])  # leaves the text for `_await_start`
            connection.connect(str(self._path))
            connection.sendall(b"GET /version HTTP/1.1\r\nHost: localhost\r\n\r\n")
            connection.recv(65536)  # kubectl would print an error if we left before the answer

    def _show_errors(self) -> None:
        with contextlib.suppress(OSError):
            for line in self._kubectl.stderr or ():
                sys.stderr.write(line.decode(errors="replace"))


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
