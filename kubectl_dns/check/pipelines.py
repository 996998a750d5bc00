"""Finds the pipelines under which a team can read other namespaces' objects through target-from."""

from collections.abc import Iterator

from kubectl_dns.check.finding import Finding, some
from kubectl_dns.client.cluster import Cluster
from kubectl_dns.explain.explanation import ExplanationResult
from kubectl_dns.objects.claims import Document
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, RequestError
from libdnsapi.api.externaldns._compatibility import PRIVATE_FIELDS_LEVEL, spell_level
from libdnsapi.api.externaldns.names import EXTERNALDNS_GROUP, EXTERNALDNS_VERSION

_RESOURCES = ("clusterdnsproviders", "dnsproviders")


def findings(cluster: Cluster) -> Iterator[Finding]:
    """Yield one warning for all pipelines of a lower level. A user who may not list them cannot raise it either."""
    titles = []
    for resource in _RESOURCES:
        for pipeline in _list_if_allowed(cluster, resource):
            level = pipeline["spec"].get("compatibility", {}).get("level", 0)
            if level < PRIVATE_FIELDS_LEVEL:
                titles.append(_make_title(pipeline))
    if titles:
        message = (
            f"teams can read other namespaces' Services, Ingresses and routes with target-from, through {some(titles)}."
            f" Set {spell_level(PRIVATE_FIELDS_LEVEL)} there"
        )
        yield Finding("pipelines", ExplanationResult.WAIT, message, "reference/sources.md#compatibility")


def _list_if_allowed(cluster: Cluster, resource: str) -> list[Document]:
    try:
        return cluster.list(resource, group=f"{EXTERNALDNS_GROUP}/{EXTERNALDNS_VERSION}")
    except RequestError as error:
        if error.status not in {FORBIDDEN, NOT_FOUND}:
            raise
        return []


def _make_title(pipeline: Document) -> str:
    metadata = pipeline["metadata"]
    if "namespace" in metadata:
        return f"DNSProvider {metadata['namespace']}/{metadata['name']}"
    return f"ClusterDNSProvider {metadata['name']}"
