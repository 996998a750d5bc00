"""The largest source objects that an API server stores, in the shapes that a generator can produce by accident.

An object may have 1.5 MiB, and its annotations 256 KiB together. Some shapes end at a limit of the sources, because
an object past it costs less. A pipeline serves example.com and none serves example.net.
Most shapes with many valid names use the latter, because writing their RecordSets takes minutes.
"""

import sys
from collections.abc import Callable
from dataclasses import dataclass
from datetime import timedelta

from libdnsapi.api.meta import ResourceType
from libdnsapi.sources.objects.size_limits import MOST_NAMES
from libdnsapi.testing.clock import settle
from sources_controller.settings import KNOWN_SOURCES
from tests.libdnsapi.sources.kinds.istio.istio_objects import ISTIO_GATEWAYS, VIRTUAL_SERVICES
from tests.sources_controller.world import (
    DNS_ENDPOINTS,
    GATEWAY_GROUP,
    GATEWAYS,
    HTTP_ROUTES,
    INGRESSES,
    PREFIX,
    SERVICES,
    Document,
    World,
)

NAMESPACE = "apps"
SERVED, UNSERVED = "example.com", "example.net"
INGRESS_ROUTES = ResourceType("traefik.io", "v1alpha1", "IngressRoute", "ingressroutes")
OPENSHIFT_ROUTES = ResourceType("route.openshift.io", "v1", "Route", "routes")
CUSTOM_KINDS = (
    DNS_ENDPOINTS,
    GATEWAYS,
    HTTP_ROUTES,
    ISTIO_GATEWAYS,
    VIRTUAL_SERVICES,
    INGRESS_ROUTES,
    OPENSHIFT_ROUTES,
)
MOST_PARENTS, MOST_LISTENERS = 32, 64
"""The limits of the Gateway API's CRDs."""

Objects = list[tuple[ResourceType, Document]]


@dataclass(frozen=True)
class Shape:
    """One way to fill an object. `build` takes a size up to `largest`, and returns the large object last."""

    name: str
    largest: int
    build: Callable[[int], Objects]
    is_published: bool = False
    """True if a size of N must give N RecordSets."""


def world_for_shapes() -> World:
    """Return a world that reads every kind of source, with a pipeline for example.com. It is not started."""
    world = World(source=KNOWN_SOURCES)
    world.install(*CUSTOM_KINDS)
    world.zone(SERVED)
    world.cluster_provider("main", "example-com")
    return world


async def take_in(world: World, objects: Objects) -> None:
    """Store objects, and let the controller do all its work on them. Half a minute passes."""
    for kind, document in objects:
        world.put(kind, document)
    for _ in range(30):
        await settle(sys.maxsize)
        await world.clock.advance(timedelta(seconds=1))


def _object(kind: ResourceType, name: str, spec: Document, annotations: dict[str, str] | None = None) -> Objects:
    prefixed = {PREFIX + key: value for key, value in (annotations or {}).items()}
    document = {
        "apiVersion": f"{kind.group}/{kind.version}".removeprefix("/"),
        "kind": kind.kind,
        "metadata": {"namespace": NAMESPACE, "name": name, "annotations": prefixed},
        "spec": spec,
    }
    return [(kind, document)]


def _with_status(objects: Objects, status: Document) -> Objects:
    return [(kind, document | {"status": status}) for kind, document in objects]


def _addresses(count: int) -> list[str]:
    return [f"10.0.{number >> 8}.{number & 255}" for number in range(count)]


def _hosts(count: int, domain: str = UNSERVED) -> list[str]:
    return [f"h{number}.{domain}" for number in range(count)]


def _load_balancer(addresses: int) -> Document:
    return {"loadBalancer": {"ingress": [{"ip": address} for address in _addresses(addresses)]}}


# DNSEndpoints.


def _entries(names: list[str], record_type: str = "A") -> list[Document]:
    return [
        {"dnsName": name, "recordType": record_type, "recordTTL": 300, "targets": [address]}
        for name, address in zip(names, _addresses(len(names)), strict=True)
    ]


def _dns_endpoint(entries: list[Document], annotations: dict[str, str] | None = None) -> Objects:
    return _object(DNS_ENDPOINTS, "large", {"endpoints": entries}, annotations)


def _valid_entries(size: int) -> Objects:
    return _dns_endpoint(_entries(_hosts(size, SERVED)))


