"""Says for each request of a source object whether it gets RecordSets, and why not."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from enum import Enum, auto

from libdnsapi._sources.objects.annotations import SourceFinding
from libdnsapi._sources.objects.endpoints import (
    ALREADY_REPORTED,
    INVALID_HOSTNAME,
    INVALID_TARGET,
    LEFT_OUT_BY_FILTER,
    NOT_SELECTED,
    MissingValue,
    SourceEndpoint,
    SourceEvaluation,
    SourceKey,
    concerned_entries,
)
from libdnsapi._sources.pipelines.model import Pipeline, PipelineTable
from libdnsapi._sources.pipelines.routing import UNROUTED, route
from libdnsapi._sources.pipelines.unselected import unselected
from libdnsapi._sources.records.published import comes_from, targets_of
from libdnsapi._sources.records.recordsets import DesiredRecordSet
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.externaldns._open_endpoints import entry_path
from libdnsapi.api.externaldns.names import ENTRIES_ANNOTATION, ORPHANED_LABEL
from libdnsapi.api.meta import JsonObject
from libdnsapi.dns._endpoint_entries import family

UNKNOWN_ADDRESS = "198.51.100.255"
"""Stands in for an address that is not known yet, so that the Zone can judge the name."""
OTHER_CONTROLLER = "OtherController"
DELIBERATE = frozenset({NOT_SELECTED, LEFT_OUT_BY_FILTER, OTHER_CONTROLLER})
"""The reasons with which somebody has chosen to leave a name to another controller."""
_NO_ADDRESS = frozenset(
    f"{what}WithoutAddress" for what in ("Ingress", "LoadBalancer", "Gateway", "Router", "Nodes", "Pods")
)
_ANY_PIPELINE = frozenset(
    {
        *(INVALID_HOSTNAME, INVALID_TARGET, "Unreadable", "RecordTypeNotSupported", "InvalidRecord", "TargetIsItself"),
        *("RecordTypesConflict", "RoutingPolicyConflict", "SeveralHostnameTargets", "ApexNeedsAlias", "NoGateway"),
        *("RouteNotAccepted", "RouteNotAdmitted", "NameNotServed", "NotAdmitted", "GatewayNotFound", "NoTarget"),
        *("TargetFromUnresolved", "RouteStatusOutdated", *_NO_ADDRESS),
    }
)
"""The reasons for which no pipeline that reads the object would publish it."""
_FIELDS = {
    **dict.fromkeys((INVALID_HOSTNAME, UNROUTED, "ZoneNotFound", "OutsideDomainFilter"), "dnsName"),
    **dict.fromkeys((INVALID_TARGET, "InvalidRecord", "SeveralHostnameTargets", "TargetIsItself"), "targets"),
    **dict.fromkeys(("PropertyNotSupported", "InvalidOption", "InvalidRoutingPolicy"), "providerSpecific"),
    "InvalidTTL": "recordTTL",
    "RecordTypeNotSupported": "recordType",
    "RoutingPolicyNotSupported": "setIdentifier",
}
"""The field of a DNSEndpoint's entry that a reason is about."""


class RequestOutcome(Enum):
    """What becomes of a request."""

    WRITTEN = auto()
    """It has RecordSets, or gets them. Their Zones may still refuse them."""
    NO_ADDRESS = auto()
    REFUSED = auto()
    NOT_OURS = auto()
    """A filter or an annotation leaves it to somebody else, or it is in a foreign domain and asks for no DNS."""
    UNKNOWN = auto()
    """It depends on an object that the user may not read."""


