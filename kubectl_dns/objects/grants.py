"""Reads a namespace's ZoneGrants: its permissions in the Zones of other namespaces."""

from kubectl_dns.client.cluster import Cluster, Document
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, RequestError


def granted(cluster: Cluster, namespace: str) -> list[Document]:
    """Return a namespace's ZoneGrant specs by domain. Empty if grants are disabled or the installation is too old."""
    try:
        found = cluster.list("zonegrants", namespace)
    except RequestError as error:
        if error.status not in {FORBIDDEN, NOT_FOUND}:
            raise
        return []
    return sorted((one["spec"] for one in found), key=lambda spec: str(spec["domainName"]))


def zone_of(grant: Document) -> tuple[str, str]:
    """Return namespace and name of a grant's Zone."""
    return grant["zoneRef"]["namespace"], grant["zoneRef"]["name"]
