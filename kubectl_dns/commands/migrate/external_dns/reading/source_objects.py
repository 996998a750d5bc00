"""Reads the objects that ExternalDNS publishes, from the cluster and the files, as the sources read them."""

from collections.abc import Sequence
from itertools import chain

from kubectl_dns.client.cluster import Cluster, Document
from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.reading.shapes import text
from kubectl_dns.commands.migrate.external_dns.special_names import SourceRequests
from kubectl_dns.objects.source_kinds import KINDS
from kubectl_dns.shared.sources.reading import SourceReader
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.sources.forecast.reading import ClusterReader, Edits, SourceObjects


class _NoCluster:
    """Reads like a user who may read nothing, so that no kind counts as complete."""

    def listed(self, group: str, resource: str, namespace: str) -> None:
        """Refuse the list."""

    def named_object(self, group: str, resource: str, key: ObjectKey) -> None:
        """Refuse the object."""


class SourceFinder:
    """Finds what the source objects ask for. Nothing is read twice."""

    def __init__(self, cluster: Cluster | None, documents: Sequence[Document]) -> None:
        """Read nothing yet. An object among the `documents` replaces that of the cluster."""
        reader: ClusterReader = _NoCluster() if cluster is None else SourceReader(cluster, skips_failed_kinds=True)
        self._objects = SourceObjects(reader, _index_sources(documents))

    def find_requests(self, draft: Draft) -> SourceRequests:
        """Read the kinds and namespaces that a draft pipeline reads. The result may also have others."""
        kinds = {}
        for source in draft.spec["sources"]:
            kinds[source] = frozenset(adapter.kind for adapter in self._objects.adapters[source])

        unread: set[str] = set()
        for namespace in draft.spec.get("namespaces", [""]):
            self._objects.evaluate(namespace, sources=kinds)
            unread |= self._objects.find_unlisted_kinds(namespace)

        endpoints = list(chain.from_iterable(evaluation.endpoints for evaluation in self._objects.evaluations))
        unread &= frozenset().union(*kinds.values())
        passed = unread & self._list_passed_kinds(draft)
        return SourceRequests(endpoints, kinds, unread - passed, passed)

    def _list_passed_kinds(self, draft: Draft) -> set[str]:
        """Return the kinds whose objects are known well enough to tell their names."""
        passed = set()
        waiting = set()
        for evaluation in self._objects.evaluations:
            source = evaluation.source
            # The output of `helm template` has the Service of ExternalDNS, which says nothing about the others.
            is_named_like_it = source.name == draft.installation.name or "external-dns" in source.name
            if not (source.kind == "Service" and is_named_like_it):
                passed.add(source.kind)
            # An object without an address, as from Git, gives no names to the pattern.
            if evaluation.hold is not None:
                waiting.add(source.kind)
        return passed - waiting


def _index_sources(documents: Sequence[Document]) -> Edits:
    """Return the source objects among the documents, by group and plural."""
    plurals = {(kind.group, kind.name): kind.resource for kind in KINDS}
    found: dict[tuple[str, str], dict[ObjectKey, JsonObject | None]] = {}
    for document in documents:
        group = text(document, "apiVersion").rpartition("/")[0]
        plural = plurals.get((group, text(document, "kind")))
        key = ObjectKey(text(document, "metadata.namespace") or "default", text(document, "metadata.name"))
        if plural and key.name:
            metadata = {**document["metadata"], "namespace": key.namespace}
            found.setdefault((group, plural), {})[key] = {**document, "metadata": metadata}
    return found
