"""The fields that target-from shows of an object outside the annotation's namespace. Pure.

The sources may read the Services, Ingresses and routes of all teams. A team must not borrow that right, so its
template sees only what DNS would tell anyway: the name and the addresses.
"""

from collections.abc import Mapping

from pydantic import JsonValue

from libdnsapi.api.meta import JsonObject

KINDS_OF_OWN_WORK = frozenset(
    {
        "services",
        "nodes",
        "pods",
        "endpointslices.discovery.k8s.io",
        "ingresses.networking.k8s.io",
        "gateways.gateway.networking.k8s.io",
        "listenersets.gateway.networking.k8s.io",
        "httproutes.gateway.networking.k8s.io",
        "grpcroutes.gateway.networking.k8s.io",
        "tlsroutes.gateway.networking.k8s.io",
        "tcproutes.gateway.networking.k8s.io",
        "udproutes.gateway.networking.k8s.io",
        "gateways.networking.istio.io",
        "virtualservices.networking.istio.io",
        "routes.route.openshift.io",
        "ingressroutes.traefik.io",
        "ingressroutetcps.traefik.io",
        "ingressrouteudps.traefik.io",
        "ingressroutes.traefik.containo.us",
        "ingressroutetcps.traefik.containo.us",
        "ingressrouteudps.traefik.containo.us",
        "challenges.acme.cert-manager.io",
        "leases.coordination.k8s.io",
    }
)
"""What the chart lets the sources read for their own work. An operator has granted any other kind for target-from."""
LOAD_BALANCER_PATHS: Mapping[str, tuple[str, ...]] = {
    "services": ("status", "loadBalancer", "ingress"),
    "ingresses.networking.k8s.io": ("status", "loadBalancer", "ingress"),
    "gateways.gateway.networking.k8s.io": ("status", "addresses"),
}
"""The kinds that have a load balancer, and where they report its addresses."""
_OTHER_ADDRESS_PATHS: Mapping[str, tuple[str, ...]] = {
    "services": ("spec", "externalIPs"),
    "nodes": ("status", "addresses"),
}
_NAME_PATHS: tuple[tuple[str, ...], ...] = (("apiVersion",), ("kind",), ("metadata", "namespace"), ("metadata", "name"))
_ADDRESS_FIELDS = frozenset({"ip", "hostname", "type", "value", "address"})
"""The fields of one entry in a list of addresses. Others, such as the ports, stay hidden."""


def keep_public_fields(kind_name: str, document: JsonObject) -> JsonObject:
    """Return a copy of an object with only its name and addresses."""
    public: JsonObject = {"spec": {}, "status": {}}
    for path in _NAME_PATHS:
        _put(public, path, read_field(document, *path))
    for path in _list_address_paths(kind_name):
        addresses = read_field(document, *path)
        if isinstance(addresses, list):
            _put(public, path, [_keep_address_fields(address) for address in addresses])
    return public


def has_address(kind_name: str, document: JsonObject) -> bool:
    """Return True if an object has an address that other namespaces may see."""
    return any(read_field(document, *path) for path in _list_address_paths(kind_name))


def is_public_field(kind_name: str, field: str) -> bool:
    """Return True if a field of this name can be in the result of `keep_public_fields`."""
    paths = _list_address_paths(kind_name)
    is_on_path = any(field in path for path in paths)
    return is_on_path or (bool(paths) and field in _ADDRESS_FIELDS)


def read_field(value: JsonValue, *path: str) -> JsonValue:
    """Return the value at a path, or None."""
    for name in path:
        value = value.get(name) if isinstance(value, dict) else None
    return value


def _list_address_paths(kind_name: str) -> list[tuple[str, ...]]:
    return [paths[kind_name] for paths in (LOAD_BALANCER_PATHS, _OTHER_ADDRESS_PATHS) if kind_name in paths]


def _keep_address_fields(address: JsonValue) -> JsonValue:
    if not isinstance(address, dict):
        return address
    return {name: value for name, value in address.items() if name in _ADDRESS_FIELDS}


def _put(document: JsonObject, path: tuple[str, ...], value: JsonValue) -> None:
    if value is None:
        return
    *parents, last = path
    for name in parents:
        inner = document.get(name)
        if not isinstance(inner, dict):
            inner = document[name] = {}
        document = inner
    document[last] = value
