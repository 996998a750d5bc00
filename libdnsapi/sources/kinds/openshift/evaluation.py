"""Evaluates OpenShift's Routes (source openshift-route). An admitted host points to its router's name. Pure."""

from dataclasses import replace

from pydantic import Field

from libdnsapi.api.meta import JsonObject, KubernetesObject, WireModel
from libdnsapi.sources.kinds.same_targets import at_targets
from libdnsapi.sources.objects.claimant import Claimant, Rules
from libdnsapi.sources.objects.endpoints import (
    LEFT_OUT_BY_FILTER,
    MissingValue,
    SourceEvaluation,
    SourceHold,
    WithheldCause,
    legal_hostnames,
)
from libdnsapi.sources.objects.targets import Targets, outside, sort_targets

NOT_ADMITTED = "RouteNotAdmitted"


class RouterCondition(WireModel):
    """One condition that a router reports."""

    type: str = ""
    status: str = ""


class RouteIngress(WireModel):
    """What one router reports about a Route."""

    host: str = ""
    router_name: str = ""
    router_canonical_hostname: str = ""
    conditions: tuple[RouterCondition, ...] = ()

    @property
    def admitted(self) -> bool:
        """Whether the router serves the host."""
        return next((condition.status for condition in self.conditions if condition.type == "Admitted"), "") == "True"


class OpenShiftRouteSpec(WireModel):
    """The spec of an OpenShift Route. `host` is empty if routers derive it from `subdomain`."""

    host: str = ""


class OpenShiftRouteStatus(WireModel):
    """The reports of all routers."""

    ingress: tuple[RouteIngress, ...] | None = None


class OpenShiftRoute(KubernetesObject):
    """A Route."""

    spec: OpenShiftRouteSpec = Field(default_factory=OpenShiftRouteSpec)
    status: OpenShiftRouteStatus = Field(default_factory=OpenShiftRouteStatus)

    def admitting(self, router_name: str = "") -> list[RouteIngress]:
        """Return the routers of this name that admit the Route; without a name, all that do."""
        return [
            ingress
            for ingress in self.status.ingress or ()
            if ingress.admitted and router_name in ("", ingress.router_name)
        ]


def evaluate_openshift_route(claimant: Claimant, route: OpenShiftRoute, rules: Rules) -> SourceEvaluation:
    """Return the endpoints of an OpenShift Route, or the reason to leave its published records unchanged."""
    if (dismissed := claimant.dismissed) is not None:
        return dismissed
    routers = route.admitting(rules.openshift_router)
    router = next((router for router in routers if router.router_canonical_hostname), None)
    if router is None:
        return _without_router(claimant, route, rules)
    given = _address(router, rules) if claimant.declared is None else claimant.declared
    return _evaluation(claimant, (router.host,) if router.host else (), given, rules)


def _without_router(claimant: Claimant, route: OpenShiftRoute, rules: Rules) -> SourceEvaluation:
    """Evaluate a Route that has no usable router.

    Its host keeps its records for the grace time. The annotation `hostname` needs no router if a target is annotated.
    """
    cause = _cause(route, rules.openshift_router)
    # A router that refuses a Route says so. Without any report, the status was cleared or is not written yet.
    lack = MissingValue.ADDRESS if route.admitting(rules.openshift_router) or not route.status.ingress else None
    hold = SourceHold(cause.reason, cause.note, expires=True, quiet=True, lack=lack)
    hosts, _ = legal_hostnames(filter(None, (route.spec.host,)))
    if claimant.declared is None:
        names, findings = claimant.names(hosts, rules)
        without = claimant.withheld(names, replace(cause, over=True), lack=lack)
        held = None if claimant.is_over(hold) else hold
        return claimant.evaluation(hold=held, findings=findings + claimant.options()[1], withheld=without)
    found = _evaluation(claimant, (), claimant.declared, rules)
    lost = replace(hold, lost_names=True, lack=None)
    if not hosts and found.hold is None and not claimant.is_over(lost):
        return replace(found, hold=lost)  # only the status had the host, so any published name may be it
    asked = {endpoint.name for endpoint in (*found.endpoints, *found.withheld)}
    return replace(found, withheld=found.withheld + claimant.withheld(set(hosts) - asked, cause, lack=lack))


def _evaluation(
    claimant: Claimant, hosts: tuple[str, ...], given: Targets | SourceHold, rules: Rules
) -> SourceEvaluation:
    names, findings = claimant.names(hosts, rules)
    return at_targets(claimant, names, given, rules, findings)


def _address(router: RouteIngress, rules: Rules) -> Targets | SourceHold:
    targets = outside(sort_targets((router.router_canonical_hostname,))[0], rules.cluster_domain)
    note = f"the routerCanonicalHostname of router {router.router_name[:80]} is not a public host name"
    return targets or SourceHold("RouterWithoutAddress", note, expires=True, quiet=True, lack=MissingValue.ADDRESS)


def _cause(route: OpenShiftRoute, router_name: str) -> WithheldCause:
    """Return why no router gives the Route a target. Routes of other routers are skipped on purpose."""
    if nameless := route.admitting(router_name):
        note = f"router {nameless[0].router_name[:80]} reports no routerCanonicalHostname"
        return WithheldCause("RouterWithoutAddress", note)
    if route.admitting():
        note = f"router {router_name} (chart value sources.settings.openshiftRouterName) does not admit the Route"
        return WithheldCause(LEFT_OUT_BY_FILTER, note, quiet=True)
    return WithheldCause(NOT_ADMITTED, "no router admits the Route")


def trim_openshift_route(document: JsonObject) -> None:
    """Drop the certificates, and the private key, which must reach neither the cache nor a template."""
    spec = document.get("spec")
    tls = spec.get("tls") if isinstance(spec, dict) else None
    if isinstance(tls, dict):
        for name in ("key", "certificate", "caCertificate", "destinationCACertificate"):
            tls.pop(name, None)
