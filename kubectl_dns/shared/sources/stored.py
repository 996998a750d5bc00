"""Reads DNSEndpoints from the cluster, and tells which RecordSets the sources made of them."""

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.terminal.errors import NOT_FOUND, RequestError
from libdnsapi.api.externaldns._generated import is_generated
from libdnsapi.api.externaldns._open_endpoints import CHART_VALUE
from libdnsapi.api.externaldns.dnsendpoint import DNS_ENDPOINTS
from libdnsapi.api.externaldns.names import (
    CONTRIBUTORS_ANNOTATION,
    ORPHANED_LABEL,
)

KIND, API_VERSION, RESOURCE = DNS_ENDPOINTS.kind, DNS_ENDPOINTS.api_version, DNS_ENDPOINTS.plural
TURN_ON = f"The cluster's administrator turns DNSEndpoints on with the chart value {CHART_VALUE}=true."


def listed(cluster: Cluster, namespace: str, selector: str = "") -> list[Document]:
    """Return the DNSEndpoints of a namespace, or of all for "". Raises RequestError, also without their CRD."""
    try:
        return cluster.list(RESOURCE, namespace, API_VERSION, selector)
    except RequestError as error:
        if error.status != NOT_FOUND:
            raise
        raise RequestError(f"this cluster has no DNSEndpoints. {TURN_ON}", NOT_FOUND, error.reason) from error


def contributor(key: ZoneKey) -> str:
    """Return a DNSEndpoint as its RecordSets name it."""
    return f"{KIND}/{key[0]}/{key[1]}"


def contributors(record_set: Document) -> set[str]:
    """Return the objects that a RecordSet is made of. Empty unless a pipeline maintains it."""
    labels = record_set["metadata"].get("labels") or {}
    if not is_generated(record_set) or ORPHANED_LABEL in labels:
        return set()
    return set(filter(None, record_set["metadata"].get("annotations", {}).get(CONTRIBUTORS_ANNOTATION, "").split(",")))
