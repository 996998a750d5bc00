"""Traefik's routes."""

from libdnsapi.api.meta import ResourceType
from tests.sources_controller.world import PREFIX, Document

KINDS = HTTP, TCP, UDP, LEGACY = (
    ResourceType("traefik.io", "v1alpha1", "IngressRoute", "ingressroutes"),
    ResourceType("traefik.io", "v1alpha1", "IngressRouteTCP", "ingressroutetcps"),
    ResourceType("traefik.io", "v1alpha1", "IngressRouteUDP", "ingressrouteudps"),
    ResourceType("traefik.containo.us", "v1alpha1", "IngressRoute", "ingressroutes"),
)
TARGET = "192.0.2.1"


def route(*rules: str, **annotations: str) -> Document:
    given = {PREFIX + key.replace("_", "-"): value for key, value in ({"target": TARGET} | annotations).items()}
    routes = [{"match": rule, "services": [{"name": "app"}]} if rule else {"services": []} for rule in rules]
    return {"metadata": {"name": "web", "namespace": "apps", "annotations": given}, "spec": {"routes": routes}}
