"""Endpoints: the names and values that a source object asks for, before a pipeline and Zone are chosen. Pure."""

from bisect import bisect_left, bisect_right
from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from datetime import datetime
from enum import Enum, auto
from operator import attrgetter
from typing import Self

from libdnsapi.api.advice.differences import Difference
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.meta import ObjectKey
from libdnsapi.dns.hostnames import WILDCARD, canonical, hostname_problem, is_record_name
from libdnsapi.sources.objects.annotations import (
    MOST_REPORTED,
    Annotations,
    SourceFinding,
    Subject,
    ttl_problem,
    ttl_seconds,
    yes_or_no,
)
from libdnsapi.sources.objects.cloudflare import NOTHING, CloudflareOptions
from libdnsapi.sources.objects.metadata import SourceMetadata
from libdnsapi.sources.objects.readings import Reading
from libdnsapi.sources.objects.routing_options import ANNOTATION, SIMPLE, RoutingOptions
from libdnsapi.sources.objects.targets import LOCAL_ADDRESS, Targets

ALIAS_TYPES = (RecordType.A, RecordType.AAAA)
TARGET_TYPES = (*ALIAS_TYPES, RecordType.CNAME)
"""Types that replace each other when an object's targets change."""
INVALID_HOSTNAME = "InvalidHostname"
LEFT_OUT_BY_FILTER = "LeftOutByFilter"
LIVE = "RecordSetProgrammed"
NOT_SELECTED = "NotSelected"
_NAME = attrgetter("name")


@dataclass(frozen=True, slots=True)
class SourceKey:
    """Identifies a source object. Its `str` is `kind/namespace/name`, as in the contributors annotation."""

    kind: str
    namespace: str
    name: str

    def __str__(self) -> str:
        """Return `kind/namespace/name`."""
        return f"{self.kind}/{self.namespace}/{self.name}"

    @property
    def api_kind(self) -> str:
        """The kind's name at the API server. `kind` also has `.group` if two groups have the same kind."""
        return self.kind.partition(".")[0]

    @classmethod
    def parse(cls, text: str) -> Self:
        """Parse the result of `str`. Raises ValueError for a text with fewer than three parts."""
        kind, namespace, name = text.split("/", 2)
        return cls(kind, namespace, name)


@dataclass(frozen=True, slots=True)
class HostKey:
    """One host name of one namespace: the unit of planning."""

    namespace: str
    hostname: str

    def __str__(self) -> str:
        """Return `namespace/hostname`."""
        return f"{self.namespace}/{self.hostname}"

    @classmethod
    def parse(cls, text: str) -> Self:
        """Parse the result of `str`."""
        namespace, _, hostname = text.partition("/")
        return cls(namespace, hostname)


@dataclass(frozen=True, slots=True)
class RequestedPipelines:
    """The pipelines that an object names. If it names none, the domain filters decide."""

    providers: tuple[str, ...] = ()
    cluster_providers: tuple[str, ...] = ()

    @property
    def is_explicit(self) -> bool:
        """Whether any pipeline is named."""
        return bool(self.providers or self.cluster_providers)


@dataclass(frozen=True, slots=True)
class EndpointOptions:
    """The options from one object's annotations. `asked` is True if it requests DNS at all.

    `alias_types` are the types of the aliases for a host name target. If it is empty, the target decides. `metadata` is
    what pipelines select the object by.
    """

    ttl: int | None = None
    dualstack: bool = False
    asks_for_ipv6: bool = field(default=False, kw_only=True)
    """True if our own annotation says `dualstack`, not that of a load balancer."""
    alias: bool | None = None
    alias_types: frozenset[RecordType] = frozenset()
    alias_hosted_zone_id: str | None = None
    pinned_zone_id: str | None = field(default=None, kw_only=True)
    """The id of the only hosted zone that may get the names."""
    evaluate_target_health: bool | None = None
    cloudflare: CloudflareOptions = NOTHING
    serves_http: bool = field(default=True, kw_only=True)
    """False if the object's kind or ports say that clients use another protocol, which no proxy for HTTP passes."""
    routing: RoutingOptions = field(default=SIMPLE, kw_only=True)
    pipelines: RequestedPipelines = field(default_factory=RequestedPipelines)
    asked: bool = False
    annotated_names: frozenset[str] = field(default=frozenset(), compare=False, repr=False)
    """The names in the annotation `hostname`. They can be thousands, so endpoints are compared without them."""
    metadata: SourceMetadata = field(default_factory=SourceMetadata)
    differences: tuple[Difference, ...] = ()
    """The differences from ExternalDNS that only the code of the object's kind can see."""


