"""What all source objects have in common: annotations, names and annotated targets. Pure."""

from collections.abc import Container, Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime
from functools import cached_property

from libdnsapi.api.advice.differences import Difference
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.kubernetes.selectors import LabelSelector
from libdnsapi.api.meta import JsonObject, KubernetesObject, ObjectKey
from libdnsapi.sources.objects.annotations import Annotations, SourceFinding, Subject
from libdnsapi.sources.objects.endpoints import (
    ALIAS_TYPES,
    ALREADY_REPORTED,
    INVALID_HOSTNAME,
    LEFT_OUT_BY_FILTER,
    EndpointOptions,
    MissingValue,
    ServedBy,
    SourceEndpoint,
    SourceEvaluation,
    SourceHold,
    SourceKey,
    WithheldCause,
    endpoints_of,
    legal_hostnames,
    read_options,
)
from libdnsapi.sources.objects.go_fields import with_go_fields
from libdnsapi.sources.objects.metadata import SourceMetadata
from libdnsapi.sources.objects.readings import DEFAULT, Reading
from libdnsapi.sources.objects.size_limits import check_names
from libdnsapi.sources.objects.targets import TargetNets, Targets, change_targets, sort_targets
from libdnsapi.sources.templates import MissingKey, TemplateError, TextTemplate
from libdnsapi.sources.templates.values import as_value

TEMPLATE_FAILED = "FQDNTemplateFailed"
LEFT_OUT_BY_NETWORK = WithheldCause(
    LEFT_OUT_BY_FILTER,
    "the chart value sources.settings.targetNetFilter or excludeTargetNet leaves out its address",
    quiet=True,
)
LEFT_OUT_ANNOTATION = WithheldCause(
    LEFT_OUT_BY_FILTER,
    "the chart value sources.settings.ignoreHostnameAnnotation leaves out the annotation that names it",
    quiet=True,
)
UNNAMED = frozenset({INVALID_HOSTNAME, TEMPLATE_FAILED})
"""The reasons for names that cannot be determined. Any of the object's published names may be affected."""

CLUSTER_DOMAIN = "cluster.local"
"""The default domain of the cluster's own Services."""
ANNOTATION_ONLY, DEFINED_HOSTS_ONLY = PICKED = ("annotation-only", "defined-hosts-only")
"""The valid values of `gateway-hostname-source` and `ingress-hostname-source`. Others have no effect."""
_KINDS_WITHOUT_HTTP = frozenset({"TCPRoute", "UDPRoute", "IngressRouteTCP", "IngressRouteUDP"})


@dataclass(frozen=True, slots=True)
class GatewayFilters:
    """Which Gateways count: --gateway-name, --gateway-namespace, --gateway-label-filter."""

    name: str = ""
    namespace: str = ""
    labels: LabelSelector = field(default_factory=LabelSelector)

    def admit(self, key: ObjectKey, gateway: KubernetesObject | None) -> bool:
        """Return True if a Gateway passes the filters. The labels of a missing one are not checked."""
        if self.namespace not in ("", key.namespace) or self.name not in ("", key.name):
            return False
        return gateway is None or self.labels.matches(gateway.metadata.labels)


@dataclass(frozen=True, slots=True)
class Rules:
    """The settings that decide about names, targets and Gateways."""

    ignore_hostname_annotation: bool = False
    combine_fqdn_annotation: bool = False
    fqdn_template: TextTemplate | None = None
    nets: TargetNets = field(default_factory=TargetNets)
    cluster_domain: str = CLUSTER_DOMAIN
    gateways: GatewayFilters = field(default_factory=GatewayFilters)
    openshift_router: str = ""
    traefik_legacy: bool = False
    traefik_disable_new: bool = False


