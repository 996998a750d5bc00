"""The HTTP server of the console. No route passes a request on to the API server."""

from contextlib import suppress
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler
from socket import SHUT_WR
from socketserver import ThreadingTCPServer
from urllib.parse import parse_qsl

from kubectl_dns.commands.ui import routes
from kubectl_dns.commands.ui.guard import BODY_LIMIT, HEADERS, HOST, Guard, RefusedError
from kubectl_dns.commands.ui.memory import Memory
from kubectl_dns.commands.ui.rendering import render
from kubectl_dns.commands.ui.session import Session
from kubectl_dns.commands.ui.snapshot import Snapshots
from kubectl_dns.commands.ui.visit import TEXT, Response
from kubectl_dns.terminal.commands import repeat_connection
from kubectl_dns.terminal.errors import CommandError

_MOST_FIELDS = 32
_MOST_DISCARDED = 64 * BODY_LIMIT


class Console(ThreadingTCPServer):
    """Listens on loopback. It is no `HTTPServer`, which would look up this machine's name."""

    daemon_threads = allow_reuse_address = True
    request_queue_size = 64

    def __init__(self, session: Session, port: int) -> None:
        try:
            super().__init__((HOST, port), _Exchange)
        except OSError as error:
            raise CommandError(f"cannot listen on {HOST}:{port}: {error.strerror}", "Choose another --port.") from error
        self.guard = Guard(self.server_address[1])
        self.snapshots = Snapshots(session)
        self.memory = Memory()


class _Exchange(BaseHTTPRequestHandler):
    """One request on one connection."""

    server: Console
    timeout = 10

    def handle(self) -> None:
        with suppress(ConnectionError):  # the user has gone to another page
            super().handle()

    def do_GET(self) -> None:
        session = self.server.snapshots.session
        try:
            with repeat_connection(session.flags, session.home if session.only_home else ""):
                self._send(self._response())
        except RefusedError as error:
            self._send(Response(f"{error}\n", TEXT, error.status))
            self._discard_body()

    def do_POST(self) -> None:
        self.do_GET()

    def _response(self) -> Response:
        guard, (path, _, query) = self.server.guard, self.path.partition("?")
        guard.check_host(self.headers)
        if (self.command, path) == ("GET", "/"):
            cookie = guard.redeem(_fields(query).get("key", ""))
            # After a redirect, the visit would still come from another site, and so without the cookie.
            return Response(render("forward", address=guard.root), headers={"Set-Cookie": cookie})
        page = guard.page_of(path, self.headers)
        if self.command == "POST":
            length = guard.body_length(self.headers)
            if len(query := self.rfile.read(length).decode("latin-1")) < length:
                raise RefusedError("The form is incomplete.", HTTPStatus.BAD_REQUEST)
        return routes.answer(self.server.snapshots, self.server.memory, self.command, page, _fields(query))

    def _send(self, response: Response) -> None:
        body = response.body.encode()
        self.send_response_only(response.status)
        about = {"Content-Type": f"{response.type}; charset=utf-8", "Content-Length": str(len(body))}
        for name, value in {**about, **response.headers}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    def _discard_body(self) -> None:
        """Let a browser finish its upload. Otherwise it shows a broken connection, and not our message."""
        with suppress(OSError):
            self.connection.shutdown(SHUT_WR)
            left = _MOST_DISCARDED
            while left > 0 and (part := self.connection.recv(2**16)):
                left -= len(part)

    def end_headers(self) -> None:
        for name, value in HEADERS.items():
            self.send_header(name, value)
        super().end_headers()

    def log_message(self, *_: object, **__: object) -> None:
        """Log nothing, because addresses contain keys."""


def _fields(text: str) -> dict[str, str]:
    with suppress(ValueError):
        if text.isascii():
            return dict(parse_qsl(text, errors="strict", max_num_fields=_MOST_FIELDS))
    raise RefusedError("The address or form cannot be read.", HTTPStatus.BAD_REQUEST)