@dataclass(frozen=True, slots=True)
class WithheldCause:
    """Why an object does not get a name that it requests, although its owner changed nothing.

    `note` names who or what is responsible. `ended` replaces it if the name was published before. With `over`, no grace
    time is left. A quiet cause is intended, and one without `warning` may be intended.
    """

    reason: str
    note: str
    ended: str = ""
    over: bool = False
    quiet: bool = False
    warning: bool = True


ALREADY_REPORTED = WithheldCause("NoTarget", "the object has no target for it", over=True, quiet=True)
"""The cause for a name without targets, if the object's hold or findings already say why."""


class MissingValue(Enum):
    """The one thing that keeps an endpoint from having values."""

    ADDRESS = auto()
    """Its load balancer reports no address."""
    TARGET = auto()
    """Its entry in a DNSEndpoint has no targets."""
    GATEWAY = auto()
    """Its route asks for default Gateways, and none has claimed it."""


@dataclass(frozen=True, slots=True)
class ServedBy:
    """The Gateway or the class of Ingress that serves an object: pipelines select by it.

    `tls_only` says that an Ingress has the name only in `spec.tls`. For such a wildcard, the planner sets
    `is_published` if the Ingress has its RecordSet already, or ExternalDNS has published it.
    `is_cluster_only` says that the Gateway's addresses are routable only inside the cluster.
    """

    gateway: ObjectKey | None = None
    gateway_class: str = ""
    gateway_labels: tuple[tuple[str, str], ...] = ()
    ingress_class: str | None = None
    tls_only: bool = False
    is_published: bool = False
    is_cluster_only: bool = False


@dataclass(frozen=True, slots=True)
class SourceEndpoint:
    """One name, one type and its values, from one object. Values are canonical: addresses, names, or raw record text.

    A host name target has the type CNAME; it may become an alias once the Zone is known. An endpoint without values
    cannot be published: the object keeps the records that it has of this name and type. A `withheld` one is not
    published; existing records stay for the grace time. `written` says whether an annotation gives the target, None
    where neither an annotation nor a status does.
    """

    name: str
    type: RecordType
    values: tuple[str, ...]
    source: SourceKey
    created: datetime | None = None
    options: EndpointOptions = field(default_factory=EndpointOptions)
    through: ServedBy | None = None
    written: bool | None = None
    withheld: WithheldCause | None = None
    reading: Reading | None = None
    """Set if the pipelines of the name read the object differently."""
    lack: MissingValue | None = None
    entry_digest: str = ""
    """The digest of its entries in a DNSEndpoint."""
    incomplete: bool = False
    """True if a bad entry of the same DNSEndpoint may have more values for this name and type."""
    entry: int | None = field(default=None, compare=False)
    """The index of its entry in a DNSEndpoint."""

    @property
    def is_new_tls_wildcard(self) -> bool:
        """True for a wildcard that only `spec.tls` of an Ingress gives, and that the Ingress does not publish yet."""
        if self.through is None or not self.name.startswith(WILDCARD):
            return False
        return self.through.tls_only and not self.through.is_published

    def is_for(self, reading: Reading) -> bool:
        """Whether the endpoint applies to pipelines with these `spec.compatibility` settings."""
        return self.reading is None or self.reading == reading


