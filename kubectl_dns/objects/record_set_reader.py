"""Lets the API server select RecordSets, so that a question about one name does not read ten thousand."""

from collections.abc import Collection, Sequence
from http import HTTPStatus
from urllib.parse import urlencode

from kubectl_dns.client.cluster import PAGE, Cluster, Document, collection
from kubectl_dns.client.kind_reader import read_key
from kubectl_dns.terminal.errors import RequestError
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.source_metadata.names import MANAGED_BY, MANAGED_BY_LABEL, OWNER_LABEL

_RESOURCE = "recordsets"
FIRST_PAGE = 100
"""A list of this length costs less than a second round of requests."""
MOST_SELECTIONS = 24
"""For each selection, the API server looks at all RecordSets. After so many, one list of all is cheaper."""


class RecordSetReader:
    """The RecordSets of a namespace, or of all for "", as far as they were needed.

    Each `fetch` method makes sure that `documents` has certain RecordSets. It may have others, so callers still filter.
    All of them raise RequestError.
    """

    def __init__(self, cluster: Cluster, namespace: str, complete: Sequence[Document] | None = None) -> None:
        """Read nothing yet. `complete` are all RecordSets, if the caller knows them."""
        self.cluster = cluster
        self._namespace = namespace
        self.documents: Sequence[Document] = complete or []
        """In the order of a list. The sequence is replaced when it grows, and each RecordSet keeps its document."""
        self.is_complete = complete is not None
        self._selected: set[str] = set()

    def fetch_first_page(self) -> None:
        """Find out whether the user may list the RecordSets, and fetch all of them if they are few."""
        page = next(self.cluster.read_pages(_RESOURCE, first_page_path(self._namespace)))
        self._add(page["items"])
        self.is_complete = not page["metadata"].get("continue")

    def fetch_all(self) -> None:
        """Fetch all RecordSets."""
        if not self.is_complete:
            self._add(self.cluster.list(_RESOURCE, self._namespace))
            self.is_complete = True

    def fetch_at(self, names: Collection[str]) -> None:
        """Fetch the RecordSets of these full names, and those whose status has no name yet."""
        if names and not self.is_complete:
            # In this order, a RecordSet that gets its first status meanwhile is in at least one of the answers.
            self._fetch(_select(self._namespace, "status.fqdn", ""))
            self._fetch(*(_select(self._namespace, "status.fqdn", name) for name in names))

    def fetch_named(self, key: ObjectKey) -> None:
        """Fetch one RecordSet, if it exists and is in the reader's namespace."""
        if key.namespace and self._namespace in ("", key.namespace):
            self._fetch(named_path(key))

    def fetch_spelled(self, name: str) -> None:
        """Fetch the RecordSets that have this text in `spec.name`, with or without a final dot."""
        self._fetch(_select(self._namespace, "spec.name", name), _select(self._namespace, "spec.name", f"{name}."))

    def fetch_generated(self, namespace: str) -> None:
        """Fetch the RecordSets that the sources have made in a namespace, or in all for ""."""
        if not namespace or self._namespace in ("", namespace):
            self._fetch(*list_generated_paths(namespace or self._namespace))

    def fetch_outside(self, zones: Collection[ObjectKey]) -> None:
        """Fetch the RecordSets whose Zone has another name than these."""
        terms = sorted({f"spec.zoneRef.name!={_escape(zone.name)}" for zone in zones})
        self._fetch(_make_path(self._namespace, fieldSelector=",".join(terms)))

    def _fetch(self, *paths: str) -> None:
        if self.is_complete:
            return
        new_paths = [path for path in dict.fromkeys(paths) if path not in self._selected]
        if len(self._selected) + len(new_paths) > MOST_SELECTIONS:
            self.fetch_all()
            return
        try:
            self._fetch_selections(new_paths)
        except RequestError as error:
            if error.status != HTTPStatus.BAD_REQUEST:
                raise
            # Older format: with the CRDs of 0.8.0, neither status.fqdn nor spec.name can be selected.
            self.fetch_all()

    def _fetch_selections(self, paths: Sequence[str]) -> None:
        with self.cluster.read_ahead(*paths):
            for path in paths:
                for page in self.cluster.read_pages(_RESOURCE, path):
                    self._add(page["items"])
                self._selected.add(path)

    def _add(self, documents: Sequence[Document]) -> None:
        if not self.documents:
            self.documents = documents
            return
        # The first version stays, so that all parts of an answer speak of the same one.
        by_key = {str(read_key(document)): document for document in (*documents, *self.documents)}
        if len(by_key) > len(self.documents):
            self.documents = [by_key[key] for key in sorted(by_key)]


def first_page_path(namespace: str) -> str:
    """Return the path that `fetch_first_page` requests."""
    return _make_path(namespace, limit=FIRST_PAGE)


def named_path(key: ObjectKey) -> str:
    """Return the path that `fetch_named` requests."""
    return _select(key.namespace, "metadata.name", key.name)


def list_generated_paths(namespace: str) -> list[str]:
    """Return the paths that `fetch_generated` requests. An admission policy may have replaced the label managed-by."""
    selectors = (f"{MANAGED_BY_LABEL}={MANAGED_BY}", f"{MANAGED_BY_LABEL}!={MANAGED_BY},{OWNER_LABEL}")
    return [_make_path(namespace, labelSelector=selector) for selector in selectors]


def _select(namespace: str, field: str, value: str) -> str:
    return _make_path(namespace, fieldSelector=f"{field}={_escape(value)}")


def _make_path(namespace: str, **query: object) -> str:
    return f"{collection(_RESOURCE, namespace)}?{urlencode({'limit': PAGE} | query)}"


def _escape(value: str) -> str:
    return value.replace("\\", "\\\\").replace(",", "\\,").replace("=", "\\=")
