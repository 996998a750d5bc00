"""Source objects, the objects that they refer to, and the rights to read them."""

from collections.abc import Callable
from typing import Any

from libdnsapi.api.meta import ResourceType
from libdnsapi.testing.faults import Fault, Verb, refused
from tests.sources_controller.services import named, service
from tests.sources_controller.world import PREFIX, Document, World

ACCELERATORS = ResourceType("aga.k8s.aws", "v1beta1", "GlobalAccelerator", "globalaccelerators")
REFERENCE = "globalaccelerators.aga.k8s.aws/infra/acc#{{ .status.dnsName }}"
TARGET = "a1.example.net"
ALWAYS = 10**9
READS: tuple[Verb, ...] = ("get", "list", "watch")


def heir(name: str = "heir", namespace: str = "apps", ip: str = "", **annotations: str) -> Document:
    made = service(named(**annotations))
    made["metadata"] |= {"name": name, "namespace": namespace}
    return made | {"status": {"loadBalancer": {"ingress": [{"ip": ip}] if ip else []}}}


def referring_service(reference: str, name: str = "svc", namespace: str = "apps") -> dict[str, Any]:
    annotations = {PREFIX + "hostname": f"{name}.example.com", PREFIX + "target-from": reference}
    return {
        "metadata": {"name": name, "namespace": namespace, "annotations": annotations},
        "spec": {"type": "LoadBalancer", "clusterIP": "10.0.0.1"},
        "status": {"loadBalancer": {"ingress": [{"ip": "192.0.2.66"}]}},
    }


def accelerator(name: str = TARGET) -> dict[str, Any]:
    status = {"dnsName": name} if name else {}
    return {"metadata": {"name": "acc", "namespace": "infra"}, "status": status}


def forbid(world: World, kind: ResourceType, *verbs: Verb) -> Callable[[], None]:
    """Take rights away, also from watches that are open, and return what gives them back."""
    error = refused(403, "Forbidden", "may not")
    faults = [world.api.fail(Fault(error, verb=verb, resource=kind, times=ALWAYS)) for verb in verbs]
    world.api.cut_watches()

    def give_back() -> None:
        for fault in faults:
            fault.times = 0

    return give_back


def ingress(address: str = "192.0.2.5") -> Document:
    return {
        "metadata": {"name": "ing", "namespace": "apps"},
        "spec": {"rules": [{"host": "ing.example.com"}]},
        "status": {"loadBalancer": {"ingress": [{"ip": address}]}},
    }


def refusals(world: World, kind: ResourceType) -> float:
    labels = {"resource": kind.plural, "reason": "Forbidden"}
    return world.manager.metrics.registry.get_sample_value("dnsapi_informer_failures_total", labels) or 0
