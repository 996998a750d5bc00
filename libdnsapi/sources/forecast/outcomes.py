"""Says for each request of a source object whether it gets RecordSets, and why not."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from enum import Enum, auto
from itertools import chain
from typing import NamedTuple

from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.externaldns.open_endpoints import entry_path
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.source_metadata.names import ENTRIES_ANNOTATION, ORPHANED_LABEL
from libdnsapi.sources.forecast.finding_index import FindingIndex
from libdnsapi.sources.objects.annotations import SourceFinding, Subject, note_address_of_others
from libdnsapi.sources.objects.concerned_entries import concerned_entries
from libdnsapi.sources.objects.endpoint_entries import family
from libdnsapi.sources.objects.endpoints import (
    ALREADY_REPORTED,
    INVALID_HOSTNAME,
    LEFT_OUT_BY_FILTER,
    NOT_SELECTED,
    MissingValue,
    SourceEndpoint,
    SourceEvaluation,
    SourceKey,
)
from libdnsapi.sources.objects.targets import INVALID_TARGET, LOCAL_ADDRESS
from libdnsapi.sources.pipelines.model import Pipeline, PipelineTable
from libdnsapi.sources.pipelines.routing import UNROUTED, route
from libdnsapi.sources.pipelines.unselected import unselected
from libdnsapi.sources.records.published import comes_from, targets_of
from libdnsapi.sources.records.recordsets import DesiredRecordSet

UNKNOWN_ADDRESS = "198.51.100.255"
"""Stands in for an address that is not known yet, so that the Zone can judge the name."""
OTHER_CONTROLLER = "OtherController"
DELIBERATE = frozenset({NOT_SELECTED, LEFT_OUT_BY_FILTER, OTHER_CONTROLLER})
"""The reasons with which somebody has chosen to leave a name to another controller."""
_LOSSES = frozenset({"TargetOfAnotherObject", "RecordTypesConflict"})
GAPS = frozenset(
    {
        *("ZoneNotFound", "AmbiguousZone", "ApexNeedsAlias", "RecordTypesConflict", "InvalidRecord"),
        *("RoutingPolicyNotSupported", "TargetIsItself"),
    }
)
"""The reasons that can keep a name out of one Zone while another Zone gets it."""
_NO_ADDRESS = frozenset(
    f"{what}WithoutAddress" for what in ("Ingress", "LoadBalancer", "Gateway", "Router", "Nodes", "Pods")
)
_ANY_PIPELINE = frozenset(
    {
        *(INVALID_HOSTNAME, INVALID_TARGET, "Unreadable", "RecordTypeNotSupported", "InvalidRecord", "TargetIsItself"),
        *("RecordTypesConflict", "RoutingPolicyConflict", "SeveralHostnameTargets", "ApexNeedsAlias", "NoGateway"),
        *("RouteNotAccepted", "RouteNotAdmitted", "NameNotServed", "NotAdmitted", "GatewayNotFound", "NoTarget"),
        *("TargetFromUnresolved", "RouteStatusOutdated", "ObjectTooLarge", LOCAL_ADDRESS, *_NO_ADDRESS),
        # The assumed pipeline allows groups, so only the object or the Zone's provider can be the cause.
        *("InvalidRoutingPolicy", "RoutingPolicyNotSupported"),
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
    gap: SourceFinding | None = None
    """Why one Zone gets no record, although another does. With two views, the clients of the first get no answer."""
    remarks: tuple[SourceFinding, ...] = ()
    wanted: tuple[DesiredRecordSet, ...] = ()
    stored: tuple[RecordSet, ...] = ()
    """The RecordSets that exist for it now. They may be from an earlier version of the object."""
    is_asked: bool = False
    """True if the object is a DNSEndpoint, or has a DNS annotation."""
    is_tls_wildcard: bool = False
    """True for a wildcard that an Ingress has only in `spec.tls`. It names a certificate, and no host."""
    has_same_target: bool = False
    """True if it gets no record, but other objects of its namespace give the name all that it asks for."""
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

    @property
    def asks_only_for_name(self) -> bool:
        """True for an object that can have no address of its own, such as a ClusterIP Service behind an Ingress."""
        return self.cause is not None and self.cause.reason == "NoTarget" and not self.entries

    @property
    def loss(self) -> SourceFinding | None:
        """The remark that another object's target takes the place of some of its own."""
        return next((remark for remark in self.remarks if remark.reason in _LOSSES), None)

    def describe(self, finding: SourceFinding) -> str:
        """Return the text of a finding, after the path of the field that it is about."""
        suffix = f".{_FIELDS[finding.reason]}" if finding.reason in _FIELDS else ""
        entries = self.entries if finding.entry is None else (finding.entry,)
        paths = ", ".join(entry_path(index) + suffix for index in entries)
        return f"{paths}: {finding.note}" if paths else finding.note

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


