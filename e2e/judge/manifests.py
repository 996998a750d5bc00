"""The objects of a world as people write them, and the statuses that load balancers and Gateways give them."""

from e2e.claims import DNS
from e2e.judge.world import DOMAIN, MISSING_HOST, NETWORK, ROUTES, Asker, Kind
from e2e.kube import Document, Kube
from e2e.suite.sources import EXTERNAL_DNS, GATEWAY, Implementer, document

PLATFORM = "dns-platform"
"""The namespace of the Zone, as `init` chooses it."""
API_VERSIONS = {
    Kind.INGRESS: "networking.k8s.io/v1",
    Kind.SERVICE: "v1",
    Kind.ROUTE: GATEWAY,
    Kind.TCP_ROUTE: GATEWAY,
    Kind.ENDPOINT: EXTERNAL_DNS,
    Kind.RECORD_SET: DNS,
}


def write_manifest(asker: Asker, provider: Document) -> Document:
    """Return the manifest of an object. `provider` is the Zone's `spec.provider`."""
    annotations = {}
    if asker.kind in {Kind.INGRESS, Kind.SERVICE} and asker.has_target_annotation:
        annotations["target"] = asker.target
    if asker.kind in {Kind.SERVICE, Kind.TCP_ROUTE}:
        annotations["hostname"] = ",".join(asker.hosts)
    if asker.left_out_hosts:
        picker = "ingress-hostname-source" if asker.kind is Kind.INGRESS else "gateway-hostname-source"
        annotations |= {picker: "annotation-only", "hostname": ",".join(asker.wanted_hosts)}
    if asker.wants_alias:
        annotations["alias"] = "true"
    if asker.weight is not None:
        annotations |= {"set-identifier": asker.name, "aws-weight": str(asker.weight)}
    if asker.is_opted_out:
        annotations["controller"] = "another"
    spec = _write_spec(asker, provider)
    return document(API_VERSIONS[asker.kind], asker.kind.value, asker.namespace, asker.name, spec, **annotations)


def _write_spec(asker: Asker, provider: Document) -> Document:
    match asker.kind:
        case Kind.INGRESS:
            spec: Document = {"rules": [{"host": host} for host in asker.hosts]}
            if asker.certificate_hosts:
                spec["tls"] = [{"hosts": list(asker.certificate_hosts), "secretName": "certificate"}]
            return spec
        case Kind.SERVICE:
            return {"type": "LoadBalancer", "ports": [{"port": 443}], "allocateLoadBalancerNodePorts": False}
        case Kind.ROUTE:
            parent = {"namespace": NETWORK, "name": _name_gateway(asker.target)}
            return {"parentRefs": [parent], "hostnames": list(asker.hosts)}
        case Kind.TCP_ROUTE:
            parent = {"namespace": NETWORK, "name": _name_gateway(asker.target)}
            return {"parentRefs": [parent], "rules": [{"backendRefs": [{"name": "database", "port": 5432}]}]}
        case Kind.ENDPOINT:
            entry = {"dnsName": asker.hosts[0], "recordType": asker.type, "targets": [asker.target.removesuffix(".")]}
            return {"endpoints": [entry]}
        case Kind.RECORD_SET:
            name = asker.hosts[0].removesuffix(DOMAIN).removesuffix(".") or "@"
            head = {"zoneRef": {"namespace": PLATFORM, "name": DOMAIN}, "provider": provider, "name": name, "ttl": 300}
            return head | _write_content(asker)


def _write_content(asker: Asker) -> Document:
    if asker.type == "TXT":
        return {"type": "TXT", "txt": {"values": [asker.target]}}
    if asker.type == "MX":
        preference, exchange = asker.target.removesuffix(".").split()
        return {"type": "MX", "mx": {"records": [{"preference": int(preference), "exchange": exchange}]}}
    return {"type": "CNAME", "cname": {"target": asker.target}}


def apply_asker(kube: Kube, asker: Asker, provider: Document) -> None:
    """Apply an object, and write the status that its controller would."""
    stored = kube.apply(write_manifest(asker, provider))
    if asker.kind in ROUTES or (asker.has_target_in_status and asker.target):
        Implementer(kube, (asker.target,)).implement(stored)


def apply_gateway(kube: Kube, target: str) -> None:
    """Apply the shared Gateway whose routes get this target."""
    listeners = [
        {"name": protocol.lower(), "port": port, "protocol": protocol, "allowedRoutes": {"namespaces": {"from": "All"}}}
        for protocol, port in (("HTTP", 80), ("TCP", 5432))
    ]
    spec = {"gatewayClassName": "shared", "listeners": listeners}
    annotations = {"target": target} if target == MISSING_HOST else {}
    stored = kube.apply(document(GATEWAY, "Gateway", NETWORK, _name_gateway(target), spec, **annotations))
    Implementer(kube, (target,)).implement(stored)


def _name_gateway(target: str) -> str:
    return f"to-{target.replace('.', '-')}"
