"""Which objects, record types and addresses a pipeline publishes. Pure.

As with ExternalDNS's flags, Gateways restrict only routes, and classes and `spec.tls` only Ingresses.
"""

import ipaddress
from dataclasses import dataclass, field, replace

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.externaldns.dnsprovider import GatewaySelection, PipelineSpec
from libdnsapi.api.meta import ObjectKey
from libdnsapi.sources.objects.endpoints import ALIAS_TYPES, ServedBy, SourceEndpoint
from libdnsapi.sources.objects.targets import TargetNets
from libdnsapi.sources.pipelines.object_filter import ObjectFilter, RunningSources, object_filter_of


@dataclass(frozen=True, slots=True)
class PipelineSelection:
    """What a pipeline selects. None selects all. `home` is the default namespace of references."""

    gateways: GatewaySelection | None = None
    ingress_classes: frozenset[str] | None = None
    nets: TargetNets = field(default_factory=TargetNets)
    home: str = ""
    objects: ObjectFilter = field(default_factory=ObjectFilter)
    types: frozenset[RecordType] = frozenset(RecordType)
    ignores_tls: bool = False

    def reads(self, endpoint: SourceEndpoint) -> bool:
        """Whether the pipeline reads the endpoint's object."""
        return self.objects.rejecting_field(endpoint.source, endpoint.options.metadata) is None

    def ignores_name(self, endpoint: SourceEndpoint) -> bool:
        """Whether the name comes from a part of the object that the pipeline ignores."""
        if endpoint.is_new_tls_wildcard:
            return True
        return self.ignores_tls and endpoint.through is not None and endpoint.through.tls_only

    def taken(self, endpoint: SourceEndpoint) -> SourceEndpoint | None:
        """Return an endpoint with only the values that the pipeline selects, or None if there are none."""
        if not self.reads(endpoint) or self.ignores_name(endpoint):
            return None
        if endpoint.through is not None and not self.admits(endpoint.through):
            return None
        if endpoint.type not in ALIAS_TYPES or not endpoint.values:
            return endpoint
        if not self.nets.included and not self.nets.excluded:
            return endpoint
        values = tuple(value for value in endpoint.values if self.nets.admits(value))
        return replace(endpoint, values=values) if values else None

    def admits(self, through: ServedBy) -> bool:
        """Return True if the pipeline selects this Gateway or class of Ingress."""
        if through.gateway is not None:
            return self.gateways is None or self._selects(self.gateways, through.gateway, through)
        return self.ingress_classes is None or through.ingress_class in self.ingress_classes

    def _selects(self, wanted: GatewaySelection, key: ObjectKey, through: ServedBy) -> bool:
        matches = []
        if wanted.refs:
            matches.append(key in {ref.key(self.home or key.namespace) for ref in wanted.refs})
        if wanted.class_names:
            matches.append(through.gateway_class in wanted.class_names)
        if wanted.namespaces:
            matches.append(key.namespace in wanted.namespaces)
        if wanted.selector is not None:
            matches.append(wanted.selector.matches(dict(through.gateway_labels)))
        return all(matches) if wanted.match_all else any(matches)


def selection_of(spec: PipelineSpec, home: str, running: RunningSources) -> PipelineSelection:
    """Read what a pipeline's spec selects. Its filters must be valid."""
    types = set(spec.managed_record_types or RecordType) - set(spec.exclude_record_types or ())
    classes, nets = spec.ingress_class_names, spec.target_net_filter
    return PipelineSelection(
        gateways=spec.gateways,
        ingress_classes=frozenset(classes) if classes is not None else None,
        nets=TargetNets(
            tuple(map(ipaddress.ip_network, (nets.include if nets is not None else None) or ())),
            tuple(map(ipaddress.ip_network, (nets.exclude if nets is not None else None) or ())),
        ),
        home=home,
        objects=object_filter_of(spec, running),
        types=frozenset(map(RecordType, types)),
        ignores_tls=bool(spec.ignore_ingress_tls_spec),
    )