def _mistake_in_every_entry(size: int) -> Objects:
    return _dns_endpoint(_entries(_hosts(size, SERVED), record_type="a"))


def _long_annotation(size: int) -> Objects:
    return _dns_endpoint(_entries(_hosts(size)), {"cloudflare-record-comment": "x" * (size * 20)})


def _entries_for_one_name(size: int) -> Objects:
    return _dns_endpoint(_entries([f"one.{SERVED}"] * size))


def _set_identifiers(size: int) -> Objects:
    entries = _entries([f"one.{SERVED}"] * size)
    for number, entry in enumerate(entries):
        entry["setIdentifier"] = f"s{number}"
        entry["providerSpecific"] = [{"name": "aws/weight", "value": "1"}]
    return _dns_endpoint(entries)


def _texts_of_one_entry(size: int) -> Objects:
    texts = [f"token-{number}" for number in range(size)]
    return _dns_endpoint([{"dnsName": f"one.{SERVED}", "recordType": "TXT", "targets": texts}])


# Ingresses and Services.


def _annotated_ingress(annotations: dict[str, str]) -> Objects:
    return _object(INGRESSES, "large", {"rules": [{"host": f"one.{SERVED}"}]}, annotations)


def _names_times_targets(size: int) -> Objects:
    return _annotated_ingress({"hostname": ",".join(_hosts(size)), "target": ",".join(_addresses(size))})


def _long_labels(size: int) -> Objects:
    label = "".join(chr(0x4E00 + offset) for offset in range(240))
    return _annotated_ingress({"hostname": ",".join(f"{label}{number}" for number in range(size))})


def _international_names(size: int) -> Objects:
    return _annotated_ingress({"hostname": ",".join(f"bü{number}.{UNSERVED}" for number in range(size))})


def _deep_json(size: int) -> Objects:
    template = '{{ fromJson "' + "[" * size + "]" * size + '" }}'
    return _annotated_ingress({"target-from": f"ingresses.networking.k8s.io/large#{template}"})


def _tls_hosts(size: int) -> Objects:
    spec = {"rules": [{"host": f"one.{SERVED}"}], "tls": [{"hosts": _hosts(size)}]}
    return _with_status(_object(INGRESSES, "large", spec), _load_balancer(1))


