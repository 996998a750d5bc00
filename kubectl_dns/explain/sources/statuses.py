"""What a source object says about itself. The sources emit no Event for a missing address, and Events expire."""

from collections.abc import Iterator

from kubectl_dns.explain.explanation import ExplanationResult
from kubectl_dns.explain.sources import certificates
from kubectl_dns.explain.sources.findings import Finding, advice, fails, fine, waits
from kubectl_dns.explain.sources.reading import SourceReader
from kubectl_dns.objects import source_kinds
from kubectl_dns.objects.claims import Document
from kubectl_dns.objects.source_kinds import Request, Source, items
from kubectl_dns.terminal.errors import NOT_FOUND
from libdnsapi.api.externaldns.names import ANNOTATION_PREFIXES

_OURS = "dns-controller"
_UNKNOWN = ExplanationResult.UNKNOWN
_TARGET = f"{ANNOTATION_PREFIXES[0]}target"


def judged(request: Request, reader: SourceReader) -> Finding:
    """Return whether an object has all that its record needs."""
    source = request.source
    if source.kind is source_kinds.CERTIFICATE:
        return certificates.judged(request, reader)
    if (other := source.annotation("controller")) not in ("", _OURS):
        message = f"the annotation controller leaves {source.key} to {other}"
        return fails("OtherController", message, f"Remove the annotation, or write `{_OURS}`.")
    if source.kind is source_kinds.DNS_ENDPOINT:
        from kubectl_dns.explain.sources import entries  # noqa: PLC0415 — slow imports that other kinds do not need

        return entries.judged(request)
    if source.kind.group == source_kinds.GATEWAY_API:
        return _route(source, reader)
    if source.target:
        return fine(f"{source.key} has the target {source.target}")
    return _own_address(request)


def _own_address(request: Request) -> Finding:
    source = request.source
    if source.kind is source_kinds.INGRESS:
        named = source.at("spec", "ingressClassName")
        cause = f"{source.key} has no address in its status" + (f" (class {named[0]})" if named else "")
        return _balanced(source) or waits("IngressWithoutAddress", cause)
    if source.kind is source_kinds.SERVICE:
        return _service(request)
    if source.kind is source_kinds.OPENSHIFT_ROUTE:
        return _admitted(source)
    if source.kind.group == source_kinds.TRAEFIK:
        return fails("NoTarget", f"{source.key} has no address of its own", f"Set the annotation {_TARGET}.")
    return fine(f"{source.key} gets the address of its Istio Gateway", _UNKNOWN)


def _balanced(source: Source) -> Finding | None:
    found = [one for field in ("ip", "hostname") for one in source.at("status", "loadBalancer", "ingress", field)]
    return fine(f"{source.key} has the address {', '.join(found)}") if found else None


def _service(request: Request) -> Finding:
    source = request.source
    spec = source.document["spec"]
    type_, is_internal = spec.get("type", "ClusterIP"), request.name in source.annotated("internal-hostname")
    if type_ == "LoadBalancer" and not spec.get("externalIPs") and not is_internal:
        cause = f"the load balancer of {source.key} has no address"
        return _balanced(source) or waits("LoadBalancerWithoutAddress", cause)
    if type_ == "ClusterIP" and spec.get("clusterIP") != "None" and not is_internal:
        action = f"Change its type to LoadBalancer, or set the annotation {_TARGET}."
        return fails("NoTarget", f"{source.key} has the type ClusterIP, so it has no outside address", action)
    if spec.get("clusterIP") == "None":
        return fine(f"{source.key} is headless: it needs a pod that is ready", _UNKNOWN)
    return fine(f"{source.key} has the type {type_}")


def _admitted(source: Source) -> Finding:
    said = [one for one in source.at("status", "ingress", "conditions") if one.get("type") == "Admitted"]
    if any(one.get("status") == "True" for one in said):
        return fine(f"a router admits {source.key}")
    message = f"no router admits {source.key}"
    return fails("RouteNotAdmitted", f"{message}{_why(said[0])}") if said else waits("RouteNotAdmitted", message)


def _route(source: Source, reader: SourceReader) -> Finding:
    """Return the best of the findings for a route's parents: one that serves the route is enough."""
    found = [_parent(source, ref, reader) for ref in source.at("spec", "parentRefs")]
    best = min(found, key=lambda one: one.step.stops, default=None)
    return best or fails("NoGateway", f"{source.key} names no Gateway")


def _parent(source: Source, ref: Document, reader: SourceReader) -> Finding:
    kind, namespace, name, *_ = _identity(source, ref)
    parent, said = f"{kind} {namespace}/{name}", [*_verdicts(source, ref)]
    gateway = reader.find(source_kinds.GATEWAY_API, "gateways", (namespace, name)) if kind == "Gateway" else 0
    if gateway == NOT_FOUND:
        return fails("GatewayNotFound", f"{source.key} names {parent}, which does not exist")
    if not said:
        doubt = "; it may not exist" if isinstance(gateway, int) else ""
        message = f"{parent} has not answered in the status of {source.key}{doubt}"
        return Finding(
            waits("RouteNotAccepted", message).step, advice("GatewayNotFound" if doubt else "RouteStatusOutdated")
        )
    if all(one.get("status") != "True" for one in said):
        return fails("RouteNotAccepted", f"{parent} does not accept {source.key}{_why(said[0])}")
    if isinstance(gateway, int):
        return fine(f"{parent} accepts {source.key}; you may not read whether it has an address", _UNKNOWN)
    if not (source.target or Source(source.kind, gateway).target) and not items(gateway, "status", "addresses"):
        return waits("GatewayWithoutAddress", f"{parent} accepts {source.key}, but has no address")
    return fine(f"{parent} accepts {source.key}")


def _verdicts(source: Source, ref: Document) -> Iterator[Document]:
    for parent in source.at("status", "parents"):
        if _identity(source, parent.get("parentRef") or {}) == _identity(source, ref):
            yield from (one for one in items(parent, "conditions") if one.get("type") == "Accepted")


def _identity(source: Source, ref: Document) -> tuple[str, str, str, object, object]:
    namespace = ref.get("namespace") or source.key.namespace
    return ref.get("kind", "Gateway"), namespace, ref.get("name", ""), ref.get("sectionName"), ref.get("port")


def _why(condition: Document) -> str:
    said = ": ".join(filter(None, (condition.get("reason"), condition.get("message"))))
    return f" ({said})" if said else ""
