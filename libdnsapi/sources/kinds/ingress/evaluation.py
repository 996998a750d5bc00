"""Ingresses: the hosts of their rules and certificates, and their load balancer's addresses. Pure."""

from dataclasses import replace

from pydantic import Field

from libdnsapi.api.advice.differences import Difference
from libdnsapi.api.meta import JsonObject, KubernetesObject, WireModel
from libdnsapi.sources.kinds.same_targets import at_targets
from libdnsapi.sources.kinds.service.model import LoadBalancerStatus
from libdnsapi.sources.objects.annotations import SourceFinding
from libdnsapi.sources.objects.claimant import Claimant, Rules
from libdnsapi.sources.objects.endpoints import (
    MissingValue,
    ServedBy,
    SourceEndpoint,
    SourceEvaluation,
    SourceHold,
    note_local_name,
)
from libdnsapi.sources.objects.targets import Targets

CLASS_ANNOTATION = "kubernetes.io/ingress.class"


class IngressRule(WireModel):
    """A rule of an Ingress. Only its host is read."""

    host: str = ""


class IngressTLS(WireModel):
    """A TLS entry of an Ingress. Only its hosts are read."""

    hosts: tuple[str, ...] = ()


class IngressSpec(WireModel):
    """Which hosts are served."""

    ingress_class_name: str = ""
    rules: tuple[IngressRule, ...] = ()
    tls: tuple[IngressTLS, ...] = ()


class IngressStatus(WireModel):
    """The addresses of the Ingress."""

    load_balancer: LoadBalancerStatus = Field(default_factory=LoadBalancerStatus)


class Ingress(KubernetesObject):
    """An Ingress."""

    spec: IngressSpec = Field(default_factory=IngressSpec)
    status: IngressStatus = Field(default_factory=IngressStatus)

    @property
    def class_name(self) -> str:
        """The class from the spec, or else from the older annotation."""
        return self.spec.ingress_class_name or self.metadata.annotations.get(CLASS_ANNOTATION, "")


def evaluate_ingress(claimant: Claimant, ingress: Ingress, rules: Rules) -> SourceEvaluation:
    """Return the endpoints of an Ingress, or the reason to leave its published records unchanged."""
    if (dismissed := claimant.dismissed) is not None:
        return dismissed
    if ingress.status.load_balancer.is_internal(rules.cluster_domain):
        claimant = claimant.differing(Difference.UNUSABLE_TARGETS)
    names, findings = _names(claimant, ingress.spec, rules)
    given = _native(ingress, rules) if claimant.declared is None else claimant.declared
    found = at_targets(claimant, names, given, rules, findings, ServedBy(ingress_class=ingress.class_name))
    endpoints = _with_tls_only(found.endpoints, claimant, ingress, rules)
    withheld = _with_tls_only(found.withheld, claimant, ingress, rules)
    return replace(found, endpoints=endpoints, withheld=withheld)


def _with_tls_only(
    endpoints: tuple[SourceEndpoint, ...], claimant: Claimant, ingress: Ingress, rules: Rules
) -> tuple[SourceEndpoint, ...]:
    """Mark the names that only `spec.tls` gives, because a pipeline can ignore them."""
    if not ingress.spec.tls or not endpoints:
        return endpoints
    others = set(_names(claimant, IngressSpec(rules=ingress.spec.rules), rules)[0])
    through = ServedBy(ingress_class=ingress.class_name, tls_only=True)
    return tuple(
        endpoint if endpoint.name in others or endpoint.through is None else replace(endpoint, through=through)
        for endpoint in endpoints
    )


def _names(claimant: Claimant, spec: IngressSpec, rules: Rules) -> tuple[tuple[str, ...], tuple[SourceFinding, ...]]:
    """Return the names from rules, certificates and annotation, or those that `ingress-hostname-source` selects."""
    hosts = [rule.host for rule in spec.rules if rule.host]
    hosts += [host for certificate in spec.tls for host in certificate.hosts if host]
    return claimant.picked_names("ingress-hostname-source", hosts, rules)


def trim_ingress(document: JsonObject) -> None:
    """Drop the paths and backends of the rules: only hosts matter."""
    spec = document.get("spec")
    rules = spec.get("rules") if isinstance(spec, dict) else None
    if isinstance(spec, dict) and isinstance(rules, list):
        spec["rules"] = [{"host": rule["host"]} for rule in rules if isinstance(rule, dict) and "host" in rule]


def _native(ingress: Ingress, rules: Rules) -> Targets | SourceHold:
    targets = ingress.status.load_balancer.targets(rules.cluster_domain)
    if targets:
        return targets
    hold = SourceHold(
        "IngressWithoutAddress",
        f"Ingress {ingress.metadata.name} has no address",
        expires=True,
        quiet=True,
        lack=MissingValue.ADDRESS,
    )
    return note_local_name(hold, ingress.status.load_balancer.list_reported())
