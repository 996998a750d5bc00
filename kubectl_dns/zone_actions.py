"""Asks the controllers for something, by an annotation or another change of an object."""

from collections.abc import Mapping

from kubectl_dns.claims import ZoneKey
from kubectl_dns.cluster import Cluster, collection

MERGE = "application/merge-patch+json"


def annotate(cluster: Cluster, resource: str, key: ZoneKey, annotations: Mapping[str, str | None]) -> None:
    """Set annotations; None removes one."""
    patch(cluster, resource, key, {"metadata": {"annotations": annotations}})


def patch(cluster: Cluster, resource: str, key: ZoneKey, content: Mapping[str, object]) -> None:
    """Change parts of an object; None removes a field."""
    cluster.request("PATCH", f"{collection(resource, key[0])}/{key[1]}", content, MERGE)