@dataclass(frozen=True, slots=True)
class SourceHold:
    """Leave an object's records as they are: create, change and delete none.

    One that `expires` ends after the grace time; then the object publishes what it has now, which may be nothing. Equal
    holds share a grace time, all others have their own. A `quiet` hold is normal and causes no Event; a
    `report_after_delay` one causes an Event only if it lasts. A hold of `lost_names` covers only names that the object
    has no endpoints for.
    """

    reason: str
    note: str
    expires: bool = False
    quiet: bool = False
    lost_names: bool = False
    report_after_delay: bool = False
    lack: MissingValue | None = None

    def as_cause(self) -> WithheldCause:
        """Return this hold as the cause for withholding a name. The hold itself tracks the grace time."""
        return WithheldCause(self.reason, self.note, over=True)


UNREADABLE = SourceHold("Unreadable", "the object does not have the form of its kind")


@dataclass(frozen=True, slots=True)
class SourceEvaluation:
    """The result for one object: its endpoints or a hold, and the findings to report.

    `withheld` endpoints are not published, each for its cause. `borrows_names` says that the object names nothing
    itself and has the names of its listeners. `metadata` is None where the object was not read.
    """

    source: SourceKey
    endpoints: tuple[SourceEndpoint, ...] = ()
    hold: SourceHold | None = None
    findings: tuple[SourceFinding, ...] = ()
    withheld: tuple[SourceEndpoint, ...] = ()
    borrows_names: bool = False
    metadata: SourceMetadata | None = None
    has_lapsed: bool = False
    """True if the grace time of one of its holds is over."""
    omitted: tuple[tuple[str, Difference], ...] = ()
    """The names that only ExternalDNS publishes for the object."""
    varies_for: tuple[Reading, ...] = ()
    """The other readings under which the object may evaluate differently."""
    variants: tuple[tuple[Reading, SourceEvaluation], ...] = ()
    entries: tuple[Subject, ...] = ()
    """What each entry of a DNSEndpoint asks for."""
    next_holds: tuple[SourceHold, ...] = field(default=(), compare=False)
    """The holds that follow `hold` in this order once it is over, as far as they are known."""
    keeping: tuple[SourceEndpoint, ...] = ()
    """Endpoints without a name or values. Each keeps the records of its type at all names that lack this type."""
    _by_name: list[SourceEndpoint] = field(default_factory=list, init=False, repr=False, compare=False)
    """All endpoints, sorted on first use. Each name is planned alone, and must not cost a search through all."""
    _entries_by_name: list[int] = field(default_factory=list, init=False, repr=False, compare=False)

    def find_endpoints(self, name: str) -> list[SourceEndpoint]:
        """Return the endpoints of one name, including withheld ones."""
        if not self._by_name:
            self._by_name.extend(sorted((*self.endpoints, *self.withheld), key=_NAME))
        first = bisect_left(self._by_name, name, key=_NAME)
        found = self._by_name[first : bisect_right(self._by_name, name, key=_NAME)]

        types = {endpoint.type for endpoint in found if endpoint.withheld is None}
        if types:
            found += [replace(endpoint, name=name) for endpoint in self.keeping if endpoint.type not in types]
        return found

    def find_entries(self, name: str) -> dict[int, Subject]:
        """Return a DNSEndpoint's entries of one name, by their index."""

        def name_of(index: int) -> str:
            return self.entries[index].name

        indexes = self._entries_by_name
        if not indexes:
            indexes.extend(sorted(filter(name_of, range(len(self.entries))), key=name_of))
        found = indexes[bisect_left(indexes, name, key=name_of) : bisect_right(indexes, name, key=name_of)]
        return {index: self.entries[index] for index in found}

    def under(self, reading: Reading) -> SourceEvaluation:
        """Return a source object's evaluation for pipelines with these `spec.compatibility` settings."""
        return dict(self.variants).get(reading, self)

    @property
    def versions(self) -> tuple[SourceEvaluation, ...]:
        """A source object's default evaluation, and those for other `spec.compatibility` settings."""
        return (self, *(variant for _, variant in self.variants))

    @property
    def names(self) -> set[str]:
        """The names that the object asks any pipeline for."""
        return {endpoint.name for version in self.versions for endpoint in (*version.endpoints, *version.withheld)}

    def omitting(self, names: Iterable[str], difference: Difference) -> Self:
        """Return the evaluation with these host names noted as ones that only ExternalDNS publishes."""
        more = tuple((name, difference) for name in sorted(set(names)))
        return replace(self, omitted=self.omitted + more) if more else self


