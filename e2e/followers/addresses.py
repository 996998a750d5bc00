"""Gives a provider its own loopback address. Queries and answers pass unchanged, unless it is silent."""

import secrets
import socket
from contextlib import ExitStack, suppress
from socketserver import BaseRequestHandler, StreamRequestHandler, ThreadingTCPServer, ThreadingUDPServer
from threading import Thread

from e2e.dnssec.referrals import exchange
from e2e.nameservers.server import HOST

_SECONDS = 20


def new_address() -> str:
    """Return a random loopback address, so that several runs can share a machine."""
    return ".".join(["127", *(str(1 + secrets.randbelow(254)) for _ in range(3))])


class Address:
    """Listens at `host`:`port` until `started` ends, and passes queries to the port `target` of 127.0.0.1."""

    def __init__(self, port: int, target: int, started: ExitStack) -> None:
        """Listen for UDP, and for TCP, which BIND tries after some timeouts."""
        self.host, self.target = new_address(), target
        self.is_silent = False
        for server in (_UdpServer((self.host, port), _Datagram), _TcpServer((self.host, port), _Stream)):
            server.address = self
            started.enter_context(server)
            Thread(target=server.serve_forever, args=(0.2,), daemon=True).start()
            started.callback(server.shutdown)


class _UdpServer(ThreadingUDPServer):
    daemon_threads = True
    address: Address


class _TcpServer(ThreadingTCPServer):
    daemon_threads = True
    address: Address


class _Datagram(BaseRequestHandler):
    server: _UdpServer

    def handle(self) -> None:
        query, client = self.request
        if not self.server.address.is_silent:
            with suppress(OSError):  # a server that is down stays silent too
                client.sendto(exchange(query, self.server.address.target), self.client_address)


class _Stream(StreamRequestHandler):
    server: _TcpServer

    def handle(self) -> None:
        with suppress(OSError):
            while length := self.rfile.read(2):
                query = length + self.rfile.read(int.from_bytes(length))
                if not self.server.address.is_silent:
                    self.wfile.write(self._exchange(query))

    def _exchange(self, query: bytes) -> bytes:
        with socket.create_connection((HOST, self.server.address.target), _SECONDS) as one, one.makefile("rb") as file:
            one.sendall(query)
            length = file.read(2)
            return length + file.read(int.from_bytes(length))
