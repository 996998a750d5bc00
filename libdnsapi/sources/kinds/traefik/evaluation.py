"""Traefik's IngressRoute, IngressRouteTCP and IngressRouteUDP (source traefik-proxy). Pure.

They have no status, so only annotations give targets. As in ExternalDNS, the FQDN template gives them no names.
"""

from dataclasses import replace

from pydantic import Field

from libdnsapi.api.advice.differences import Difference
from libdnsapi.api.meta import JsonObject, KubernetesObject, WireModel
from libdnsapi.dns.hostnames import canonical
from libdnsapi.sources.kinds.same_targets import at_targets
from libdnsapi.sources.kinds.traefik.rules import RuleError, RuleHost, rule_hosts
from libdnsapi.sources.objects.annotations import SourceFinding
from libdnsapi.sources.objects.claimant import Claimant, Rules
from libdnsapi.sources.objects.endpoints import INVALID_HOSTNAME, SourceEvaluation, WithheldCause, legal_hostnames
from libdnsapi.sources.objects.targets import Targets

NEGATED = WithheldCause(
    "HostNegated", "the rule excludes it with !. To publish it, add it to the annotation hostname", over=True
)
"""The note for a negated host. ExternalDNS publishes it, but here it would override the object that serves it."""
_NEEDS_TARGET = "Set the annotation target or target-from"
_KEPT = "published records stay until it is corrected"


class TraefikRoute(WireModel):
    """A route within a Traefik IngressRoute. UDP routes have no `match` rule."""

    match: str = ""


class IngressRouteSpec(WireModel):
    """Which requests are served."""

    routes: tuple[TraefikRoute, ...] = ()


class IngressRoute(KubernetesObject):
    """An IngressRoute, IngressRouteTCP or IngressRouteUDP."""

    spec: IngressRouteSpec = Field(default_factory=IngressRouteSpec)


def evaluate_ingress_route(claimant: Claimant, route: IngressRoute, rules: Rules) -> SourceEvaluation:
    """Return the endpoints of an IngressRoute, or the reason to leave its published records unchanged."""
    if (dismissed := claimant.dismissed) is not None:
        return dismissed
    hosts, findings = _hosts(route.spec)
    own = (host.name for host in hosts if host.usual and not host.negated)
    names, illegal = claimant.names(own, replace(rules, fqdn_template=None))
    findings += illegal + _unusual(hosts, names)
    if claimant.declared is None:
        # An IngressRoute that does not ask for DNS gets no Events about its rules.
        asked = claimant.annotations.ask_for_dns
        lacking = claimant.without_target(dict.fromkeys(names, Targets()), rules, _NEEDS_TARGET)
        return claimant.evaluation(findings=(*(findings if asked else ()), *claimant.options()[1], *lacking))
    found = at_targets(claimant, names, claimant.declared, rules, findings)
    excluded, _ = legal_hostnames(host.name for host in hosts if host.negated)
    found = found.omitting({*excluded} - {*names}, Difference.NEGATED_HOST)
    return replace(found, withheld=found.withheld + claimant.withheld(sorted({*excluded} - {*names}), NEGATED))


def _hosts(spec: IngressRouteSpec) -> tuple[list[RuleHost], tuple[SourceFinding, ...]]:
    """Return the hosts of all rules, and a finding for each rule that cannot be read."""
    hosts: list[RuleHost] = []
    findings = []
    for index, route in enumerate(spec.routes):
        try:
            hosts += list(rule_hosts(route.match))
        except RuleError as error:
            findings.append(SourceFinding(INVALID_HOSTNAME, f"spec.routes[{index}].match {error}; {_KEPT}"))
    return hosts, tuple(findings)


def _unusual(hosts: list[RuleHost], names: tuple[str, ...]) -> tuple[SourceFinding, ...]:
    """Report the hosts that Traefik serves but that are not published because of their spelling."""
    known = set(names)
    missed = (host.name for host in hosts if not host.negated and not host.usual and canonical(host.name) not in known)
    advice = "write it in backticks, in Host(...) or HostSNI(...)"
    return tuple(
        SourceFinding(INVALID_HOSTNAME, f'host name "{name[:80]}" is not read: {advice}; {_KEPT}')
        for name in dict.fromkeys(missed)
    )


def trim_ingress_route(document: JsonObject) -> None:
    """Drop services, middlewares and certificates: only rules matter."""
    spec = document.get("spec")
    routes = spec.get("routes") if isinstance(spec, dict) else None
    if isinstance(routes, list):
        document["spec"] = {
            "routes": [{"match": route.get("match", "")} if isinstance(route, dict) else route for route in routes]
        }
