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
        return SourceRequests(endpoints, kinds, unread & frozenset().union(*kinds.values()))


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
