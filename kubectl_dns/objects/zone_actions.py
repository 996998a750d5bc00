"""Annotates or patches an object to request an action from the controllers."""

from collections.abc import Mapping

from kubectl_dns.client.cluster import Cluster, collection
from kubectl_dns.objects.claims import ZoneKey
from libdnsapi.api.names import PAUSED_ANNOTATION

MERGE = "application/merge-patch+json"
PAUSE, RESUME = {PAUSED_ANNOTATION: "true"}, {PAUSED_ANNOTATION: None}


def annotate(cluster: Cluster, resource: str, key: ZoneKey, annotations: Mapping[str, str | None]) -> None:
    """Set annotations; None removes one."""
    patch(cluster, resource, key, {"metadata": {"annotations": annotations}})


def patch(cluster: Cluster, resource: str, key: ZoneKey, content: Mapping[str, object]) -> None:
    """Change parts of an object; None removes a field."""
    cluster.request("PATCH", f"{collection(resource, key[0])}/{key[1]}", content, MERGE)
