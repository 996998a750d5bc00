"""A small client for the API server. It sends plain JSON and returns plain JSON with warnings."""

import contextlib
import importlib
import re
import time
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from email.utils import parsedate_to_datetime
from http import HTTPStatus
from http.client import HTTPException, HTTPResponse
from itertools import chain
from pathlib import Path
from typing import Any
from urllib.parse import quote, urlencode

import orjson

from kubectl_dns.client.connections import UnixConnection
from kubectl_dns.client.head_start import take_proxy
from kubectl_dns.terminal.errors import NOT_FOUND, CommandError, ConnectionLostError, RequestError
from libdnsapi.api.kubernetes.retries import MOST_RETRIES, read_retry_pause

Document = dict[str, Any]
DNS = "dns.appthrust.io/v1alpha1"
FIELD_MANAGER = "dnsapi"
"""Our field manager. Its name must not begin with "kubectl", because Flux removes the fields of such managers."""
MERGE = "application/merge-patch+json"
PAGE = 1000
AS_TABLE = "includeObject=None"
"""In the query of a list, it asks for the table that `kubectl get` prints, without the objects."""
ANSWER_SECONDS = 60
KIND_SECONDS = 20
"""The time for a kind of another project. With a dead conversion webhook, the server asks for retries for minutes."""
SIGN_IN_SECONDS = 600
"""The time for a command's first request. kubectl signs in during it, which may need a person."""
MOST_READ_AHEAD = 48
"""Each early request needs a socket, and macOS allows a process only 256 open files."""
_SHORTEST_WAIT = 0.1
"""A socket with the timeout 0 would not wait at all."""
_TABLE_OR_JSON = "application/json;as=Table;g=meta.k8s.io;v=v1, application/json"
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
    _likely_imports: Sequence[str] = ()
    """The modules of `import_while_waiting` that are left."""

    def __init__(self, path: Path, first_timeout: float = ANSWER_SECONDS) -> None:
        """Connect at the first request, which may take `first_timeout` seconds."""
        self.path = path
        self._connection = UnixConnection(path, first_timeout)
        self._may_sign_in = first_timeout > ANSWER_SECONDS
        self._date: tuple[str, float] | None = None
        """The Date header of the last response, and the monotonic time at which it arrived."""
        self._early: dict[str, UnixConnection] = {}
        """By path, the requests of `read_ahead` whose answers were not taken yet."""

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
        return self.request("GET", object_path(resource, name, namespace, group)).document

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

    def list_selected(self, resource: str, namespace: str, fields: str, *, exact: bool = True) -> Sequence[Document]:
        """Return at least those objects of `list` that a field selector matches. So the caller still filters."""
        path = f"{list_path(resource, namespace, exact=exact)}&{urlencode({'fieldSelector': fields})}"
        return list(chain.from_iterable(page["items"] for page in self.read_pages(resource, path)))

    def _pages(self, resource: str, namespace: str, group: str, selector: str, *, exact: bool) -> Iterator[Document]:
        """Yield the server's answers to a list, each read only when it is needed."""
        return self.read_pages(resource, list_path(resource, namespace, group, selector, exact=exact))

    def read_pages(self, resource: str, first_page: str) -> Iterator[Document]:
        """Yield the pages of the list at a path, which must have a query."""
        path = first_page
        while True:
            answer = self._page(resource, path)
            yield answer
            token = answer["metadata"].get("continue")
            if not token:
                return
            path = f"{first_page}&{urlencode({'continue': token})}"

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
    def read_ahead(self, *paths: str) -> Iterator[None]:
        """Send these GETs now, so that they travel together. `list_path` and `object_path` make the paths.

        The code in the block reads as it does without it. Its first GET of such a path takes the early answer, and
        only then do errors, time limits and retries apply. So a wrong path wastes a request, and changes no result.
        """
        new_paths = [path for path in dict.fromkeys(paths) if path not in self._early]
        for path in new_paths[: MOST_READ_AHEAD - len(self._early)]:
            self._send_early(path)
        try:
            yield
        finally:
            for path in new_paths:
                if path in self._early:
                    self._early.pop(path).abandon()

    def import_while_waiting(self, *modules: str) -> None:
        """Import these modules, one after the other, whenever an answer is on its way.

        The code that needs one still imports it. So a near server costs no import that turns out to be needless.
        """
        self._likely_imports = modules

    def _import_until_answered(self) -> None:
        while self._likely_imports and self._connection.is_waiting():
            module, *self._likely_imports = self._likely_imports
            importlib.import_module(module)

    def drop_early_answers(self) -> None:
        """Forget what was read ahead, because a write or a pause has made it stale."""
        while self._early:
            _, connection = self._early.popitem()
            connection.abandon()

    def _send_early(self, path: str) -> None:
        connection = UnixConnection(self.path, ANSWER_SECONDS)
        try:
            connection.request("GET", path, None, _make_headers(path, "application/json"))
        except OSError:
            connection.close()  # the request is sent again when it is needed, and then reports its failure
        else:
            self._early[path] = connection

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
        if _may_change_objects(method, path):
            self.drop_early_answers()
        for _ in range(MOST_RETRIES):
            response, content = self._send(method, path, body, content_type)
            pause = read_retry_pause(method, response.status, response.headers.get("Retry-After", ""))
            if pause is None or pause > self._count_seconds_left():
                return response, content
            self.drop_early_answers()
            time.sleep(pause)
        return self._send(method, path, body, content_type)

    def _count_seconds_left(self) -> float:
        if self._deadline is None:
            return ANSWER_SECONDS
        return max(self._deadline - time.monotonic(), _SHORTEST_WAIT)

    def _send(self, method: str, path: str, body: object, content_type: str) -> tuple[HTTPResponse, bytes]:
        was_sent_early = method == "GET" and path in self._early
        if was_sent_early:
            self._switch_to(self._early.pop(path))
        if self._deadline is not None:
            self._connection.limit(self._count_seconds_left())
        try:
            if not was_sent_early:
                content = None if body is None else orjson.dumps(body)
                self._connection.request(method, path, content, _make_headers(path, content_type))
            self._import_until_answered()
            response = self._connection.getresponse()
            self._may_sign_in = False
            # An early answer may have waited for us, so its date would set the clock back.
            if not was_sent_early or self._date is None:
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

    def _switch_to(self, connection: UnixConnection) -> None:
        """Go on with another connection. It inherits the time limit, which is long during the sign-in."""
        connection.limit(self._connection.seconds)
        self._connection.close()
        self._connection = connection

    def close(self) -> None:
        """Close the connection."""
        self._connection.close()


