"""The real sources on an API server in memory, and the commands of a user who looks at it."""

from collections.abc import AsyncIterator

import pytest

from kubectl_dns.client.cluster import Document
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS, DNS_PROVIDERS
from libdnsapi.api.meta import NAMESPACES, ObjectKey, ResourceType
from libdnsapi.api.names import RECORDSET_FINALIZER
from libdnsapi.api.source_metadata.names import HOSTNAME_ANNOTATION
from libdnsapi.sources.kinds.table import KINDS as SOURCE_FLAGS
from tests.kubectl_dns.looking import Looking
from tests.kubectl_dns.memory_cluster import PUBLIC
from tests.sources_controller import world as kinds
from tests.sources_controller.world import INGRESSES, World

TEAM = "apps"
ROUTES = [
    ResourceType(kinds.GATEWAY_GROUP, "v1", f"{name}Route", f"{name.lower()}routes")
    for name in ("HTTP", "GRPC", "TLS", "TCP", "UDP")
]
TRAEFIK = [
    ResourceType("traefik.io", "v1alpha1", f"IngressRoute{end}", f"ingressroute{end.lower()}s")
    for end in ("", "TCP", "UDP")
]
ISTIO_GATEWAYS = ResourceType("networking.istio.io", "v1", "Gateway", "gateways")
VIRTUAL_SERVICES = ResourceType("networking.istio.io", "v1", "VirtualService", "virtualservices")
OPENSHIFT = ResourceType("route.openshift.io", "v1", "Route", "routes")
CUSTOM = (*ROUTES, *TRAEFIK, ISTIO_GATEWAYS, VIRTUAL_SERVICES, OPENSHIFT, kinds.DNS_ENDPOINTS)
GRANTS = ResourceType(ZONES.group, ZONES.version, "ZoneGrant", "zonegrants")
SERVED = (
    *(*CUSTOM, kinds.GATEWAYS, kinds.INGRESSES, kinds.SERVICES, NAMESPACES),
    *(ZONES, GRANTS, RECORD_SETS, DNS_PROVIDERS, CLUSTER_DNS_PROVIDERS),
)
AS_INIT_WRITES = {"rdataTypes": ["SRV", "PTR", "TLSA"]}
TARGET = {"target": "192.0.2.1"}


class Beside(Looking):
    """Has the Zone example.com with a pipeline."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, **pipeline: object) -> None:
        self.world = world = World(source=[*SOURCE_FLAGS])
        super().__init__(monkeypatch, world.api)
        self.served += SERVED
        world.install(*CUSTOM, kinds.GATEWAYS)
        world.put(ZONES, PUBLIC | {"status": {"provider": {"data": {"hostedZoneID": "Z1"}}}})
        world.cluster_provider("main", "public", **(AS_INIT_WRITES | pipeline))
        rule = {"name": {"pattern": ".+"}, "types": ["A", "AAAA", "CNAME", "TXT", "MX", "SRV"]}
        spec = {"zoneRef": {"namespace": "dns", "name": "public"}, "domainName": "example.com", "records": [rule]}
        spec |= {"provider": PUBLIC["spec"]["provider"], "visibility": "Public"}
        world.put(GRANTS, {"metadata": {"namespace": TEAM, "name": "public"}, "spec": spec})

    async def apply(self, *documents: Document) -> None:
        """Store objects, and let the sources work. Core and the provider accept whatever they write."""
        for document in documents:
            self.world.put(resource_of(document), document)
        if not self.world.running:
            await self.world.start()
        await self.world.settle()
        while [record_set async for record_set in self._publish()]:
            await self.world.settle()

    async def _publish(self) -> AsyncIterator[bytes]:
        for record_set in self.world.record_sets():
            metadata = record_set["metadata"]
            seen = {"observedGeneration": metadata["generation"], "lastTransitionTime": "2026-01-01T00:00:00Z"}
            live = [
                {"type": x, "status": "True", "reason": x, "message": ""} | seen for x in ("Accepted", "Programmed")
            ]
            status = {"conditions": live, "fqdn": metadata["annotations"][HOSTNAME_ANNOTATION]}
            if "deletionTimestamp" in metadata:
                key = ObjectKey(metadata["namespace"], metadata["name"])
                yield await self.world.api.merge_patch(RECORD_SETS, key, {"metadata": {"finalizers": None}})
            elif record_set.get("status") != status:
                metadata["finalizers"] = [RECORDSET_FINALIZER]
                yield self.world.api.seed(RECORD_SETS, record_set | {"status": status})


def resource_of(document: Document) -> ResourceType:
    return next(one for one in SERVED if (one.api_version, one.kind) == (document["apiVersion"], document["kind"]))


def manifest(resource: ResourceType, name: str, spec: Document, annotations: Document | None = None) -> Document:
    given = {kinds.PREFIX + key: value for key, value in (annotations or {}).items()}
    metadata = {"namespace": TEAM, "name": name, "annotations": given}
    return {"apiVersion": resource.api_version, "kind": resource.kind, "metadata": metadata, "spec": spec}


def ingress(host: str, annotations: Document | None = None) -> Document:
    return manifest(INGRESSES, host.partition(".")[0].replace("*", "any"), {"rules": [{"host": host}]}, annotations)