def interchangeable(type_: RecordType) -> tuple[RecordType, ...]:
    """Return the record types that this type can replace when an object's targets change."""
    return TARGET_TYPES if type_ in TARGET_TYPES else (type_,)


def read_options(annotations: Annotations) -> tuple[EndpointOptions, tuple[SourceFinding, ...]]:
    """Return the options from the annotations, and their problems."""
    findings = [*annotations.disagreements(), *annotations.unsupported(), *annotations.meaningless()]
    findings += annotations.misplaced_policies()
    text = annotations.get("ttl")
    ttl = ttl_seconds(text) if text is not None else None
    if text is not None and (problem := ttl_problem("ttl", text)):
        findings.append(problem)
    alias, alias_types = parse_alias(annotations.get("alias"))
    options = EndpointOptions(
        ttl=ttl,
        dualstack=annotations.dualstack,
        asks_for_ipv6=bool(annotations.flag("dualstack")),
        alias=alias,
        alias_types=alias_types,
        alias_hosted_zone_id=annotations.get("alias-hosted-zone-id") or annotations.get("aws-target-hosted-zone"),
        pinned_zone_id=annotations.get("aws-hosted-zone-id"),
        evaluate_target_health=annotations.flag("aws-evaluate-target-health"),
        cloudflare=CloudflareOptions.read(annotations.get),
        routing=RoutingOptions.read(annotations.get("set-identifier") or "", ANNOTATION, annotations.even_blank),
        pipelines=RequestedPipelines(annotations.items("provider"), annotations.items("cluster-provider")),
        asked=annotations.ask_for_dns,
        annotated_names=frozenset(legal_hostnames(annotations.items("hostname"))[0]),
    )
    return options, tuple(findings)


def parse_alias(text: str | None) -> tuple[bool | None, frozenset[RecordType]]:
    """Parse ExternalDNS's `alias` value: true, false, or the one record type to create an alias for."""
    asked = (text or "").strip().lower()
    types = frozenset(type_ for type_ in ALIAS_TYPES if type_.lower() == asked)
    return True if types else yes_or_no(asked), types


def legal_hostnames(names: Iterable[str]) -> tuple[tuple[str, ...], tuple[SourceFinding, ...]]:
    """Return the names in canonical form, each once, and a finding for each that is not a valid host name."""
    legal: dict[str, None] = {}
    findings: list[SourceFinding] = []
    for name in dict.fromkeys(names):
        host = canonical(name)
        problem = hostname_problem(host)
        if problem is None or is_record_name(host):
            legal[host] = None
        elif len(findings) < MOST_REPORTED:
            note = f'host name "{name[:80]}" {problem}; published records stay until it is corrected'
            findings.append(SourceFinding(INVALID_HOSTNAME, note))
    return tuple(legal), tuple(findings)


def unpublished(
    name: str, types: Iterable[RecordType], source: SourceKey, created: datetime | None, options: EndpointOptions
) -> tuple[SourceEndpoint, ...]:
    """Return endpoints without values: they keep the records that an object has of these types."""
    return tuple(SourceEndpoint(name, type_, (), source, created, options) for type_ in types)


def endpoints_of(like: SourceEndpoint, targets: Targets) -> tuple[SourceEndpoint, ...]:
    """Return one endpoint for each record type in these targets."""
    typed = ((RecordType.A, targets.ipv4), (RecordType.AAAA, targets.ipv6), (RecordType.CNAME, targets.names))
    return tuple(replace(like, type=type_, values=values) for type_, values in typed if values)


def note_local_name(hold: SourceHold, reported: Targets) -> SourceHold:
    """Return the hold for a missing address, with its true cause. No target of `reported` can be published."""
    if not reported.names:
        return hold
    note = f"{hold.note} except {reported.names[0]}, which other machines cannot resolve"
    return replace(hold, reason=LOCAL_ADDRESS, note=note)
