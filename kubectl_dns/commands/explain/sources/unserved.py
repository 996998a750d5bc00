"""Explains a name that an object asks for, but that has no RecordSet."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from kubectl_dns.commands.explain.sources import ignored
from kubectl_dns.objects import grants
from kubectl_dns.objects.availability import KnownPlaces, Place
from kubectl_dns.objects.source_kinds import ADDRESS_TYPES, CERTIFICATE, GATEWAY_API, Request, Source, SourceName
from kubectl_dns.shared.diagnosis import refusals
from kubectl_dns.shared.diagnosis.context import ExplainContext
from kubectl_dns.shared.diagnosis.explanation import Action, ExplanationResult, Step
from kubectl_dns.shared.diagnosis.record_index import Pair
from kubectl_dns.shared.diagnosis.sources import acme, events, setup, statuses
from kubectl_dns.shared.diagnosis.sources.findings import Finding, advice, fails, fine
from kubectl_dns.shared.sources.reading import SourceReader
from libdnsapi.api.advice.reasons import AUTHOR, NOBODY
from libdnsapi.api.domains import is_subdomain
from libdnsapi.api.reasons import Reason
from libdnsapi.api.source_metadata.names import ANNOTATION_PREFIXES
from libdnsapi.api.status.reason_table import Verdict
from libdnsapi.dns import rdata

if TYPE_CHECKING:
    from kubectl_dns.shared.diagnosis.sources.verdicts import RequestVerdict
    from libdnsapi.sources.objects.annotations import SourceFinding

_INFO = ExplanationResult.INFO
_UNKNOWN = ExplanationResult.UNKNOWN
_FAIL = ExplanationResult.FAIL


@dataclass(frozen=True, slots=True)
class Unserved:
    """The steps for a name without a RecordSet. `name` is "" if the object has none."""

    name: str
    type: str
    source: SourceName
    findings: Sequence[Finding]
    idle: bool = False
    """True if the object needs no record now."""
    result: Verdict | None = None
    """What becomes of the name, if the missing RecordSet does not decide that."""

    @property
    def steps(self) -> list[Step]:
        """The steps in their order."""
        return [finding.step for finding in self.findings]

    @property
    def actions(self) -> list[Action]:
        """The advice for each step that has any."""
        return [finding.action for finding in self.findings if finding.action]

    @property
    def stopped(self) -> Step | None:
        """The first step that keeps the name from getting a RecordSet."""
        return next((step for step in self.steps if step.stops), None)


def explain_request(request: Request, context: ExplainContext, verdict: RequestVerdict | None = None) -> Unserved:
    """Return the steps from an object to the first thing that it lacks."""
    source = request.source
    own = statuses.diagnose_object(request, context.reader)
    if request.outcome is not None and not request.name:
        return Unserved("", "", source.key, [own])
    if not request.name:
        return Unserved("", "", source.key, [_without_name(source)])
    if source.kind is CERTIFICATE:
        found = [*_explain_token(request, own, context)]
        return Unserved(request.name, request.type, source.key, found, acme.is_issued(request))
    if request.outcome is not None and request.outcome.is_tls_wildcard:
        step = Step("source", _FAIL, f"only spec.tls of {source.key} has this wildcard")
        action = Action(AUTHOR, "If you want its record, add it to spec.rules.")
        return Unserved(request.name, request.type, source.key, [Finding(step, action)])

    zone = [*_check_zone(request, context)]
    is_outside = any(step.id == "zone" and step.stops for step, _ in zone)
    pipeline = _explain_pipeline(request, context, verdict, has_fault=own.step.stops, is_outside=is_outside)
    if is_outside:
        pipeline = pipeline._replace(action=None)
    found = [own, *ignored.list_ignored_settings([request]), pipeline, *zone]
    return Unserved(request.name, request.type, source.key, found)


def explain_loss(verdict: RequestVerdict) -> Unserved:
    """Return the steps for a request whose name is published, but not for its object."""
    request = verdict.request
    is_new = Step("pipeline", ExplanationResult.WAIT, "the sources have not added this new object to the RecordSet yet")
    cause = verdict.finding or Finding(is_new, Action(NOBODY, "Wait some seconds."))
    return Unserved(request.name, request.type, request.source.key, [cause], result=verdict.verdict)


def as_harmless(request: Unserved, result: Verdict) -> Unserved:
    """Return the steps of a request that needs no record of its own. They stop nothing, and ask for no action."""
    steps = [replace(step, result=_INFO) if step.stops else step for step in request.steps]
    return replace(request, findings=[*map(Finding, steps)], idle=True, result=result)


def as_uncertain(request: Unserved) -> Unserved:
    """Return the steps of a request that no pipeline publishes, if a record that the user cannot see may answer."""
    if any(step.stops and step.id != "pipeline" for step in request.steps):
        return request
    findings = []
    for step, action in request.findings:
        findings.append(Finding(replace(step, result=_UNKNOWN) if step.stops else step, action))
    findings.append(Finding(Step("answer", _UNKNOWN, "only DNS can tell whether another record answers")))
    return replace(request, findings=findings)


def from_events(name: str, namespace: str, reader: SourceReader) -> Iterator[Unserved]:
    """Yield the objects that the user may not read, but whose Events say why they do not get a name."""
    for key, reported in events.find_causes_of_unread_kinds(name, namespace, reader).items():
        yield Unserved(name, "", key, [fine(f"{key}, which you may not read", _UNKNOWN), reported])


def find_misnamed(name: str, type_: str, pairs: Sequence[Pair], known: KnownPlaces) -> Iterator[Unserved]:
    """Yield the RecordSets that were meant for a name, but have all of it in `spec.name`."""
    for claim, record in pairs:
        has_whole_name = claim.spec.name.lower().removesuffix(".") == name
        if not has_whole_name or type_ not in ("", record.type) or record.unclaimed:
            continue
        place = next((place for place in known if place.zone == record.zone), None)
        is_full_name = is_subdomain(name, place.domain) if place else "." in name
        if is_full_name:
            key = SourceName("RecordSet", *record.owner)
            means = f", so it means {record.name}" if record.has_full_name else ""
            step = Step("claim", _FAIL, f"{key} has the full name in spec.name{means}")
            yield Unserved(name, record.type, key, [Finding(step, refusals.relative_name(name, place))])


def _without_name(source: Source) -> Finding:
    action = f"Write a full name into it, or into its annotation {ANNOTATION_PREFIXES[0]}hostname."
    if source.kind.group == GATEWAY_API:
        action += " A route gets the names of its listeners only while its Gateway accepts it."
    return fails("", f"{source.key} has no host name", action)


def _explain_token(request: Request, own: Finding, context: ExplainContext) -> Iterator[Finding]:
    is_needed = acme.needs_name(request, context.reader)
    if is_needed is False:
        yield own
        return
    zone = [*_check_zone(request, context)]
    if is_needed is None:
        zone = [_if_ours(finding, is_issued=acme.is_issued(request)) for finding in zone]
    elif any(finding.action for finding in zone):
        own = own._replace(action=None)
    yield own
    yield from zone


def _if_ours(finding: Finding, *, is_issued: bool) -> Finding:
    """Soften a refusal of a token. The Certificate's issuer may use another solver, or none."""
    step, action = finding
    if action is None:
        return finding
    text = f"If the issuer uses dnsapi's solver: {action.text[0].lower()}{action.text[1:]}"
    return Finding(replace(step, result=_INFO if is_issued else ExplanationResult.WARN), Action(action.who, text))