def _hosts_times_addresses(size: int) -> Objects:
    """Return an Ingress behind every node of a large cluster. Each record set alone would be valid."""
    spec = {"rules": [{"host": host} for host in _hosts(size, SERVED)]}
    return _with_status(_object(INGRESSES, "large", spec), _load_balancer(size // 150))


def _load_balancer_addresses(size: int) -> Objects:
    spec = {"type": "LoadBalancer", "ports": [{"port": 80}]}
    return _with_status(_object(SERVICES, "large", spec, {"hostname": f"one.{SERVED}"}), _load_balancer(size))


# The Gateway API.


def _gateway(name: str, address: str, protocol: str, listener_count: int) -> Objects:
    listeners = [
        {"name": f"l{number}", "port": 8000 + number, "protocol": protocol, "hostname": f"*.{UNSERVED}"}
        for number in range(listener_count)
    ]
    gateway = _object(GATEWAYS, name, {"gatewayClassName": "any", "listeners": listeners})
    return _with_status(gateway, {"addresses": [{"type": "IPAddress", "value": address}]})


def _route(names: int, parents: int) -> Objects:
    """Return a route that its parents have accepted. Only an annotation can give it more than 16 names."""
    refs = [{"group": GATEWAY_GROUP, "kind": "Gateway", "name": f"g{number}"} for number in range(parents)]
    accepted = {"type": "Accepted", "status": "True", "reason": "Accepted", "message": ""}
    accepted["lastTransitionTime"] = "2026-01-01T00:00:00Z"
    reports = [{"parentRef": ref, "controllerName": "example.net/gateways", "conditions": [accepted]} for ref in refs]
    route = _object(HTTP_ROUTES, "large", {"parentRefs": refs}, {"hostname": ",".join(_hosts(names))})
    return _with_status(route, {"parents": reports})


def _route_at_gateways(names: int, parents: int, protocol: str = "HTTP") -> Objects:
    """Return a route and its Gateways. Only the first has all listeners, because the API server checks them slowly."""
    objects: Objects = []
    for number, address in enumerate(_addresses(parents)):
        objects += _gateway(f"g{number}", address, protocol, MOST_LISTENERS if number == 0 else 1)
    return objects + _route(names, parents)


def _route_names(size: int) -> Objects:
    return _route_at_gateways(size, parents=1)


def _route_names_times_parents(size: int) -> Objects:
    return _route_at_gateways(size, MOST_PARENTS)


def _route_refused_by_listeners(size: int) -> Objects:
    return _route_at_gateways(size, MOST_PARENTS, protocol="TLS-PASSTHROUGH")


def _route_without_parents(size: int) -> Objects:
    return _route(size, MOST_PARENTS)


# Istio, Traefik and OpenShift.


def _istio_gateway(name: str, hosts: list[str], address: str) -> Objects:
    server = {"port": {"number": 80, "name": "http", "protocol": "HTTP"}, "hosts": hosts}
    # The Gateway is left to its VirtualService, so it must not get the names by itself.
    return _object(ISTIO_GATEWAYS, name, {"servers": [server]}, {"target": address, "controller": "none"})


def _istio_hosts_times_gateways(size: int) -> Objects:
    """Return a VirtualService at many Gateways, each of which serves 500 of its hosts."""
    hosts, share = _hosts(size), 500
    objects: Objects = []
    for first, address in zip(range(0, size, share), _addresses(size), strict=False):
        objects += _istio_gateway(f"g{first}", hosts[first : first + share], address)
    gateways = [document["metadata"]["name"] for _, document in objects]
    return objects + _object(VIRTUAL_SERVICES, "large", {"hosts": hosts, "gateways": gateways})


def _istio_missing_gateways(size: int) -> Objects:
    spec = {"hosts": _hosts(size // 10), "gateways": [f"gateway-{number}" for number in range(size)]}
    return _object(VIRTUAL_SERVICES, "large", spec)


def _traefik_long_rule(size: int) -> Objects:
    rule = " || ".join(f"Host(`{host}`)" for host in _hosts(size))
    return _object(INGRESS_ROUTES, "large", {"routes": [{"match": rule}]}, {"target": "192.0.2.1"})


def _traefik_broken_rules(size: int) -> Objects:
    routes = [{"match": f"Host('{host}')"} for host in _hosts(size, SERVED)]
    return _object(INGRESS_ROUTES, "large", {"routes": routes}, {"target": "192.0.2.1"})


def _openshift_routers(size: int) -> Objects:
    host, refused = f"one.{SERVED}", {"type": "Admitted", "status": "False"}
    reports = [{"host": host, "routerName": f"r{number}", "conditions": [refused]} for number in range(size)]
    return _with_status(_object(OPENSHIFT_ROUTES, "large", {"host": host}), {"ingress": reports})


_ALL = (
    Shape("mistake-in-every-entry", 16_000, _mistake_in_every_entry),
    Shape("names-times-targets", 8_500, _names_times_targets),
    Shape("long-annotation", 13_000, _long_annotation),
    Shape("long-labels", 360, _long_labels),
    Shape("international-names", 11_500, _international_names),
    Shape("deep-json", 1_000, _deep_json),
    Shape("entries-for-one-name", 16_000, _entries_for_one_name),
    Shape("set-identifiers", 9_000, _set_identifiers),
    Shape("texts-of-one-entry", 100_000, _texts_of_one_entry),
    Shape("tls-hosts", MOST_NAMES - 1, _tls_hosts),
    Shape("hosts-times-addresses", 60_000, _hosts_times_addresses),
    Shape("load-balancer-addresses", 60_000, _load_balancer_addresses),
    Shape("route-names", 14_000, _route_names),
    Shape("route-names-times-parents", 14_000, _route_names_times_parents),
    Shape("route-just-within-the-limit", MOST_NAMES // MOST_PARENTS, _route_names_times_parents),
    Shape("route-refused-by-listeners", 14_000, _route_refused_by_listeners),
    Shape("route-without-parents", 14_000, _route_without_parents),
    Shape("istio-hosts-times-gateways", MOST_NAMES, _istio_hosts_times_gateways),
    Shape("istio-missing-gateways", 80_000, _istio_missing_gateways),
    Shape("traefik-long-rule", 48_000, _traefik_long_rule),
    Shape("traefik-broken-rules", 38_000, _traefik_broken_rules),
    Shape("openshift-routers", 14_000, _openshift_routers),
    Shape("valid-entries", 13_000, _valid_entries, is_published=True),
)
SHAPES = {shape.name: shape for shape in _ALL}
