"""Both sides of a console: a cluster in memory on a Unix socket, and a client that reads pages."""

import json
import shlex
import tempfile
import threading
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing, contextmanager, suppress
from email.utils import format_datetime
from html.parser import HTMLParser
from http.client import HTTPConnection, HTTPResponse
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from socketserver import BaseServer, ThreadingUnixStreamServer
from urllib.parse import urlencode
from xml.etree.ElementTree import Element, TreeBuilder

from kubectl_dns.client.cluster import ClusterAnswer, Document
from kubectl_dns.commands.ui.server import Console
from kubectl_dns.commands.ui.session import Session
from kubectl_dns.terminal.errors import RequestError
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.memory_cluster import MemoryCluster


class Api(ThreadingUnixStreamServer):
    """Stands in for `kubectl proxy`. It passes each request on to a cluster in memory."""

    daemon_threads = True
    request_queue_size = 128
    """As kubectl's is at least. The console opens a connection for each read that it sends ahead."""

    def __init__(self, socket: Path, cluster: MemoryCluster) -> None:
        super().__init__(str(socket), _Call)
        self.cluster = cluster


class _Call(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        body = json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))) or "null")
        try:
            status, answer = (
                200,
                self.server.cluster.request(self.command, self.path, body, self.headers["Content-Type"]),
            )
        except RequestError as error:
            status, answer = error.status, ClusterAnswer({"message": error.message, "reason": error.reason})
        self.send_response_only(status)
        self.send_header("Date", format_datetime(self.server.cluster.now(), usegmt=True))
        for warning in answer.warnings:
            self.send_header("Warning", f"299 - {json.dumps(warning)}")
        self.end_headers()
        with suppress(BrokenPipeError):  # the answer was read ahead, and is not needed
            self.wfile.write(json.dumps(answer.document).encode())

    do_POST = do_PUT = do_PATCH = do_DELETE = do_GET  # noqa: N815 — the names of http.server


class Seen(HTMLParser):
    """A response. Tags that are not properly nested fail the test."""

    def __init__(self, response: HTTPResponse) -> None:
        super().__init__()
        self.status, self.headers, self.body = response.status, response.headers, response.read().decode()
        self._tree = TreeBuilder()
        self.feed(f"<root>{self.body if self.headers.get_content_type() == 'text/html' else ''}</root>")
        self.root = self._tree.close()
        self.text = text_of(self.root) or self.body

    def handle_starttag(self, tag: str, attrs: list) -> None:
        if tag == "wbr":  # it only lets a line wrap within a word
            return
        self._tree.start(tag, {name: value or "" for name, value in attrs})
        if tag in {"meta", "link", "img", "input", "br"}:
            self._tree.end(tag)

    def handle_endtag(self, tag: str) -> None:
        assert self._tree.end(tag).tag == tag

    def handle_data(self, data: str) -> None:
        self._tree.data(data)

    def table(self, title: str) -> list[list[str]]:
        return [[*map(text_of, row)] for row in self.root.findall(f".//table[@aria-label='{title}']/tbody/tr")]

    def link(self, text: str) -> str:
        return next(one.get("href") for one in self.root.iter("a") if text_of(one) == text)

    @property
    def form(self) -> dict[str, str]:
        return {one.get("name"): one.get("value") for one in self.root.findall(".//form[@method='post']/input")}

    @property
    def manifest(self) -> str:
        return self.root.find(".//*[@id='manifest']//pre").text + "\n"

    @property
    def commands(self) -> list[str]:
        return [one.text for one in self.root.findall(".//footer//pre")]

    def run(self, number: int = 0, *more: str) -> Ended:
        """Run a command that the page offers."""
        return called(*shlex.split(self.commands[number])[2:], *more)

    def json(self, number: int = 0) -> Document:
        return json.loads(self.run(number, "-o", "json").out)


def text_of(element: Element) -> str:
    """Return the words of an element. Every tag separates words, except for code within a sentence."""
    return " ".join(_join_texts(element).split())


def _join_texts(element: Element) -> str:
    text = element.text or ""
    for child in element:
        gap = "" if child.get("class") == "inline" else " "
        text += f"{gap}{_join_texts(child)}{gap}{child.tail or ''}"
    return text


class Client:
    """A browser that has opened the printed address. A header with the value None is left out."""

    def __init__(self, console: Console, api: Api) -> None:
        self.console, self.api, self.port = console, api, console.server_address[1]
        self.headers = {"Host": f"127.0.0.1:{self.port}", "Origin": f"http://127.0.0.1:{self.port}"}
        self.entry = console.guard.new_address().removeprefix(self.headers["Origin"])
        self.welcome = self.send("GET", self.entry)
        self.root = self.welcome.link("Open the console")
        self.headers["Cookie"] = self.welcome.headers["Set-Cookie"].partition(";")[0]

    def get(self, page: str = "", /, **fields: str) -> Seen:
        return self.send("GET", self.root + page.removeprefix("./") + (f"?{urlencode(fields)}" if fields else ""))

    def post(self, page: str, /, **fields: str) -> Seen:
        return self.send("POST", self.root + page, urlencode(fields))

    def submit(self, page: str, /, **fields: str) -> Seen:
        """Send a form, and return the page to which it leads."""
        return self.get(self.post(page, **fields).headers["Location"])

    def send(self, method: str, path: str, body: str | None = None, headers: Document | None = None) -> Seen:
        given = {name: value for name, value in (self.headers | (headers or {})).items() if value is not None}
        with closing(HTTPConnection("127.0.0.1", self.port, timeout=60)) as connection:
            connection.request(method, path, body, given)
            return Seen(connection.getresponse())


Start = Callable[..., Client]


@contextmanager
def run_consoles() -> Iterator[Start]:
    """Yield a function that starts a console for a cluster in memory, and signs in."""

    def serve(server: BaseServer) -> None:
        stack.enter_context(server)
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        stack.callback(server.shutdown)

    def started(cluster: MemoryCluster, home: str = "team-a", **options: object) -> Client:
        socket = Path(stack.enter_context(tempfile.TemporaryDirectory())) / "api"
        serve(api := Api(socket, cluster))
        serve(console := Console(Session(socket, "test", "me", home, **options), 0))
        return Client(console, api)

    with ExitStack() as stack:
        yield started