def _explain_pipeline(
    request: Request, context: ExplainContext, verdict: RequestVerdict | None, *, has_fault: bool, is_outside: bool
) -> Finding:
    """Return what is known of the pipelines. A fault of the object, or a name outside all Zones, is cause enough."""
    if not context.may_list:
        return Finding(Step("pipeline", _UNKNOWN, "you may not list RecordSets, so it may have one"))
    outcome = request.outcome
    if outcome is not None and outcome.lacks_pipeline:
        return setup.explain_lack(request.source.kind, outcome, _find_place(request, context), context.forecaster)
    cause = _find_pipeline_cause(request)
    if cause is not None and not context.forecaster.is_assumed:
        return Finding(Step("pipeline", _FAIL, cause.note, cause.reason), advice(cause.reason, cause.step))

    # The object's own step shows its fault already.
    shown_reason = outcome.fault.reason if outcome and outcome.fault else None
    reported = events.find_cause(request, context.reader, is_judged=has_fault)
    if reported is not None and reported.step.reason != shown_reason:
        return reported
    if has_fault or is_outside:
        return Finding(Step("pipeline", _INFO, "no RecordSet was made for it"))
    return _explain_unwritten(request, context, verdict)


def _explain_unwritten(request: Request, context: ExplainContext, verdict: RequestVerdict | None) -> Finding:
    """Return the step for a request against which nothing is known for certain."""
    forecaster = context.forecaster
    message = "no pipeline has made a RecordSet for it"
    cause = _find_pipeline_cause(request)
    # Any other cause rests on an assumed pipeline. If it were true, the object would have an Event.
    if cause is not None and request.outcome is not None and request.outcome.source in forecaster.objects.unread_inputs:
        message += f", and {cause.note}"
    step = Step("pipeline", ExplanationResult.WAIT, message)

    if verdict is not None and verdict.verdict is Verdict.ON_ITS_WAY:
        return Finding(step, Action(NOBODY, "Wait some seconds: the object is new."))
    return Finding(step, setup.advise_unwritten(request.source.kind, _find_place(request, context), forecaster))


