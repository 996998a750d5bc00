"""The first step of a request: whether its object has all that a record needs. Events expire, so they do not tell."""

from kubectl_dns.objects.source_kinds import CERTIFICATE, GATEWAY_API, SERVICE, Request, Source, items
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult
from kubectl_dns.shared.diagnosis.sources import acme
from kubectl_dns.shared.diagnosis.sources.findings import Finding, advice, fails, fine, waits
from kubectl_dns.shared.sources.reading import SourceReader
from libdnsapi.api.meta import ObjectKey

ROUTE_NOT_ACCEPTED = "RouteNotAccepted"
_ACTIONS = {"OtherController": "Remove the annotation, or write `dns-controller`."}


def diagnose_object(request: Request, reader: SourceReader) -> Finding:
    """Return whether an object has all that its record needs."""
    source = request.source
    outcome = request.outcome
    if source.kind is CERTIFICATE:
        return acme.diagnose_certificate(request, reader)
    if outcome is None or not (outcome.fault or outcome.values):
        return fine(f"{source.key} asks for it", ExplanationResult.UNKNOWN)
    if outcome.fault is None:
        shown = ", ".join(outcome.values)
        if outcome.path:
            return fine(f"{outcome.path} of {source.key}: {shown}")
        return fine(f"{source.key} has the target {shown}")

    reason = outcome.fault.reason
    message = f"{source.key}: {outcome.describe(outcome.fault)}"
    if reason == ROUTE_NOT_ACCEPTED:
        return _explain_route(source, message, reader)
    if reason.endswith(("WithoutAddress", "Outdated")):
        return waits(reason, message + "".join(f" (class {name})" for name in source.at("spec", "ingressClassName")))
    is_internal = source.kind is SERVICE and source.at("spec", "type") in ([], ["ClusterIP"])
    if reason == "NoTarget" and is_internal:
        return fails(reason, message, "Change its type or its annotations.")
    if outcome.fault.step:
        return Finding(fails(reason, message).step, advice(reason, outcome.fault.step))
    return fails(reason, message, _ACTIONS.get(reason, ""))


def _explain_route(route: Source, message: str, reader: SourceReader) -> Finding:
    """Add what a Gateway says in a route's status. The sources only look at whether it accepts the route."""
    for condition in route.at("status", "parents", "conditions"):
        if condition.get("type") == "Accepted" and condition.get("status") != "True":
            answer = ": ".join(filter(None, (condition.get("reason"), condition.get("message"))))
            return fails(ROUTE_NOT_ACCEPTED, f"{message} ({answer})" if answer else message)
    doubt = ""
    for parent in route.at("spec", "parentRefs"):
        if items(parent, "kind") not in ([], ["Gateway"]):
            continue
        key = ObjectKey(parent.get("namespace") or route.key.namespace, parent.get("name", ""))
        found = reader.named_object(GATEWAY_API, "gateways", key)
        if found == []:
            return fails("GatewayNotFound", f"{route.key} names Gateway {key}, which does not exist")
        if found is None:
            doubt = ", and may not exist. Check its name and namespace in spec.parentRefs"
    return waits(ROUTE_NOT_ACCEPTED, f"{message}; it has not answered in the route's status{doubt}")
