"""A small client for the API server. It sends plain JSON and returns plain JSON with warnings."""

import contextlib
import re
import socket
import time
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from email.utils import parsedate_to_datetime
from http import HTTPStatus
from http.client import HTTPConnection, HTTPException, HTTPResponse
from itertools import chain
from pathlib import Path
from typing import Any
from urllib.parse import quote, urlencode

import orjson

from kubectl_dns.client.proxy import proxy
from kubectl_dns.terminal.errors import NOT_FOUND, CommandError, ConnectionLostError, RequestError
from libdnsapi.api._retries import MOST_RETRIES, read_retry_pause

Document = dict[str, Any]
DNS = "dns.appthrust.io/v1alpha1"
FIELD_MANAGER = "dnsapi"
"""Our field manager. Its name must not begin with "kubectl", because Flux removes the fields of such managers."""
MERGE = "application/merge-patch+json"
PAGE = 1000
ANSWER_SECONDS = 60
KIND_SECONDS = 20
"""The time for a kind of another project. With a dead conversion webhook, the server asks for retries for minutes."""
SIGN_IN_SECONDS = 600
"""The time for a command's first request. kubectl signs in during it, which may need a person."""
_SHORTEST_WAIT = 0.1
"""A socket with the timeout 0 would not wait at all."""
_WARNING = re.compile(r'299 \S+ "((?:[^"\\]|\\.)*)"')


@dataclass(frozen=True, slots=True)
class ClusterAnswer:
    """The API server's response, with its admission warnings."""

    document: Document
    warnings: tuple[str, ...] = ()


class Cluster:
    """One connection to the API server; not to be shared between threads."""

    _deadline: float | None = None
    """The monotonic time at which `limit_time` gives up."""
    _may_sign_in = False
    """True until the first response, if kubectl may need a person for it."""
    has_answered = False
    """True once a request has succeeded. So the server's address and the user's credentials are right."""

    def __init__(self, path: Path, first_timeout: float = ANSWER_SECONDS) -> None:
        """Connect at the first request, which may take `first_timeout` seconds."""
        self.path = path
        self._connection = _UnixConnection(path, first_timeout)
        self._may_sign_in = first_timeout > ANSWER_SECONDS
        self._date: tuple[str, float] | None = None
        """The Date header of the last response, and the monotonic time at which it arrived."""

    def now(self) -> datetime:
        """Return the API server's time. Compare the cluster's timestamps with it: this machine's clock may be wrong.

        The Date header has whole seconds. It is rounded up, so that no timestamp of the server lies in the future.
        """
        if self._date is None:
            self._exchange("GET", "/version", None, "application/json")
        header, arrived = self._date or ("", 0)
        try:
            return parsedate_to_datetime(header).astimezone(UTC) + timedelta(seconds=1 + time.monotonic() - arrived)
        except ValueError:
            return datetime.now(UTC)

    def get(self, resource: str, name: str, namespace: str = "", group: str = DNS) -> Document:
        """Return one object; raises RequestError, with status 404 if it does not exist."""
        return self.request("GET", f"{collection(resource, namespace, group)}/{quote(name, safe='')}").document

    def find(self, resource: str, key: tuple[str, str], group: str = DNS) -> Document | None:
        """Return the object of a namespace and name, None if it does not exist."""
        namespace, name = key
        try:
            return self.get(resource, name, namespace, group)
        except RequestError as error:
            if error.status == NOT_FOUND:
                return None
            raise

    def list(
        self, resource: str, namespace: str = "", group: str = DNS, selector: str = "", *, exact: bool = True
    ) -> list[Document]:
        """Return all objects of a kind in a namespace, or in all namespaces if it is "".

        Without `exact` the server answers from its cache, which can be a moment behind. For long lists that takes a
        third of the time.
        """
        pages = self._pages(resource, namespace, group, selector, exact=exact)
        return list(chain.from_iterable(page["items"] for page in pages))

    def _pages(self, resource: str, namespace: str, group: str, selector: str, *, exact: bool) -> Iterator[Document]:
        """Yield the server's answers to a list, each read only when it is needed."""
        query = {"limit": str(PAGE)} if exact else {"resourceVersion": "0"}
        query |= {"labelSelector": selector} if selector else {}
        while True:
            answer = self._page(resource, f"{collection(resource, namespace, group)}?{urlencode(query)}")
            yield answer
            token = answer["metadata"].get("continue")
            if not token:
                return
            query["continue"] = token

    def _page(self, resource: str, path: str) -> Document:
        try:
            return self.request("GET", path).document
        except RequestError as error:
            if error.status != NOT_FOUND:
                raise
            message = f"this cluster serves no {resource}: dnsapi is not installed there"
            raise RequestError(message, NOT_FOUND, error.reason) from error

    def request(
        self, method: str, path: str, body: object = None, content_type: str = "application/json"
    ) -> ClusterAnswer:
        """Send one request; raises RequestError with the server's own message if it refuses."""
        answer = _answer(*self._exchange(method, path, body, content_type))
        self.has_answered = True
        return answer

    @contextlib.contextmanager
    def limit_time(self, seconds: float) -> Iterator[None]:
        """Let a request in this block raise RequestError with status 504 if the server is silent for so long.

        An outer limit still holds. The user's sign-in is never cut short.
        """
        outer = self._deadline
        if not self._may_sign_in:
            deadline = time.monotonic() + seconds
            self._deadline = deadline if outer is None else min(outer, deadline)
        try:
            yield
        finally:
            self._deadline = outer

    def text(self, path: str) -> str:
        """Return a response without decoding it, or "" if there is no such path. Raises RequestError."""
        response, content = self._exchange("GET", path, None, "application/json")
        if response.status == NOT_FOUND:
            return ""
        if response.status >= HTTPStatus.BAD_REQUEST:
            _answer(response, content)  # raises the server's message
        return content.decode(errors="replace")

    def _exchange(self, method: str, path: str, body: object, content_type: str) -> tuple[HTTPResponse, bytes]:
        """Send a request, and again while a busy server asks for that. `kubectl proxy` repeats nothing."""
        for _ in range(MOST_RETRIES):
            response, content = self._send(method, path, body, content_type)
            pause = read_retry_pause(method, response.status, response.headers.get("Retry-After", ""))
            if pause is None or pause > self._count_seconds_left():
                return response, content
            time.sleep(pause)
        return self._send(method, path, body, content_type)

    def _count_seconds_left(self) -> float:
        if self._deadline is None:
            return ANSWER_SECONDS
        return max(self._deadline - time.monotonic(), _SHORTEST_WAIT)

    def _send(self, method: str, path: str, body: object, content_type: str) -> tuple[HTTPResponse, bytes]:
        headers = {"Host": "localhost", "Accept": "application/json", "Content-Type": content_type}
        headers["User-Agent"] = FIELD_MANAGER  # the API server's default for the field manager
        if self._deadline is not None:
            self._connection.limit(self._count_seconds_left())
        try:
            self._connection.request(method, path, None if body is None else orjson.dumps(body), headers)
            response = self._connection.getresponse()
            self._may_sign_in = False
            self._date = response.headers.get("Date", ""), time.monotonic()
            self._connection.limit(self._count_seconds_left())
            return response, response.read()
        except (OSError, HTTPException) as error:
            self._connection.close()
            if isinstance(error, TimeoutError) and self._deadline is not None:
                raise RequestError("no answer in time", HTTPStatus.GATEWAY_TIMEOUT) from error
            raise ConnectionLostError("the connection to the cluster was lost", str(error)) from error
        finally:
            self._connection.limit(ANSWER_SECONDS)

    def close(self) -> None:
        """Close the connection."""
        self._connection.close()


