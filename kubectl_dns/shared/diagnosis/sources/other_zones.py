"""Finds a Zone that lacks a name which works in another Zone, as with a public and a private view of one domain."""

from collections.abc import Sequence
from typing import NamedTuple

from kubectl_dns.objects.availability import Place
from kubectl_dns.objects.source_kinds import ADDRESS_TYPES, Request
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult, Step
from kubectl_dns.shared.diagnosis.other_answers import find_answer
from kubectl_dns.shared.diagnosis.record_index import Pair
from kubectl_dns.shared.diagnosis.sources import events, setup
from kubectl_dns.shared.diagnosis.sources.findings import Finding, advice
from kubectl_dns.shared.diagnosis.view import View
from libdnsapi.api.status.reason_table import Verdict
from libdnsapi.sources.forecast.outcomes import GAPS, Outcome
from libdnsapi.sources.objects.targets import is_private
from libdnsapi.sources.pipelines.routing import UNROUTED


class Gap(NamedTuple):
    """A name is missing in a Zone, or may be."""

    verdict: Verdict
    finding: Finding


def find_gap(
    request: Request, outcome: Outcome, own: Sequence[Pair], view: View, servers: Sequence[str] | None
) -> Gap | None:
    """Judge a request whose RecordSets all work. Return None if no Zone lacks it."""
    if cause := outcome.gap:
        step = Step("pipeline", ExplanationResult.FAIL, outcome.describe(cause), cause.reason)
        return Gap(Verdict.NEEDS_SOMEBODY, Finding(step, advice(cause.reason, cause.step)))

    zones = {pair.record.zone for pair in own}
    places = view.known.find_closest(request.name)
    served = [place for place in places if place.zone in zones]
    others = [place for place in places if place.zone not in zones]
    if view.context.forecaster.is_assumed:
        # A public Zone that has left its pipeline may be out of a team's sight.
        is_only_inside = {place.private for place in served} == {True}
        may_lack_zone = bool(others) or is_only_inside
        if doubt := _find_doubt(request, outcome, own, view, may_lack_zone=may_lack_zone):
            return doubt

    for place in others:
        if _needs_other_view(outcome, place, own, served) and (gap := _judge(request, outcome, place, view, servers)):
            return gap
    return None


def _find_doubt(
    request: Request, outcome: Outcome, own: Sequence[Pair], view: View, *, may_lack_zone: bool
) -> Gap | None:
    """Judge for a user who cannot read the pipelines. Only an Event tells that user of a second one."""
    if may_lack_zone and (reported := events.find_warning(request, view.context.reader, GAPS)):
        return _doubt(f"{request.name} may be missing in one of its Zones: {reported.step.message}")
    if _lacks_public_target(outcome, own):
        return _doubt(f"{request.name} has only its private target; its pipelines may leave out the other")
    return None


def _lacks_public_target(outcome: Outcome, own: Sequence[Pair]) -> bool:
    is_private_only = all(all(map(is_private, pair.record.values)) for pair in own)
    return _is_about_targets(outcome) and is_private_only and not all(map(is_private, outcome.values))


def _needs_other_view(outcome: Outcome, place: Place, own: Sequence[Pair], served: Sequence[Place]) -> bool:
    """Return True if a Zone is the other view of a served domain, and the request has a target for its clients."""
    # The user may not see the Zone that has the RecordSet.
    has_same_domain = any(pair.claim.spec.name == place.relative(outcome.name) for pair in own)
    is_other_view = has_same_domain and all(other.private != place.private for other in served)
    has_fitting_target = any(is_private(target) == place.private for target in outcome.values)
    return _is_about_targets(outcome) and is_other_view and has_fitting_target


def _is_about_targets(outcome: Outcome) -> bool:
    return outcome.type in ("", *ADDRESS_TYPES)


def _judge(request: Request, outcome: Outcome, place: Place, view: View, servers: Sequence[str] | None) -> Gap | None:
    """Judge a view that has no RecordSet for a request. Return None if that is meant, or something else answers."""
    forecaster = view.context.forecaster
    namespace = outcome.source.namespace
    pipelines = forecaster.pipelines.table(namespace).candidates(namespace)
    if not forecaster.is_assumed and any(pipeline.uses(place.zone) for pipeline in pipelines):
        return None

    answers = find_answer(view, place, outcome.name, "", servers).answers
    if answers:
        return None
    if forecaster.is_assumed or answers is None:
        return _doubt(f"{request.name} has no RecordSet in {place}; its pipelines may leave it out")
    step = Step("pipeline", ExplanationResult.FAIL, f"no pipeline publishes this name in {place}", UNROUTED)
    action = setup.advise_pipeline(request.source.kind, outcome, place, forecaster)
    return Gap(Verdict.NEEDS_SOMEBODY, Finding(step, action))


def _doubt(message: str) -> Gap:
    return Gap(Verdict.CANNOT_TELL, Finding(Step("pipeline", ExplanationResult.UNKNOWN, message)))
