"""Reads DNSEndpoints from the cluster, and tells which RecordSets the sources made of them."""

from kubectl_dns.client.cluster import Cluster, Document
from kubectl_dns.objects import origins
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.terminal.errors import NOT_FOUND, RequestError
from libdnsapi.api.externaldns.dnsendpoint import DNS_ENDPOINTS
from libdnsapi.api.externaldns.open_endpoints import CHART_VALUE
from libdnsapi.api.source_metadata.names import CONTRIBUTORS_ANNOTATION

KIND = DNS_ENDPOINTS.kind
API_VERSION = DNS_ENDPOINTS.api_version
RESOURCE = DNS_ENDPOINTS.plural
TURN_ON = f"The cluster's administrator turns DNSEndpoints on with the chart value {CHART_VALUE}=true."


def listed(cluster: Cluster, namespace: str, selector: str = "") -> list[Document]:
    """Return the DNSEndpoints of a namespace, or of all for "". Raises RequestError, also without their CRD."""
    try:
        return cluster.list(RESOURCE, namespace, API_VERSION, selector)
    except RequestError as error:
        if error.status != NOT_FOUND:
            raise
        raise RequestError(f"this cluster has no DNSEndpoints. {TURN_ON}", NOT_FOUND, error.reason) from error


def contributors(record_set: RecordSet) -> set[str]:
    """Return the objects that a RecordSet is made of. Empty unless a pipeline maintains it."""
    if not origins.is_made_by_source(record_set):
        return set()
    annotation = record_set.metadata.annotations.get(CONTRIBUTORS_ANNOTATION, "")
    return set(filter(None, annotation.split(",")))
