"""Istio's Gateways and VirtualServices."""

from typing import Any

from libdnsapi.api.meta import ResourceType
from tests.sources_controller.world import PREFIX

ISTIO_GATEWAYS = ResourceType("networking.istio.io", "v1", "Gateway", "gateways")
VIRTUAL_SERVICES = ResourceType("networking.istio.io", "v1", "VirtualService", "virtualservices")
SELECTOR = {"istio": "ingressgateway"}


def istio_gateway(*hosts: str, **annotations: str) -> dict[str, Any]:
    given = {PREFIX + key.replace("_", "-"): value for key, value in annotations.items()}
    return {
        "metadata": {"name": "gw", "namespace": "infra", "annotations": given},
        "spec": {"selector": SELECTOR, "servers": [{"hosts": list(hosts)}]},
    }


def virtual_service(*hosts: str, gateways: tuple[str, ...] = ("infra/gw",), **annotations: str) -> dict[str, Any]:
    given = {PREFIX + key.replace("_", "-"): value for key, value in annotations.items()}
    return {
        "metadata": {"name": "vs", "namespace": "apps", "annotations": given},
        "spec": {"hosts": list(hosts), "gateways": list(gateways)},
    }