class _RequestKey(NamedTuple):
    """What the endpoints of one request share. An entry without values is a request of its own."""

    name: str
    type: str
    identifier: str
    refused_entry: int | None = None


def group_requests(versions: Sequence[SourceEvaluation]) -> Iterator[tuple[Outcome, list[SourceEndpoint]]]:
    """Yield the requests of an object with their endpoints, not judged yet. One with an invalid name has none."""
    groups: dict[_RequestKey, list[SourceEndpoint]] = {}
    for version in versions:
        for endpoint in (*version.endpoints, *version.withheld):
            if (key := _find_request_key(endpoint, versions[0].entries)) is not None:
                groups.setdefault(key, []).append(endpoint)

    source = versions[0].source
    named: set[int] = set()
    for key, endpoints in groups.items():
        entries = tuple(sorted({endpoint.entry for endpoint in endpoints if endpoint.entry is not None}))
        values = tuple(dict.fromkeys(chain.from_iterable(endpoint.values for endpoint in endpoints)))
        named.update(entries)
        yield Outcome(source, key.name, key.type, key.identifier, entries, values, endpoints[0].entry_digest), endpoints

    for outcome in _find_invalid_names(versions, named):
        yield outcome, []
    for outcome in _find_lacking(versions[0], {key.name for key in groups}):
        yield outcome, []


def _find_request_key(endpoint: SourceEndpoint, entries: Sequence[Subject]) -> _RequestKey | None:
    """Return an endpoint's request, or None if it only keeps records. `entries` are a DNSEndpoint's."""
    identifier = endpoint.options.routing.identifier
    if not entries:
        return _RequestKey(endpoint.name, "", identifier)
    if endpoint.values:
        return _RequestKey(endpoint.name, endpoint.type.value, identifier)
    if endpoint.entry is not None:
        return _RequestKey(endpoint.name, entries[endpoint.entry].type, identifier, refused_entry=endpoint.entry)
    return None


def _find_lacking(evaluation: SourceEvaluation, names: set[str]) -> Iterator[Outcome]:
    """Yield a request for each other name that lacks a target. A kind without addresses has no endpoint for it."""
    for finding in evaluation.findings:
        if finding.reason == "NoTarget" and finding.subject.name not in names:
            fate = RequestOutcome.NOT_OURS if finding.quiet else RequestOutcome.REFUSED
            yield Outcome(evaluation.source, finding.subject.name, fate=fate, cause=finding, fault=finding)


def _find_invalid_names(versions: Sequence[SourceEvaluation], named: set[int]) -> Iterator[Outcome]:
    """Yield a request for each name that is not valid. `named` are the entries that have a valid one."""
    source = versions[0].source
    index = FindingIndex(versions[:1])
    for finding in dict.fromkeys(chain.from_iterable(version.findings for version in versions)):
        if finding.reason != INVALID_HOSTNAME or finding.entry in named:
            continue
        if finding.entry is None:
            yield Outcome(source, cause=finding, fault=finding)
            continue
        of_entry = index.find(finding.entry)
        cause = next((other for other in of_entry if other.reason == "Unreadable"), finding)
        yield Outcome(source, entries=(finding.entry,), cause=cause, fault=cause)