@contextlib.contextmanager
def connect(flags: Sequence[str]) -> Iterator[Cluster]:
    """Connect as kubectl does with these flags."""
    with proxy(flags) as path:
        cluster = Cluster(path, SIGN_IN_SECONDS)
        try:
            yield cluster
        finally:
            cluster.close()


def collection(resource: str, namespace: str, group: str = DNS) -> str:
    """Return the path of all objects of a kind; `group` is an apiVersion such as "v1" or "apps/v1"."""
    root = f"/apis/{group}" if "/" in group else f"/api/{group}"
    return f"{root}/namespaces/{quote(namespace)}/{resource}" if namespace else f"{root}/{resource}"


class _UnixConnection(HTTPConnection):
    def __init__(self, path: Path, timeout: float) -> None:
        super().__init__("localhost", timeout=timeout)
        self._path = path

    def limit(self, seconds: float) -> None:
        self.timeout = seconds
        if self.sock is not None:
            self.sock.settimeout(seconds)

    def connect(self) -> None:
        self.sock = socket.socket(socket.AF_UNIX, socket.SOCK_STREAM)
        self.sock.settimeout(self.timeout)
        self.sock.connect(str(self._path))


def _answer(response: HTTPResponse, content: bytes) -> ClusterAnswer:
    if 300 <= response.status < 400:  # noqa: PLR2004 — HTTP: redirects
        hint = "Your credentials are sent only to the server in your kubeconfig. Check its URL, or sign in again."
        raise CommandError("the server answered with a redirect", hint)
    warnings = tuple(
        re.sub(r"\\(.)", r"\1", text) for text in _WARNING.findall(", ".join(response.headers.get_all("Warning", [])))
    )
    try:
        document: Document = orjson.loads(content)
    except orjson.JSONDecodeError as error:
        if response.status < 400:  # noqa: PLR2004 — HTTP: from here on errors
            raise CommandError("cannot read the API server's response", str(error), "Try a namespace.") from None
        document = {"message": content.decode(errors="replace").strip()}
    if response.status < 400:  # noqa: PLR2004 — HTTP: from here on errors
        return ClusterAnswer(document, warnings)
    raise RequestError(str(document.get("message", response.reason)), response.status, str(document.get("reason", "")))
