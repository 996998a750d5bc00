"""Evaluates Istio's Gateways and VirtualServices like ExternalDNS's istio-gateway and istio-virtualservice.

The address of a Gateway is that of the Services that its selector picks; target, target-from and the legacy `ingress`
annotation win over it. Pure.
"""

from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from functools import cached_property

from pydantic import Field

from libdnsapi.api.meta import KubernetesObject, ObjectKey, WireModel
from libdnsapi.dns.hostnames import WILDCARD, canonical, domains_around
from libdnsapi.sources.kinds.same_targets import at_targets
from libdnsapi.sources.kinds.service.model import KubernetesService
from libdnsapi.sources.objects.claimant import CLUSTER_DOMAIN, Claimant, Rules
from libdnsapi.sources.objects.endpoints import (
    MissingValue,
    SourceEndpoint,
    SourceEvaluation,
    SourceHold,
    WithheldCause,
    note_local_name,
)
from libdnsapi.sources.objects.targets import Targets, is_loopback, sort_targets, unite_targets

ISTIO_GROUP = "networking.istio.io"
MESH = "mesh"
MOST_MISSING = 32
"""How many missing Gateways of a VirtualService have a grace time of their own. The others share one."""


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


@dataclass(frozen=True)
class IstioGatewayView:
    """An Istio Gateway, with the targets from its annotations and the Services that it selects."""

    gateway: IstioGateway
    declared: Targets | SourceHold | None = None
    services: tuple[KubernetesService, ...] = ()
    cluster_domain: str = CLUSTER_DOMAIN

    @cached_property
    def targets(self) -> Targets | SourceHold:
        """The Gateway's targets."""
        if self.declared is not None:
            return self.declared
        parts = []
        for service in self.services:
            external, _ = sort_targets(service.spec.external_ips)
            parts.append(external or service.status.load_balancer.targets(self.cluster_domain))
        if found := unite_targets(parts):
            return found
        note = f"Istio Gateway {self.gateway.key} has no address"
        hold = SourceHold("GatewayWithoutAddress", note, expires=True, quiet=True, lack=MissingValue.ADDRESS)
        reported = unite_targets(service.status.load_balancer.list_reported() for service in self.services)
        return note_local_name(hold, reported)

    @cached_property
    def names_loopback(self) -> bool:
        """True if the Gateway's annotation asks for a loopback address, which a status could not publish."""
        return isinstance(self.declared, Targets) and any(map(is_loopback, self.declared.ipv4 + self.declared.ipv6))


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
    return at_targets(claimant, names, view.targets, rules, findings)


def evaluate_virtual_service(view: VirtualServiceView, rules: Rules) -> SourceEvaluation:
    """Return the endpoints of a VirtualService: its names that the hosts of its Gateways cover."""
    claimant = view.claimant
    if (dismissed := claimant.dismissed) is not None:
        return dismissed
    names, findings = claimant.names((host for host in view.virtual_service.spec.hosts if "." in host), rules)
    findings += claimant.options()[1]
    lost = _list_lost(view) if names else ()
    if lost and not view.gateways:
        without = claimant.withheld(names, lost[0].as_cause())
        return replace(claimant.evaluation(hold=lost[0], findings=findings, withheld=without), next_holds=lost[1:])

    wanted: dict[str, Targets] = {}
    written: dict[str, Targets] = {}
    holds = dict.fromkeys(lost)
    withheld: list[SourceEndpoint] = []
    index = _ServedHosts(view)
    # Thousands of names can have the same Gateways. They share one result.
    results: dict[tuple[frozenset[int], ...], _Reached] = {}
    for name in names:
        serving = index.find_gateways(name)
        if serving not in results:
            results[serving] = _reach(view, serving)
            holds |= dict.fromkeys(results[serving].holds)
        reached = results[serving]
        if reached.is_written:
            written[name] = reached.targets
        else:
            wanted[name] = reached.targets
        if not reached.targets:
            withheld += claimant.withheld((name,), reached.cause, lack=reached.lack)

    withheld += claimant.left_out(wanted | written, rules)
    endpoints = claimant.publish(wanted, rules) + claimant.publish(written, rules, written=True)
    found = claimant.evaluation(endpoints, next(iter(holds), None), findings, tuple(withheld))
    return replace(found, next_holds=tuple(holds)[1:])