@dataclass(frozen=True, slots=True)
class Outcome:
    """One request: a name of an object, or the entries of a DNSEndpoint that make one record set."""

    source: SourceKey
    name: str = ""
    """The full name. Empty if it is not valid."""
    type: str = ""
    """Empty if the object's address decides it."""
    identifier: str = ""
    entries: tuple[int, ...] = ()
    values: tuple[str, ...] = ()
    digest: str = ""
    fate: RequestOutcome = RequestOutcome.REFUSED
    cause: SourceFinding | None = None
    """Why it is not WRITTEN."""
    fault: SourceFinding | None = None
    """What the object itself lacks, whatever the pipelines are. It can be the cause."""
    remarks: tuple[SourceFinding, ...] = ()
    wanted: tuple[DesiredRecordSet, ...] = ()
    stored: tuple[RecordSet, ...] = ()
    """The RecordSets that exist for it now. They may be from an earlier version of the object."""
    is_asked: bool = False
    """True if the object is a DNSEndpoint, or has a DNS annotation."""
    is_tls_wildcard: bool = False
    """True for a wildcard that an Ingress has only in `spec.tls`. It names a certificate, and no host."""
    has_same_target: bool = False
    """True if the annotation `target` of another object wins the name, and has all values of this request."""
    has_opted_out: bool = False
    """True if an annotation or a filter leaves it out on purpose."""
    lacks_pipeline: bool = False
    """True if no pipeline takes it, and nobody has chosen that."""
    passed_by: tuple[Pipeline, ...] = ()
    """The pipelines that cover its name, but do not select it."""

    @property
    def path(self) -> str:
        """The field paths of its entries."""
        return ", ".join(map(entry_path, self.entries))

    def describe(self, finding: SourceFinding) -> str:
        """Return the text of a finding, after the path of the field that it is about."""
        suffix = f".{_FIELDS[finding.reason]}" if finding.reason in _FIELDS else ""
        entries = self.entries if finding.entry is None else (finding.entry,)
        paths = ", ".join(entry_path(index) + suffix for index in entries)
        return f"{paths}: {finding.note}" if paths else finding.note

    @property
    def is_stale(self) -> bool:
        """True if its RecordSets still show an earlier version of the object, which may have had another type."""
        wanted = [one for one in self.wanted if one.pipeline.policy != "create-only"]
        pairs = [(old, new) for old in self.stored for new in wanted if old.key == new.key]
        pairs = pairs or [(old, new) for old in self.stored for new in wanted if old.spec.type is not new.type]
        pairs = [(old, new) for old, new in pairs if old.spec.to_json() != new.spec]
        if self.entries:
            return any(not self.is_followed_by(old) for old, _ in pairs)
        return any(targets_of(old).isdisjoint(targets_of(RecordSet.model_validate(new.body()))) for old, new in pairs)

    def is_followed_by(self, record_set: RecordSet) -> bool:
        """Return True if a RecordSet was made from the present entries. Other kinds leave no such mark."""
        return not self.digest or self.digest in record_set.metadata.annotations.get(ENTRIES_ANNOTATION, "").split(",")


@dataclass(slots=True)
class PlannedHost:
    """The result of planning one name until nothing changes."""

    table: PipelineTable
    stored: Sequence[RecordSet] = ()
    wanted: list[DesiredRecordSet] = field(default_factory=list)
    findings: list[tuple[SourceKey, SourceFinding]] = field(default_factory=list)


def group_requests(versions: Sequence[SourceEvaluation]) -> Iterator[tuple[Outcome, list[SourceEndpoint]]]:
    """Yield the requests of an object with their endpoints, not judged yet. One with an invalid name has none."""
    source, asked = versions[0].source, versions[0].entries
    groups: dict[tuple[str, str, str, int | None], list[SourceEndpoint]] = {}
    for version in versions:
        for endpoint in (*version.endpoints, *version.withheld):
            name, identifier = endpoint.name, endpoint.options.routing.identifier
            if not asked:
                groups.setdefault((name, "", identifier, None), []).append(endpoint)
            elif endpoint.values:
                groups.setdefault((name, endpoint.type.value, identifier, None), []).append(endpoint)
            elif endpoint.entry is not None:
                groups.setdefault((name, asked[endpoint.entry].type, identifier, endpoint.entry), []).append(endpoint)
    named: set[int] = set()
    for (name, type_, identifier, _), endpoints in groups.items():
        entries = tuple(sorted({one.entry for one in endpoints if one.entry is not None}))
        values = tuple(dict.fromkeys(value for one in endpoints for value in one.values))
        named.update(entries)
        yield Outcome(source, name, type_, identifier, entries, values, endpoints[0].entry_digest), endpoints
    for outcome in (*_find_invalid_names(versions, named), *_find_lacking(versions[0], {key[0] for key in groups})):
        yield outcome, []


def _find_lacking(evaluation: SourceEvaluation, names: set[str]) -> Iterator[Outcome]:
    """Yield a request for each other name that lacks a target. A kind without addresses has no endpoint for it."""
    for finding in evaluation.findings:
        if finding.reason == "NoTarget" and finding.subject.name not in names:
            fate = RequestOutcome.NOT_OURS if finding.quiet else RequestOutcome.REFUSED
            yield Outcome(evaluation.source, finding.subject.name, fate=fate, cause=finding, fault=finding)


def _find_invalid_names(versions: Sequence[SourceEvaluation], named: set[int]) -> Iterator[Outcome]:
    """Yield a request for each name that is not valid. `named` are the entries that have a valid one."""
    for finding in dict.fromkeys(finding for version in versions for finding in version.findings):
        if finding.reason == INVALID_HOSTNAME and finding.entry not in named:
            others = [one for one in versions[0].findings if one.entry == finding.entry is not None and one != finding]
            cause = next((one for one in others if one.reason == "Unreadable"), finding)
            entries = () if finding.entry is None else (finding.entry,)
            yield Outcome(versions[0].source, entries=entries, cause=cause, fault=cause)


