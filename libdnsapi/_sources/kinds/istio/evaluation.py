"""Evaluates Istio's Gateways and VirtualServices like ExternalDNS's istio-gateway and istio-virtualservice.

The address of a Gateway is that of the Services that its selector picks; target, target-from and the legacy `ingress`
annotation win over it. Pure.
"""

from collections.abc import Iterable
from dataclasses import dataclass, field

from pydantic import Field

from libdnsapi._sources.kinds.same_targets import at_targets
from libdnsapi._sources.kinds.service.model import KubernetesService
from libdnsapi._sources.objects.claimant import CLUSTER_DOMAIN, Claimant, Rules
from libdnsapi._sources.objects.endpoints import (
    MissingValue,
    SourceEndpoint,
    SourceEvaluation,
    SourceHold,
    WithheldCause,
)
from libdnsapi._sources.objects.targets import Targets, sort_targets
from libdnsapi.api.meta import KubernetesObject, ObjectKey, WireModel
from libdnsapi.dns._hostnames import canonical

ISTIO_GROUP = "networking.istio.io"
MESH = "mesh"


class IstioServer(WireModel):
    """A server of an Istio Gateway. Its hosts may have the form `namespace/host`."""

    hosts: tuple[str, ...] = ()


class IstioGatewaySpec(WireModel):
    """Which pods serve which hosts."""

    selector: dict[str, str] = Field(default_factory=dict)
    servers: tuple[IstioServer, ...] = ()


class IstioGateway(KubernetesObject):
    """A Gateway of Istio's own API."""

    spec: IstioGatewaySpec = Field(default_factory=IstioGatewaySpec)


class VirtualServiceSpec(WireModel):
    """Which hosts are routed at which Gateways."""

    hosts: tuple[str, ...] = ()
    gateways: tuple[str, ...] = ()
    export_to: tuple[str, ...] = ()


class VirtualService(KubernetesObject):
    """A VirtualService."""

    spec: VirtualServiceSpec = Field(default_factory=VirtualServiceSpec)

    @property
    def gateway_keys(self) -> tuple[ObjectKey, ...]:
        """The Gateways that the VirtualService names, except `mesh`. The default namespace is the VirtualService's."""
        refs = (ref.rpartition("/") for ref in self.spec.gateways if ref != MESH)
        return tuple(ObjectKey(namespace or self.metadata.namespace, name) for namespace, _, name in refs)


@dataclass(frozen=True, slots=True)
class IstioGatewayView:
    """An Istio Gateway, with the targets from its annotations and the Services that it selects."""

    gateway: IstioGateway
    declared: Targets | SourceHold | None = None
    services: tuple[KubernetesService, ...] = ()
    cluster_domain: str = CLUSTER_DOMAIN

    def targets(self) -> Targets | SourceHold:
        """Return the Gateway's targets."""
        if self.declared is not None:
            return self.declared
        found = Targets()
        for service in self.services:
            external, _ = sort_targets(service.spec.external_ips)
            found |= external or service.status.load_balancer.targets(self.cluster_domain)
        if found:
            return found
        note = f"Istio Gateway {self.gateway.key} has no address"
        return SourceHold("GatewayWithoutAddress", note, expires=True, quiet=True, lack=MissingValue.ADDRESS)


@dataclass(frozen=True, slots=True)
class VirtualServiceView:
    """A VirtualService, the Gateways that it names, and those of them that do not exist."""

    claimant: Claimant
    virtual_service: VirtualService
    gateways: tuple[IstioGatewayView, ...] = field(default=())
    missing: tuple[ObjectKey, ...] = ()


def evaluate_istio_gateway(claimant: Claimant, view: IstioGatewayView, rules: Rules) -> SourceEvaluation:
    """Return the endpoints of a Gateway: its servers' hosts."""
    if (dismissed := claimant.dismissed) is not None:
        return dismissed
    hosts = (host for server in view.gateway.spec.servers for _, host in map(_split, server.hosts))
    names, findings = claimant.names((host for host in hosts if host not in ("", "*")), rules)
    return at_targets(claimant, names, view.targets(), rules, findings)


