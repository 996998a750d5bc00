"""Annotates or patches an object to request an action from the controllers."""

from collections.abc import Mapping

from kubectl_dns.client.cluster import MERGE, Cluster, collection
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import PAUSED_ANNOTATION

PAUSE = {PAUSED_ANNOTATION: "true"}
PAUSE_EFFECT = (
    "Nothing is changed at the provider until the Zone is resumed. Published records stay. Every team's changes and "
    "ACME challenges wait."
)
RESUME = {PAUSED_ANNOTATION: None}


def annotate(cluster: Cluster, resource: str, key: ObjectKey, annotations: Mapping[str, str | None]) -> None:
    """Set annotations; None removes one."""
    patch(cluster, resource, key, {"metadata": {"annotations": annotations}})


def patch(cluster: Cluster, resource: str, key: ObjectKey, content: Mapping[str, object]) -> None:
    """Change parts of an object; None removes a field."""
    cluster.request("PATCH", f"{collection(resource, key.namespace)}/{key.name}", content, MERGE)
