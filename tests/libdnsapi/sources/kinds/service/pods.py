"""The kind Pod, and the EndpointSlice that lists a headless Service's pod."""

from libdnsapi.api.meta import ResourceType
from tests.sources_controller.world import Document

PODS = ResourceType("", "v1", "Pod", "pods")


def members(address: str = "10.0.0.1", name: str = "db-0", kind: str = "Pod") -> Document:
    metadata = {"namespace": "apps", "name": "svc", "labels": {"kubernetes.io/service-name": "svc"}}
    member = {"addresses": [address], "nodeName": "one", "targetRef": {"kind": kind, "name": name}}
    return {"metadata": metadata, "addressType": "IPv4", "endpoints": [member]}