def evaluate_virtual_service(view: VirtualServiceView, rules: Rules) -> SourceEvaluation:
    """Return the endpoints of a VirtualService: its names that the hosts of its Gateways cover."""
    claimant = view.claimant
    if (dismissed := claimant.dismissed) is not None:
        return dismissed
    names, findings = claimant.names((host for host in view.virtual_service.spec.hosts if "." in host), rules)
    findings += claimant.options()[1]
    lost = _lost(view) if names else None
    if lost is not None and not view.gateways:
        return claimant.evaluation(hold=lost, findings=findings, withheld=claimant.withheld(names, lost.as_cause()))
    wanted: dict[str, Targets] = {}
    lacking: list[SourceHold] = []
    for name in names:
        wanted[name], name_holds = _targets(view, name)
        lacking += name_holds
    hold = lost or next(iter(lacking), None)

    withheld: list[SourceEndpoint] = []
    for name in names:
        if not wanted[name]:
            withheld += claimant.withheld((name,), _cause(view, name), lack=_lack(view, name))
    withheld += claimant.left_out(wanted, rules)
    return claimant.evaluation(claimant.publish(wanted, rules), hold, findings, tuple(withheld))


def selects(gateway: IstioGateway, service: KubernetesService) -> bool:
    """Return True if a Service selects the pods of a Gateway."""
    wanted = gateway.spec.selector
    return bool(wanted) and all(service.spec.selector.get(key) == value for key, value in wanted.items())


def binds(virtual_service: VirtualService, gateway: IstioGateway, host: str) -> bool:
    """Whether a Gateway serves a host of a VirtualService: exported to it, and named by one of its servers."""
    home, theirs = virtual_service.metadata.namespace, gateway.metadata.namespace
    exported = virtual_service.spec.export_to
    if exported and not {"*", theirs, "." if home == theirs else theirs} & set(exported):
        return False
    served = (_split(text) for server in gateway.spec.servers for text in server.hosts)
    return any(_admits(namespace, home, theirs) and _covers(pattern, host) for namespace, pattern in served)


def _targets(view: VirtualServiceView, name: str) -> tuple[Targets, list[SourceHold]]:
    """Return the targets of a name, and the holds of Gateways without known targets."""
    found = Targets()
    lacking: list[SourceHold] = []
    for targets in map(view.claimant.settled, _given(view, name)):
        if isinstance(targets, SourceHold):
            lacking.append(targets)
        else:
            found |= targets
    return found, lacking


def _given(view: VirtualServiceView, name: str) -> list[Targets | SourceHold]:
    declared = view.claimant.declared
    return [gateway.targets() for gateway in _serving(view, name)] if declared is None else [declared]


def _lack(view: VirtualServiceView, name: str) -> MissingValue | None:
    for targets in _given(view, name):
        if isinstance(targets, SourceHold) and targets.lack:
            return targets.lack
    return None


def _cause(view: VirtualServiceView, name: str) -> WithheldCause:
    """Say why a name has no target."""
    if view.missing:
        return WithheldCause("GatewayNotFound", f"Istio Gateway {view.missing[0]} does not exist", over=True)
    holds = (given for gateway in _serving(view, name) if isinstance(given := gateway.targets(), SourceHold))
    if (hold := next(holds, None)) is not None:
        return hold.as_cause()
    return WithheldCause("NameNotServed", "no Istio Gateway that the VirtualService names serves it")


def _lost(view: VirtualServiceView) -> SourceHold | None:
    """Return a reason to keep records for the grace time if an Istio Gateway that may have provided targets is gone."""
    if view.claimant.declared is not None:
        return None
    notes = (f"Istio Gateway {key} does not exist" for key in view.missing)
    holds = (SourceHold("GatewayNotFound", note, expires=True) for note in notes)
    return next((hold for hold in holds if not view.claimant.is_over(hold)), None)


def _serving(view: VirtualServiceView, name: str) -> Iterable[IstioGatewayView]:
    """Return the Gateways whose hosts cover a name."""
    return (gateway for gateway in view.gateways if binds(view.virtual_service, gateway.gateway, name))


def _split(text: str) -> tuple[str, str]:
    namespace, _, host = text.rpartition("/")
    return namespace, canonical(host)


def _admits(namespace: str, home: str, theirs: str) -> bool:
    return namespace in ("", "*", home) or (namespace == "." and home == theirs)


def _covers(pattern: str, host: str) -> bool:
    return pattern in ("*", host) or (pattern.startswith("*.") and host.endswith(pattern[1:]))