def judge_request(
    request: Outcome,
    endpoints: Sequence[SourceEndpoint],
    versions: Sequence[SourceEvaluation],
    host: PlannedHost,
    *,
    index: FindingIndex,
    is_assumed: bool,
) -> Outcome:
    """Return a request with its fate. With `is_assumed`, the pipelines are not the real ones."""
    of_object = index.find(*request.entries, request.name)
    findings = list(dict.fromkeys((*of_object, *_find_findings_of_host(request, versions, host))))
    pipelines = host.table.candidates(request.source.namespace)
    gets_default_targets = any(pipeline.replaces_targets(endpoints[0]) for pipeline in pipelines)
    wanted = _select_wanted(request, host, any_address=gets_default_targets)
    stored = _select_stored(request, host, any_address=gets_default_targets or is_assumed)
    request = replace(request, stored=stored)

    # The sources do not write these RecordSets, although they want them.
    refusals = [finding for finding in findings if finding.reason == "WaitsForHeldObject"]
    has_values = bool(request.values) or gets_default_targets
    if wanted and has_values and not refusals:
        gap = None if is_assumed else _find_gap(endpoints, wanted, findings, host.table)
        return _accept_request(replace(request, gap=gap), wanted, findings)

    causes = _find_causes([*refusals, *findings], endpoints, versions, host.table)
    cause = causes[0]
    fate = _fate_of(cause, endpoints[0], host.table)
    if fate is RequestOutcome.REFUSED and is_assumed and _depends_on_pipeline(cause, endpoints[0]):
        if any(map(request.is_followed_by, stored)):  # the sources have shown what the real pipeline does
            return replace(request, fate=RequestOutcome.WRITTEN)
        fate = RequestOutcome.UNKNOWN

    judged = replace(
        request,
        fate=fate,
        cause=cause,
        fault=next((finding for finding in causes if finding.reason in _ANY_PIPELINE), None),
        remarks=tuple(finding for finding in findings if not finding.refuses and finding != cause),
    )
    return with_answer_of_others(judged, host)


def with_answer_of_others(outcome: Outcome, host: PlannedHost) -> Outcome:
    """Return a refused request that says whether its name answers as it asks anyway. Its cause is then a remark."""
    cause = outcome.cause
    if cause is None or outcome.fate is not RequestOutcome.REFUSED:
        return outcome

    targets: set[str] = set()
    for record_set in host.wanted:
        is_of_others = outcome.source not in record_set.contributors
        if is_of_others and record_set.set_key.identifier == outcome.identifier:
            targets.update(targets_of(RecordSet.model_validate(record_set.body())))

    is_known = bool(outcome.values) or outcome.asks_only_for_name
    if not is_known or not targets or not targets.issuperset(outcome.values):
        return outcome
    remark = cause if outcome.values else note_address_of_others(cause)
    remarks = outcome.remarks if cause.reason == "TargetOfAnotherObject" else (*outcome.remarks, remark)
    return replace(outcome, has_same_target=True, remarks=remarks)


def _select_wanted(request: Outcome, host: PlannedHost, *, any_address: bool) -> tuple[DesiredRecordSet, ...]:
    """Return the RecordSets that the plan of a name has for a request."""
    of_source = [record_set for record_set in host.wanted if request.source in record_set.contributors]
    return tuple(record_set for record_set in of_source if _fits(request, record_set.spec, any_address=any_address))


def _select_stored(request: Outcome, host: PlannedHost, *, any_address: bool) -> tuple[RecordSet, ...]:
    """Return the RecordSets that exist for a request, without deleted and orphaned ones."""
    stored = []
    for record_set in host.stored:
        if record_set.metadata.deleting or ORPHANED_LABEL in record_set.metadata.labels:
            continue
        if not comes_from(record_set, request.source):
            continue
        if _fits(request, record_set.spec.to_json(), any_address=any_address):
            stored.append(record_set)
    return tuple(stored)


def _accept_request(
    request: Outcome, wanted: tuple[DesiredRecordSet, ...], findings: Sequence[SourceFinding]
) -> Outcome:
    fate = RequestOutcome.NO_ADDRESS if UNKNOWN_ADDRESS in request.values else RequestOutcome.WRITTEN
    remarks = tuple(finding for finding in findings if not finding.quiet and not finding.lacks_targets)
    return replace(request, fate=fate, wanted=wanted, remarks=remarks)