def _find_pipeline_cause(request: Request) -> SourceFinding | None:
    """Return what the forecast has against a request, unless that is a fault of the object itself."""
    outcome = request.outcome
    return outcome.cause if outcome is not None and outcome.cause != outcome.fault else None


def _find_place(request: Request, context: ExplainContext) -> Place | None:
    known = context.places(request.source.key.namespace)
    return next(iter(known.find_closest(request.name)), None)


def _check_zone(request: Request, context: ExplainContext) -> Iterator[Finding]:
    """Yield whether a Zone would accept the name, as far as the namespace's grants tell."""
    namespace = request.source.key.namespace
    known = context.places(namespace)
    places = known.find_closest(request.name)
    if not places:
        yield from _explain_outside(request, known, has_all_zones=context.has_all_zones)
        return
    refused = {place.zone: _find_refusal(request, place) for place in places}
    place = min(places, key=lambda place: bool(refused[place.zone]))
    if reason := refused[place.zone]:
        step = Step("policy", _FAIL, f"{place} would refuse it: {reason}", Reason.NOT_ALLOWED_BY_ZONE)
        wanted = refusals.Wanted(namespace, place.zone, place.relative(request.name), request.type, request.source.key)
        yield Finding(step, refusals.ask_for_rule(wanted, place))
        yield from map(Finding, refusals.usable(namespace, KnownPlaces([place])))
    elif place.grant or place.zone.namespace == namespace:
        yield Finding(Step("zone", ExplanationResult.OK, f"{place} allows namespace {namespace} this name"))
    else:
        yield Finding(Step("zone", _UNKNOWN, f"it is in {place}, which gives namespace {namespace} no ZoneGrant"))


def _explain_outside(request: Request, known: KnownPlaces, *, has_all_zones: bool) -> Iterator[Finding]:
    namespace = request.source.key.namespace
    if not has_all_zones and not any(place.grant for place in known):
        message = f"you can see no ZoneGrant in {namespace}: no Zone admits this namespace, or grants are turned off"
        yield Finding(Step("zone", _UNKNOWN, message))
        return
    action = f"Use a name of a Zone that {namespace} may use, or ask the platform for a Zone that allows this one."
    step = Step("zone", _FAIL, f"no Zone that namespace {namespace} may use contains {request.name}")
    yield Finding(step, Action(AUTHOR, action))
    yield from map(Finding, refusals.usable(namespace, known))


def _find_refusal(request: Request, place: Place) -> str | None:
    """Return why a grant allows none of the types that a request can get."""
    if place.grant is None or request.type not in ("", *rdata.TYPES):
        return None
    types = [type_ for type_ in ADDRESS_TYPES if request.fits(type_)] or [request.type]
    found = [grants.find_refusal(place.grant, place.relative(request.name), type_) for type_ in types]
    return found[0] if all(found) else None
