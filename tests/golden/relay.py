"""A TCP relay between a controller and its provider. It holds requests back, so that a short moment can be recorded."""

import select
import socket
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from socketserver import BaseRequestHandler, ThreadingTCPServer
from typing import Literal

from e2e.nameservers.server import HOST
from e2e.polling import WITHIN_SECONDS

GARBLED = "192.0.2.199"
"""The relay makes this address invalid in HTTP requests, so that the provider itself refuses it."""
Moment = Literal["before", "after"]


class Relay(ThreadingTCPServer):
    """Passes everything on to a loopback port, except during `holding`."""

    daemon_threads = True

    def __init__(self, target: int, is_change: Callable[[bytes], bool]) -> None:
        super().__init__((HOST, 0), _Connection)
        self.port, self.target, self.is_change = self.server_address[1], target, is_change
        self.moment: Moment | None = None
        self.open, self.reached = threading.Event(), threading.Event()
        self.open.set()

    @contextmanager
    def running(self) -> Iterator[Relay]:
        """Serve for a while."""
        threading.Thread(target=self.serve_forever, daemon=True).start()
        with self:
            try:
                yield self
            finally:
                self.shutdown()

    @contextmanager
    def holding(self, moment: Moment, cause: Callable[[], object]) -> Iterator[None]:
        """Call `cause`, then hold all requests back: from before the next change, or from after its answer."""
        self.reached.clear()
        self.moment = moment
        cause()
        assert self.reached.wait(WITHIN_SECONDS), "no change was sent"
        try:
            yield
        finally:
            self.moment = None
            self.open.set()

    def reach(self, moment: Moment) -> None:
        """Begin to hold requests back if this is the awaited moment."""
        if moment == self.moment:
            self.open.clear()
            self.reached.set()


class _Connection(BaseRequestHandler):
    server: Relay

    def handle(self) -> None:
        relay, changing = self.server, False
        with suppress(ConnectionError), socket.create_connection((HOST, relay.target)) as provider:
            while True:
                source = select.select([self.request, provider], [], [])[0][0]
                if not (data := source.recv(1 << 16)):
                    return
                if source is provider:
                    if changing:
                        relay.reach("after")
                    changing = False
                    self.request.sendall(data)
                    continue
                if relay.is_change(data):
                    changing = True
                    relay.reach("before")
                relay.open.wait()
                provider.sendall(data.replace(GARBLED.encode(), b"192.0.2.999"))