def selects(gateway: IstioGateway, service: KubernetesService) -> bool:
    """Return True if a Service selects the pods of a Gateway."""
    wanted = gateway.spec.selector
    return bool(wanted) and all(service.spec.selector.get(key) == value for key, value in wanted.items())


class _ServedHosts:
    """The hosts and wildcards that Gateways serve for one VirtualService."""

    def __init__(self, view: VirtualServiceView) -> None:
        home = view.virtual_service.metadata.namespace
        exported = set(view.virtual_service.spec.export_to)
        positions: dict[str, list[int]] = {}
        for position, gateway_view in enumerate(view.gateways):
            for pattern in _list_patterns(gateway_view.gateway, home, exported):
                positions.setdefault(pattern, []).append(position)
        # Most hosts are at the same few Gateways, and equal sets would take more memory than the hosts.
        shared = {group: frozenset(group) for group in set(map(tuple, positions.values()))}
        self._by_pattern = {pattern: shared[tuple(group)] for pattern, group in positions.items()}

    def find_gateways(self, name: str) -> tuple[frozenset[int], ...]:
        """Return the positions of the Gateways that serve a name, for each pattern that covers it."""
        patterns = ["*", name, *(WILDCARD + domain for domain in domains_around(name)[1:])]
        return tuple(self._by_pattern[pattern] for pattern in patterns if pattern in self._by_pattern)


def _list_patterns(gateway: IstioGateway, home: str, exported: set[str]) -> list[str]:
    """Return the hosts of a Gateway's servers that a VirtualService of namespace `home` may use."""
    theirs = gateway.metadata.namespace
    if exported and exported.isdisjoint(("*", theirs, "." if home == theirs else theirs)):
        return []
    patterns = []
    for server in gateway.spec.servers:
        for namespace, pattern in map(_split, server.hosts):
            if _admits(namespace, home, theirs):
                patterns.append(pattern)
    return patterns


@dataclass(frozen=True, slots=True)
class _Reached:
    """The targets of a name, and the holds of Gateways without known targets. The rest says why there is no target."""

    targets: Targets
    holds: list[SourceHold]
    cause: WithheldCause
    lack: MissingValue | None
    is_written: bool
    """True if the targets count as annotated ones, because a Gateway names a loopback address."""


def _reach(view: VirtualServiceView, serving: Iterable[frozenset[int]]) -> _Reached:
    """Return what the Gateways at these positions give a name."""
    gateways = [view.gateways[position] for position in sorted(set[int]().union(*serving))]
    of_gateways = [gateway.targets for gateway in gateways]
    given = of_gateways if view.claimant.declared is None else [view.claimant.declared]
    holds = [found for found in given if isinstance(found, SourceHold)]
    known = [found for found in given if isinstance(found, Targets)]
    return _Reached(
        targets=known[0] if len(known) == 1 else unite_targets(known),
        holds=[hold for hold in holds if not view.claimant.is_over(hold)],
        cause=_cause(view, of_gateways),
        lack=next((hold.lack for hold in holds if hold.lack), None),
        is_written=any(gateway.names_loopback for gateway in gateways),
    )


def _cause(view: VirtualServiceView, of_gateways: Iterable[Targets | SourceHold]) -> WithheldCause:
    """Say why a name has no target."""
    if view.missing:
        return WithheldCause("GatewayNotFound", f"Istio Gateway {view.missing[0]} does not exist", over=True)
    for given in of_gateways:
        if isinstance(given, SourceHold):
            return given.as_cause()
    return WithheldCause("NameNotServed", "no Istio Gateway that the VirtualService names serves it")


def _list_lost(view: VirtualServiceView) -> tuple[SourceHold, ...]:
    """Return the reasons to keep records for the grace time: Istio Gateways that may have provided targets are gone."""
    if view.claimant.declared is not None:
        return ()
    notes = [f"Istio Gateway {key} does not exist" for key in view.missing[:MOST_MISSING]]
    if further := len(view.missing) - len(notes):
        # The count is a part of the hold, so each further loss begins a new grace time.
        notes.append(f"{further} more Istio Gateways that the VirtualService names do not exist")
    holds = (SourceHold("GatewayNotFound", note, expires=True) for note in notes)
    return tuple(hold for hold in holds if not view.claimant.is_over(hold))


def _split(text: str) -> tuple[str, str]:
    namespace, _, host = text.rpartition("/")
    return namespace, canonical(host)


def _admits(namespace: str, home: str, theirs: str) -> bool:
    return namespace in ("", "*", home) or (namespace == "." and home == theirs)