def judge_request(
    request: Outcome,
    endpoints: Sequence[SourceEndpoint],
    versions: Sequence[SourceEvaluation],
    host: PlannedHost,
    *,
    is_assumed: bool,
) -> Outcome:
    """Return a request with its fate. With `is_assumed`, the pipelines are not the real ones."""
    findings = list(dict.fromkeys(_find_findings(request, versions, host)))
    is_replaced = any(one.replaces_targets(endpoints[0]) for one in host.table.candidates(request.source.namespace))
    wanted = [one for one in host.wanted if request.source in one.contributors]
    wanted = [one for one in wanted if _fits(request, one.spec, any_address=is_replaced)]
    stored = [one for one in host.stored if comes_from(one, request.source) and not one.metadata.deleting]
    stored = [one for one in stored if _fits(request, one.spec.to_json(), any_address=is_replaced or is_assumed)]
    judged = replace(request, stored=tuple(one for one in stored if ORPHANED_LABEL not in one.metadata.labels))
    refusals = [one.refusal for one in wanted if one.refusal is not None]
    refusals += [one for one in findings if one.reason == "WaitsForHeldObject"]
    if wanted and not refusals and (request.values or is_replaced):
        fate = RequestOutcome.NO_ADDRESS if UNKNOWN_ADDRESS in request.values else RequestOutcome.WRITTEN
        remarks = tuple(one for one in findings if not (one.quiet or one.lacks_targets))
        return replace(judged, fate=fate, wanted=tuple(wanted), remarks=remarks)
    causes = _find_causes([*refusals, *findings], endpoints, versions, host.table)
    cause, fault = causes[0], next((one for one in causes if one.reason in _ANY_PIPELINE), None)
    fate = _fate_of(cause, endpoints[0], host.table)
    rests_on_pipeline = cause.reason not in _ANY_PIPELINE or endpoints[0].lack is MissingValue.TARGET
    if is_assumed and rests_on_pipeline and fate is RequestOutcome.REFUSED:
        if any(map(request.is_followed_by, judged.stored)):  # the sources have shown what the real pipeline does
            return replace(judged, fate=RequestOutcome.WRITTEN)
        fate = RequestOutcome.UNKNOWN
    remarks = tuple(one for one in findings if not one.refuses and one != cause)
    has_same_target = cause.reason == "TargetOfAnotherObject" and _has_all_values(host.wanted, request)
    return replace(judged, fate=fate, cause=cause, fault=fault, remarks=remarks, has_same_target=has_same_target)


def _has_all_values(wanted: Sequence[DesiredRecordSet], request: Outcome) -> bool:
    """Return True if the RecordSets of a name have each value of a request."""
    targets: set[str] = set()
    for record_set in wanted:
        if record_set.refusal is None:
            targets.update(targets_of(RecordSet.model_validate(record_set.body())))
    return bool(request.values) and targets.issuperset(request.values)


def _fits(request: Outcome, spec: JsonObject, *, any_address: bool) -> bool:
    """Return True if a RecordSet can come from a request. A pipeline's own targets may change the type."""
    options = spec.get("options")
    type_ = "CNAME" if isinstance(options, dict) and "alias" in options else str(spec["type"])
    if spec.get("setIdentifier", "") != request.identifier:
        return False
    return family(type_) == family(request.type) if any_address or not request.type else type_ == request.type


def _find_findings(
    request: Outcome, versions: Sequence[SourceEvaluation], host: PlannedHost
) -> Iterator[SourceFinding]:
    for version in versions:
        for finding in version.findings:
            if finding.entry in request.entries or finding.subject.name == request.name:
                yield finding
    for source, finding in host.findings:
        if source == request.source:
            at_name = replace(finding, subject=finding.subject._replace(name=request.name))
            entries = concerned_entries(at_name, versions[0].entries)
            if not entries or not set(entries).isdisjoint(request.entries):
                yield finding


def _find_causes(
    findings: Sequence[SourceFinding],
    endpoints: Sequence[SourceEndpoint],
    versions: Sequence[SourceEvaluation],
    table: PipelineTable,
) -> list[SourceFinding]:
    """Return the reasons in their order: that no pipeline takes the name, a refusal, what holds the whole object."""
    routing = route(endpoints[0], table)
    if not (routing.placements or versions[0].entries):
        left_out = [unselected(endpoints[0], pipeline).withheld for pipeline in routing.unselected]
        findings = [*routing.findings, *(SourceFinding(one.reason, one.note) for one in left_out if one), *findings]
    holds = [SourceFinding(one.hold.reason, one.hold.note) for one in versions if one.hold and not one.hold.lost_names]
    causes = [one.withheld for one in endpoints if one.withheld is not None]
    withheld = [SourceFinding(cause.reason, cause.note) for cause in causes if cause != ALREADY_REPORTED]
    fallback = SourceFinding("NoTarget", f"{endpoints[0].name} gets no record from this object")
    return [*(one for one in findings if one.refuses), *withheld, *holds, *findings] or [fallback]


def _fate_of(cause: SourceFinding, endpoint: SourceEndpoint, table: PipelineTable) -> RequestOutcome:
    is_no_warning = cause.quiet or not cause.warning
    is_foreign = cause.reason == UNROUTED and (is_no_warning or not table.candidates(endpoint.source.namespace))
    if is_foreign or cause.reason in DELIBERATE:
        return RequestOutcome.NOT_OURS
    lacks_address = endpoint.lack is MissingValue.ADDRESS or cause.reason in _NO_ADDRESS
    return RequestOutcome.NO_ADDRESS if lacks_address and route(endpoint, table).placements else RequestOutcome.REFUSED
