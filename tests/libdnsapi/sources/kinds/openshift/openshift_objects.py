"""OpenShift's Routes, and the routers that admit them."""

from libdnsapi.api.meta import ResourceType
from tests.sources_controller.world import PREFIX, Document

ROUTES = ResourceType("route.openshift.io", "v1", "Route", "routes")
HOST = "a.example.com"


def router(name: str = "default", admitted: str = "True", **fields: str) -> Document:
    conditions = [{"type": "Admitted", "status": admitted}] if admitted else []
    reported = {"host": HOST, "routerName": name, "routerCanonicalHostname": f"{name}.example.net"}
    return {**reported, "conditions": conditions, **fields}


def route(*routers: Document, host: str = HOST, **annotations: str) -> Document:
    given = {PREFIX + key: value for key, value in annotations.items()}
    return {
        "metadata": {"name": "web", "namespace": "apps", "annotations": given},
        "spec": {"host": host, "tls": {"termination": "edge", "key": "private"}},
        "status": {"ingress": list(routers) or None},
    }