@contextlib.contextmanager
def connect(flags: Sequence[str]) -> Iterator[Cluster]:
    """Connect as kubectl does with these flags."""
    with take_proxy(flags) as path:
        cluster = Cluster(path, SIGN_IN_SECONDS)
        try:
            yield cluster
        finally:
            cluster.close()


def collection(resource: str, namespace: str, group: str = DNS) -> str:
    """Return the path of all objects of a kind; `group` is an apiVersion such as "v1" or "apps/v1"."""
    root = f"/apis/{group}" if "/" in group else f"/api/{group}"
    return f"{root}/namespaces/{quote(namespace)}/{resource}" if namespace else f"{root}/{resource}"


def object_path(resource: str, name: str, namespace: str = "", group: str = DNS) -> str:
    """Return the path that `Cluster.get` requests."""
    return f"{collection(resource, namespace, group)}/{quote(name, safe='')}"


def list_path(resource: str, namespace: str = "", group: str = DNS, selector: str = "", *, exact: bool = True) -> str:
    """Return the path that `Cluster.list` requests first."""
    query = {"limit": str(PAGE)} if exact else {"resourceVersion": "0"}
    if selector:
        query["labelSelector"] = selector
    return f"{collection(resource, namespace, group)}?{urlencode(query)}"


def _make_headers(path: str, content_type: str) -> dict[str, str]:
    return {
        "Host": "localhost",
        "Accept": _TABLE_OR_JSON if AS_TABLE in path else "application/json",
        "Content-Type": content_type,
        "User-Agent": FIELD_MANAGER,  # the API server's default for the field manager
    }


def _may_change_objects(method: str, path: str) -> bool:
    only_asks = "dryRun=All" in path or "/selfsubject" in path
    return method != "GET" and not only_asks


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

    message = str(document.get("message", response.reason))
    details = document.get("details")  # a proxy's error may have any form
    object_name = str(details.get("name", "")) if isinstance(details, dict) else ""
    raise RequestError(message, response.status, str(document.get("reason", "")), object_name)
