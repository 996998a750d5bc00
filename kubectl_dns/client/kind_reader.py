"""Reads the objects of one kind piece by piece, with a number of requests that does not grow with the cluster."""

from collections.abc import Callable
from contextlib import suppress
from functools import cached_property

from kubectl_dns.client.cluster import DNS, Cluster, Document
from kubectl_dns.terminal.errors import NOT_FOUND, RequestError
from libdnsapi.api.meta import ObjectKey

MOST_NARROW_REQUESTS = 3
"""After so many requests for a namespace or an object, one list of all namespaces answers all further questions."""
_NEVER_LISTED_UNASKED = frozenset({"pods", "configmaps", "secrets", "recordsets"})
"""A cluster can have gigabytes of these. A plan or a wait for four RecordSets must not read a hundred thousand."""


class KindReader:
    """Asks for what is needed, and lists all namespaces once that is much. It reads nothing twice.

    A question about one team stays cheap in a large cluster. A user who may not list all namespaces is refused once,
    and goes on with narrow requests. All methods raise RequestError, also for a refusal that they remember.
    """

    def __init__(self, cluster: Cluster, resource: str, api_version: str = DNS) -> None:
        """Read nothing yet."""
        self._cluster = cluster
        self._resource = resource
        self._api_version = api_version
        self._all: list[Document] | None = None
        self._lists: dict[tuple[str, str], list[Document] | RequestError] = {}
        """The answers, by namespace and label selector."""
        self._objects: dict[ObjectKey, Document | RequestError] = {}
        self._listed_by_key: dict[str, dict[ObjectKey, Document]] = {}
        """The objects of each namespace that was listed alone."""

    def list_all(self, *, exact: bool = True) -> list[Document]:
        """Return the objects of all namespaces. `Cluster.list` explains `exact`."""
        self._all = self._request_list("", exact=exact)
        return self._all

    def list_namespace(self, namespace: str) -> list[Document]:
        """Return the objects of a namespace, or all for ""."""
        if not namespace:
            return self.list_all()
        if (namespace, "") not in self._lists and self._has_all():
            return self._by_namespace.get(namespace, [])
        listed = self._request_list(namespace)
        if namespace not in self._listed_by_key:
            self._listed_by_key[namespace] = {read_key(document): document for document in listed}
        return listed

    def list_labelled(self, namespace: str, label: str, value: str) -> list[Document]:
        """Return the objects of a namespace whose label has this value."""
        selector = f"{label}={value}"
        if (namespace, selector) not in self._lists and self._has_all():
            return self._by_label.get((namespace, label, value), [])
        return self._request_list(namespace, selector)

    def find(self, key: ObjectKey) -> Document | None:
        """Return one object, or None if it does not exist."""
        if key not in self._objects and key.namespace in self._listed_by_key:
            return self._listed_by_key[key.namespace].get(key)
        if key not in self._objects and self._has_all():
            return self._by_key.get(key)
        if key not in self._objects:
            self._objects[key] = _attempt(
                lambda: self._cluster.get(self._resource, key.name, key.namespace, self._api_version)
            )
        answer = self._objects[key]
        is_missing = isinstance(answer, RequestError) and answer.status == NOT_FOUND
        return None if is_missing else _raise_refusal(answer)

    def _has_all(self) -> bool:
        """Return True if all objects are known. They are listed now if the narrow requests are used up."""
        is_much = len(self._lists) + len(self._objects) >= MOST_NARROW_REQUESTS
        if self._all is None and is_much and self._resource not in _NEVER_LISTED_UNASKED:
            # Whatever keeps us from listing all, a narrow request may still succeed, and reports its own failure.
            with suppress(RequestError):
                self.list_all()
        return self._all is not None

    def _request_list(self, namespace: str, selector: str = "", *, exact: bool = True) -> list[Document]:
        if (namespace, selector) not in self._lists:
            self._lists[namespace, selector] = _attempt(
                lambda: self._cluster.list(self._resource, namespace, self._api_version, selector, exact=exact)
            )
        return _raise_refusal(self._lists[namespace, selector])

    @cached_property
    def _by_key(self) -> dict[ObjectKey, Document]:
        return {read_key(document): document for document in self._all or ()}

    @cached_property
    def _by_namespace(self) -> dict[str, list[Document]]:
        by_namespace: dict[str, list[Document]] = {}
        for document in self._all or ():
            by_namespace.setdefault(read_key(document).namespace, []).append(document)
        return by_namespace

    @cached_property
    def _by_label(self) -> dict[tuple[str, str, str], list[Document]]:
        by_label: dict[tuple[str, str, str], list[Document]] = {}
        for document in self._all or ():
            namespace = read_key(document).namespace
            for label, value in (document["metadata"].get("labels") or {}).items():
                by_label.setdefault((namespace, label, value), []).append(document)
        return by_label


def read_key(document: Document) -> ObjectKey:
    """Return the key of an object in JSON."""
    metadata = document["metadata"]
    return ObjectKey(metadata.get("namespace", ""), metadata["name"])


def _attempt[T](request: Callable[[], T]) -> T | RequestError:
    try:
        return request()
    except RequestError as error:
        return error


def _raise_refusal[T](answer: T | RequestError) -> T:
    if isinstance(answer, RequestError):
        # Each raise would add to the traceback of a remembered error.
        raise answer.with_traceback(None)
    return answer
