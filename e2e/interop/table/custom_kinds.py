"""Makes objects of the Gateway API, Istio, Traefik and OpenShift, and DNSEndpoints."""

from collections.abc import Sequence

from e2e.interop.table.builtin_kinds import ADDRESS, Draft
from e2e.kube import Document
from e2e.suite.sources import EXTERNAL_DNS, GATEWAY, SINCE

ISTIO, TRAEFIK, OPENSHIFT = "networking.istio.io/v1", "traefik.io/v1alpha1", "route.openshift.io/v1"


def gateway(draft: Draft, listeners: Sequence[Document] = ({},), at: str = ADDRESS) -> list[Document]:
    """Return a Gateway. Listener N is called lN, has the port N, and by default the protocol HTTP."""
    spec = {"gatewayClassName": "any", "listeners": _listeners(listeners)}
    sets = {"allowedListeners": {"namespaces": {"from": "All"}}}
    addresses = [{"type": "IPAddress" if one[0].isdigit() else "Hostname", "value": one} for one in at.split()]
    return [draft.document(GATEWAY, "Gateway", spec | sets, {"addresses": addresses})]


def listener_set(draft: Draft, listeners: Sequence[Document] = ({},)) -> list[Document]:
    """Return a ListenerSet that the row's Gateway has accepted."""
    made, accepted = _listeners(listeners), {"conditions": [_condition("Accepted")]}
    entries = [{"name": one["name"], "attachedRoutes": 1, "supportedKinds": [], **accepted} for one in made]
    spec = {"parentRef": {"name": "%"}, "listeners": made}
    return [draft.document(GATEWAY, "ListenerSet", spec, {"listeners": entries, **accepted})]


def route(
    kind: str, draft: Draft, hosts: str = "$", parents: Sequence[Document] = ({},), accepted: Document | None = None
) -> list[Document]:
    """Return a route of the row's Gateway. `accepted` replaces fields of that condition."""
    refs, conditions = [{"name": "%", **one} for one in parents], [_condition("Accepted") | (accepted or {})]
    spec: Document = {"parentRefs": refs, "rules": [{"backendRefs": [{"name": "web", "port": 80}]}]}
    spec |= {} if kind in {"TCPRoute", "UDPRoute"} else {"hostnames": hosts.split()}
    status = [{"parentRef": ref, "controllerName": "example.net/any", "conditions": conditions} for ref in refs]
    return [draft.document(GATEWAY, kind, spec, {"parents": status})]


def edited_route(draft: Draft) -> list[Document]:
    """Return two generations of an HTTPRoute. The Gateway has seen only the first."""
    (old,), (new,) = (route("HTTPRoute", draft, host, accepted={"observedGeneration": 1}) for host in ("old.$", "$"))
    new["metadata"]["generation"] = 2
    return [old, new]


def dns_endpoint(
    draft: Draft, records: str = f"$ A {ADDRESS}", entry: Document | None = None, properties: Document | None = None
) -> list[Document]:
    """Return a DNSEndpoint. `records` is `NAME TYPE TARGET | TARGET; …`, and `entry` has more fields of each."""
    specific = [{"name": name, "value": str(value)} for name, value in (properties or {}).items()]
    shared = {"providerSpecific": specific, **(entry or {})}
    entries = [
        {"dnsName": name, "recordType": type_, "targets": targets.split(" | "), **shared}
        for name, type_, targets in (one.split(maxsplit=2) for one in records.split(";"))
    ]
    return [draft.document(EXTERNAL_DNS, "DNSEndpoint", {"endpoints": entries})]


def istio_gateway(draft: Draft, hosts: str = "$") -> list[Document]:
    """Return a Gateway that selects the pods of the row's Service."""
    server = {"port": {"number": 80, "name": "http", "protocol": "HTTP"}, "hosts": hosts.split()}
    return [draft.document(ISTIO, "Gateway", {"selector": {"app": "%"}, "servers": [server]})]


def virtual_service(draft: Draft, hosts: str = "$", gateways: str = "%") -> list[Document]:
    """Return a VirtualService."""
    return [draft.document(ISTIO, "VirtualService", {"hosts": hosts.split(), "gateways": gateways.split()})]


def ingress_route(kind: str, draft: Draft, match: str = "") -> list[Document]:
    """Return an object of Traefik, with the annotation target."""
    return [draft.document(TRAEFIK, kind, {"routes": [{"match": match} if match else {}]}, target=ADDRESS)]


def openshift_route(draft: Draft, routers: str = "one", refusing: str = "") -> list[Document]:
    """Return a Route that all routers admit, except `refusing`."""
    reports = [
        {"host": "$", "routerName": name, "routerCanonicalHostname": f"{name}.example.net"}
        | {"conditions": [_condition("Admitted") | {"status": str(name != refusing)}]}
        for name in routers.split()
    ]
    return [draft.document(OPENSHIFT, "Route", {"host": "$"}, {"ingress": reports})]


def _listeners(given: Sequence[Document]) -> list[Document]:
    return [{"name": f"l{number}", "port": number, "protocol": "HTTP", **one} for number, one in enumerate(given, 1)]


def _condition(type_: str) -> Document:
    return {"type": type_, "status": "True", "reason": type_, "message": "", "lastTransitionTime": SINCE}
