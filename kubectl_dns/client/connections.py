"""HTTP over the Unix socket of `kubectl proxy`."""

import contextlib
import select
import socket
import threading
from http.client import HTTPConnection, HTTPException
from pathlib import Path


class UnixConnection(HTTPConnection):
    """A connection whose time limit can change between requests."""

    def __init__(self, path: Path, seconds: float) -> None:
        """Connect at the first request."""
        super().__init__("localhost")
        self._path = path
        self.seconds = seconds
        """For how long the server may be silent."""

    def limit(self, seconds: float) -> None:
        """Change the time limit."""
        self.seconds = seconds
        if self.sock is not None:
            self.sock.settimeout(seconds)

    def connect(self) -> None:
        """Open the socket."""
        self.sock = socket.socket(socket.AF_UNIX, socket.SOCK_STREAM)
        self.sock.settimeout(self.seconds)
        self.sock.connect(str(self._path))

    def is_waiting(self) -> bool:
        """Return True if the answer to the request that was sent has not begun."""
        readable, _, _ = select.select([self.sock], [], [], 0)
        return not readable

    def abandon(self) -> None:
        """Close the connection once its answer begins, without waiting. Before that, kubectl would print an error."""
        threading.Thread(target=self._close_when_answered, daemon=True).start()

    def _close_when_answered(self) -> None:
        with contextlib.closing(self), contextlib.suppress(OSError, HTTPException):
            self.getresponse().close()