@dataclass(frozen=True)
class Claimant:
    """One source object, seen at one moment.

    `declared` are the targets that its annotations give; with None, the source provides them. `document` is the whole
    object, for the fqdn template. `lapsed` are the holds that have lasted their grace time, `ignored` the names of
    annotations to skip.
    """

    key: SourceKey
    annotations: Annotations
    created: datetime | None = None
    declared: Targets | SourceHold | None = None
    document: JsonObject = field(default_factory=dict)
    lapsed: Container[SourceHold] = frozenset()
    ignored: tuple[str, ...] = ()
    metadata: SourceMetadata = field(default_factory=SourceMetadata)
    reading: Reading = DEFAULT
    differences: tuple[Difference, ...] = ()
    has_http_port: bool = True

    def differing(self, *differences: Difference) -> Claimant:
        """Return this source object with more differences from ExternalDNS noted. All its endpoints carry them."""
        return replace(self, differences=self.differences + differences) if differences else self

    def legal(self, names: Iterable[str]) -> tuple[tuple[str, ...], tuple[SourceFinding, ...]]:
        """Return the canonical host names that are valid, and a finding for each other."""
        legal, findings = legal_hostnames(names)
        check_names(len(legal))
        return legal, findings

    def targets(self, values: Iterable[str]) -> tuple[Targets, tuple[SourceFinding, ...]]:
        """Return the targets that are valid, and a finding for each other one."""
        return sort_targets(values)

    @property
    def dismissed(self) -> SourceEvaluation | None:
        """The evaluation of an object that belongs to another controller, or None."""
        if self.annotations.is_for_us:
            return None
        is_mixed = Difference.MIXED_PREFIXES in self.annotations.prefix_differences
        names, _ = self.legal(self.annotations.items("hostname") if is_mixed else ())
        return SourceEvaluation(self.key).omitting(names, Difference.MIXED_PREFIXES)

    def evaluation(
        self,
        endpoints: tuple[SourceEndpoint, ...] = (),
        hold: SourceHold | None = None,
        findings: tuple[SourceFinding, ...] = (),
        withheld: tuple[SourceEndpoint, ...] = (),
    ) -> SourceEvaluation:
        """Build a source object's evaluation. While some of its host names are unknown, it keeps all published ones."""
        if hold is None and self._has_unknown_names(endpoints, findings):
            note = "a name cannot be published; published records are kept"
            hold = SourceHold(INVALID_HOSTNAME, note, quiet=True, lost_names=True)
        asked = {endpoint.name for endpoint in (*endpoints, *withheld)}
        ignored = self.withheld((name for name in self.ignored if name not in asked), LEFT_OUT_ANNOTATION)
        return SourceEvaluation(self.key, endpoints, hold, findings, withheld + ignored)

    def _has_unknown_names(self, endpoints: Iterable[SourceEndpoint], findings: tuple[SourceFinding, ...]) -> bool:
        return _names_are_lost(findings) or any(map(_is_illegal, endpoints))

    def options(self) -> tuple[EndpointOptions, tuple[SourceFinding, ...]]:
        """Return the options that the annotations give."""
        return self._options

    @cached_property
    def _options(self) -> tuple[EndpointOptions, tuple[SourceFinding, ...]]:
        options, findings = read_options(self.annotations)
        serves_http = self.has_http_port and self.key.api_kind not in _KINDS_WITHOUT_HTTP
        return replace(options, metadata=self.metadata, differences=self.differences, serves_http=serves_http), findings

    def names(self, own: Iterable[str], rules: Rules) -> tuple[tuple[str, ...], tuple[SourceFinding, ...]]:
        """Return the object's canonical names: its own, those of the annotation, then those of the template."""
        names = [*own, *(() if rules.ignore_hostname_annotation else self.annotations.items("hostname"))]
        findings: tuple[SourceFinding, ...] = ()
        if rules.fqdn_template is not None and (not names or rules.combine_fqdn_annotation):
            made, findings = self._templated(rules.fqdn_template)
            names += made
        legal, illegal = self.legal(names)
        return legal, findings + illegal

    def picked_names(
        self, picker: str, own: Iterable[str], rules: Rules
    ) -> tuple[tuple[str, ...], tuple[SourceFinding, ...]]:
        """Return the names from the origins that an annotation such as `ingress-hostname-source` selects."""
        picked = (self.annotations.get(picker) or "").lower()
        if picked == ANNOTATION_ONLY:
            return self.names((), rules)
        if picked == DEFINED_HOSTS_ONLY:
            return self.names(own, replace(rules, ignore_hostname_annotation=True))
        names, findings = self.names(own, rules)
        if not picked:
            return names, findings
        note = f"{picker} is {picked[:40]!r}, which is ignored: use {' or '.join(PICKED)}"
        return names, (*findings, SourceFinding("InvalidHostnameSource", note))

    def is_over(self, hold: SourceHold) -> bool:
        """Whether the grace time of a hold is over."""
        return hold.expires and hold in self.lapsed

    def settled(self, targets: Targets | SourceHold) -> Targets | SourceHold:
        """Return `targets` unchanged, or no targets if it is a SourceHold whose grace time is over."""
        return Targets() if isinstance(targets, SourceHold) and self.is_over(targets) else targets

    def publish(
        self, wanted: Mapping[str, Targets], rules: Rules, through: ServedBy | None = None, *, written: bool = False
    ) -> tuple[SourceEndpoint, ...]:
        """Return the endpoints of names and their targets, without addresses that may not be published.

        `written` is True if the targets come from an annotation on a parent, such as the Gateway.
        """
        options, _ = self.options()
        is_written = written or self.declared is not None
        made: list[SourceEndpoint] = []
        for name, targets in change_targets(wanted, rules.nets.only).items():
            like = SourceEndpoint(name, RecordType.A, (), self.key, self.created, options, through, is_written)
            made += endpoints_of(like, targets)
        return tuple(made)

    def held_back(
        self, names: Iterable[str], targets: Targets | SourceHold, through: ServedBy | None = None
    ) -> tuple[SourceEndpoint, ...]:
        """Return withheld endpoints for names without targets."""
        if not isinstance(targets, SourceHold):
            return ()
        cause = targets.as_cause() if targets.expires or targets.quiet else ALREADY_REPORTED
        return self.withheld(names, cause, through, lack=targets.lack)

    def left_out(
        self, wanted: Mapping[str, Targets], rules: Rules, through: ServedBy | None = None
    ) -> tuple[SourceEndpoint, ...]:
        """Return the endpoints that the network filters exclude."""
        withheld: list[SourceEndpoint] = []
        for name, excluded in change_targets(wanted, rules.nets.without).items():
            if excluded:
                withheld += self.withheld((name,), LEFT_OUT_BY_NETWORK, through, excluded)
        return tuple(withheld)

    def withheld(
        self,
        names: Iterable[str],
        cause: WithheldCause,
        through: ServedBy | None = None,
        targets: Targets | None = None,
        lack: MissingValue | None = None,
    ) -> tuple[SourceEndpoint, ...]:
        """Return endpoints that say why the object does not get these names. They include the targets, if known."""
        options, _ = self.options()
        made: list[SourceEndpoint] = []
        for name in names:
            like = SourceEndpoint(name, RecordType.CNAME, (), self.key, self.created, options, through, withheld=cause)
            made += endpoints_of(like, targets or Targets()) or (replace(like, lack=lack),)
        return tuple(made)

    def without_target(self, wanted: Mapping[str, Targets], rules: Rules, step: str = "") -> tuple[SourceFinding, ...]:
        """Report names without a target if the object requests DNS. Exclusion by a network filter is not reported."""
        options, _ = self.options()
        ending = f". {step}" if step else ""
        admitted = change_targets(wanted, rules.nets.only)
        return tuple(
            SourceFinding(
                "NoTarget",
                f"{name} is not published, because this object has no address for it{ending}",
                quiet=bool(targets) or not options.asked,
                lacks_targets=True,
                subject=Subject(name),
                step=step,
            )
            for name, targets in wanted.items()
            if not admitted[name]
        )

    def _templated(self, template: TextTemplate) -> tuple[list[str], tuple[SourceFinding, ...]]:
        try:
            output = template.render(as_value(self.document), MissingKey.NOTHING)
        except TemplateError as error:
            return [], (SourceFinding(TEMPLATE_FAILED, f"the FQDN template fails for this object: {error}"),)
        return [name.strip() for name in output.split(",") if name.strip()], ()


def _names_are_lost(findings: Iterable[SourceFinding]) -> bool:
    return any(finding.reason in UNNAMED for finding in findings)


def _is_illegal(endpoint: SourceEndpoint) -> bool:
    """Return True if a name such as `0/26` is valid only for other types. That is reported once the zone is known."""
    return endpoint.type in ALIAS_TYPES and bool(endpoint.values) and "/" in endpoint.name


def template_data(kind: str, source: KubernetesObject, raw: JsonObject) -> JsonObject:
    """Return what fqdn templates see: the fields of ExternalDNS (`.Name`, `.Spec.Type`, …) beside the raw object."""
    meta = source.metadata
    fields: JsonObject = {
        "Name": meta.name,
        "Namespace": meta.namespace,
        "Labels": {**meta.labels},
        "Annotations": {**meta.annotations},
        "Kind": kind,
        "APIVersion": source.api_version,
    }
    named = with_go_fields(raw)
    return {**(named if isinstance(named, dict) else raw), **fields, "ObjectMeta": fields, "Object": raw}