def _find_gap(
    endpoints: Sequence[SourceEndpoint],
    wanted: Sequence[DesiredRecordSet],
    findings: Sequence[SourceFinding],
    table: PipelineTable,
) -> SourceFinding | None:
    """Return the warning that keeps a request out of a Zone, if one of its Zones gets nothing."""
    causes = [finding for finding in findings if finding.reason in GAPS and not finding.quiet]
    if not causes:
        return None
    written = {record_set.zone for record_set in wanted}
    for endpoint in endpoints:
        routing = route(endpoint, table)
        is_left_out = any(placement.zone.key not in written for placement in routing.placements)
        if is_left_out or routing.kept or routing.frozen:
            return causes[0]
    return None


def _depends_on_pipeline(cause: SourceFinding, endpoint: SourceEndpoint) -> bool:
    """Return True if another pipeline might publish a refused request, for example with its default targets."""
    return cause.reason not in _ANY_PIPELINE or endpoint.lack is MissingValue.TARGET


def _fits(request: Outcome, spec: JsonObject, *, any_address: bool) -> bool:
    """Return True if a RecordSet can come from a request. A pipeline's own targets may change the type."""
    options = spec.get("options")
    type_ = "CNAME" if isinstance(options, dict) and "alias" in options else str(spec["type"])
    if spec.get("setIdentifier", "") != request.identifier:
        return False
    return family(type_) == family(request.type) if any_address or not request.type else type_ == request.type


def _find_findings_of_host(
    request: Outcome, versions: Sequence[SourceEvaluation], host: PlannedHost
) -> Iterator[SourceFinding]:
    for source, finding in host.findings:
        if source == request.source:
            at_name = replace(finding, subject=finding.subject._replace(name=request.name))
            entries = concerned_entries(at_name, versions[0])
            if not entries or not set(entries).isdisjoint(request.entries):
                yield finding


def _find_causes(
    findings: Sequence[SourceFinding],
    endpoints: Sequence[SourceEndpoint],
    versions: Sequence[SourceEvaluation],
    table: PipelineTable,
) -> list[SourceFinding]:
    """Return the reasons in their order: that no pipeline takes the name, a refusal, what holds the whole object."""
    if not versions[0].entries:
        findings = [*_explain_no_placement(endpoints[0], table), *findings]

    causes = [finding for finding in findings if finding.refuses]
    for endpoint in endpoints:
        if endpoint.withheld is not None and endpoint.withheld != ALREADY_REPORTED:
            causes.append(SourceFinding(endpoint.withheld.reason, endpoint.withheld.note))
    for version in versions:
        if version.hold is not None and not version.hold.lost_names:
            causes.append(SourceFinding(version.hold.reason, version.hold.note))
    causes += findings  # a mere remark is the cause only if there is no other
    return causes or [SourceFinding("NoTarget", f"{endpoints[0].name} gets no record from this object")]


def _explain_no_placement(endpoint: SourceEndpoint, table: PipelineTable) -> list[SourceFinding]:
    """Return why no pipeline publishes an endpoint, or nothing if one does."""
    routing = route(endpoint, table)
    if routing.placements:
        return []
    findings = list(routing.findings)
    for pipeline in routing.unselected:
        if (cause := unselected(endpoint, pipeline).withheld) is not None:
            findings.append(SourceFinding(cause.reason, cause.note))
    return findings


def _fate_of(cause: SourceFinding, endpoint: SourceEndpoint, table: PipelineTable) -> RequestOutcome:
    is_no_warning = cause.quiet or not cause.warning
    is_foreign = cause.reason == UNROUTED and (is_no_warning or not table.candidates(endpoint.source.namespace))
    if is_foreign or cause.reason in DELIBERATE:
        return RequestOutcome.NOT_OURS
    lacks_address = endpoint.lack is MissingValue.ADDRESS or cause.reason in _NO_ADDRESS
    return RequestOutcome.NO_ADDRESS if lacks_address and route(endpoint, table).placements else RequestOutcome.REFUSED
