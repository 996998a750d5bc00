"""A Kubernetes client that watches during a wait (`eventually`), instead of asking again and again.

A wait lists each collection once, and a watch keeps that copy current. Each wait starts with a new list, and so does
the first read after a write. A test therefore never reads a state from before its own write.
"""

import http.client
import json
import socket
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from urllib.parse import urlencode

from e2e.kube import Document, Kube, KubeError

_WATCH_SECONDS = 30
"""The server ends a watch after this time, so a watch that has silently stalled cannot use up a whole wait."""
_BROKEN = (OSError, ValueError, http.client.HTTPException)


class Mirror:
    """A copy of one collection. When its watch ends, for whatever reason, the next read lists the collection again."""

    def __init__(self, kube: Kube, path: str) -> None:
        self._kube, self._path = kube, path
        self._objects: dict[str, str] = {}
        self._version = ""
        self._is_current = False
        self._watch: tuple[socket.socket, threading.Thread] | None = None

    def objects(self) -> dict[str, str]:
        """Return each object as JSON text, by `namespace/name`."""
        if not self._is_current:
            self.forget()
            listed = self._kube.request("GET", self._path)
            self._objects = {_key(one): json.dumps(one) for one in listed["items"]}
            self._version, self._is_current = listed["metadata"]["resourceVersion"], True
        return self._objects.copy()

    def follow(self) -> None:
        """Start to watch from the version of the last list, unless the watch already runs."""
        if self._watch or not self._is_current:
            return
        query = urlencode({"watch": "true", "resourceVersion": self._version, "timeoutSeconds": _WATCH_SECONDS})
        try:
            connection = self._kube.stream(f"{self._path}?{query}")
        except _BROKEN:
            self._is_current = False
            return
        reader = threading.Thread(target=self._read, args=(connection,), daemon=True)
        # The reader owns the connection. Another thread can safely interrupt it through a duplicate of its socket.
        self._watch = socket.socket(fileno=socket.dup(connection.sock.fileno())), reader
        reader.start()

    def forget(self) -> None:
        """End the watch, so that the next read asks the server."""
        if self._watch:
            duplicate, reader = self._watch
            with duplicate, suppress(OSError):
                duplicate.shutdown(socket.SHUT_RDWR)
            reader.join()
        self._watch, self._is_current = None, False

    def _read(self, connection: http.client.HTTPSConnection) -> None:
        try:
            with suppress(*_BROKEN), connection.getresponse() as response:
                for line in response:
                    match json.loads(line):
                        case {"type": "ADDED" | "MODIFIED", "object": one}:
                            self._objects[_key(one)] = json.dumps(one)
                        case {"type": "DELETED", "object": one}:
                            self._objects.pop(_key(one), None)
                        case _:  # the server refused the watch, or its version has expired
                            return
        finally:
            self._is_current = False
            connection.close()


_Mirrors = dict[tuple[Kube, str], Mirror]
_MIRRORS: ContextVar[_Mirrors | None] = ContextVar("mirrors", default=None)
"""The copies that this thread's wait has made, by client and path. None outside of a wait."""


@contextmanager
def waiting() -> Iterator[None]:
    """Mark one wait. Its watches end with it."""
    _forget()  # an enclosing wait must not go back behind what this one sees or writes
    token = _MIRRORS.set({})
    try:
        yield
    finally:
        _forget()
        _MIRRORS.reset(token)


def follow() -> None:
    """Watch all that the wait has read. Call it before each pause: a wait that ends at once needs no watch."""
    for mirror in (_MIRRORS.get() or {}).values():
        mirror.follow()


def _forget() -> None:
    for mirror in (_MIRRORS.get() or {}).values():
        mirror.forget()


class WatchingKube(Kube):
    """Answers `get`, `find` and `list` from watches during a wait. It needs the rights to list and to watch."""

    def request(
        self, method: str, path: str, body: object = None, *, content_type: str = "application/json"
    ) -> Document:
        """Send one request. A write discards all copies, because it may also change objects of other kinds."""
        if method != "GET":
            _forget()
        return super().request(method, path, body, content_type=content_type)

    def get(self, api_version: str, kind: str, namespace: str, name: str) -> Document:
        """Return one object. Raises KubeError if it does not exist."""
        if (objects := self._mirrored(api_version, kind, namespace)) is None:
            return super().get(api_version, kind, namespace, name)
        if text := objects.get(f"{namespace}/{name}") or objects.get(f"/{name}"):
            return {"apiVersion": api_version, "kind": kind, **json.loads(text)}  # lists of built-in kinds omit both
        raise KubeError(404, "NotFound", f'{kind} "{name}" not found', {})

    def list(self, api_version: str, kind: str, namespace: str = "") -> list[Document]:
        """List all objects of a kind, in one namespace or in all."""
        if (objects := self._mirrored(api_version, kind, namespace)) is None:
            return super().list(api_version, kind, namespace)
        return [json.loads(objects[key]) for key in sorted(objects)]

    def _mirrored(self, api_version: str, kind: str, namespace: str) -> dict[str, str] | None:
        if (mirrors := _MIRRORS.get()) is None:
            return None
        path = self.path(api_version, kind, namespace)
        return mirrors.setdefault((self, path), Mirror(self, path)).objects()


def _key(document: Document) -> str:
    return f"{document['metadata'].get('namespace', '')}/{document['metadata']['name']}"
