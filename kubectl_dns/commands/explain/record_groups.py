"""Explains the RecordSets of one name and type: first from the API server, then from DNS."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, NamedTuple

from kubectl_dns.commands.explain.sources import served
from kubectl_dns.commands.explain.subjects import Subject
from kubectl_dns.objects import grants, zone_facts
from kubectl_dns.objects.availability import KnownPlaces
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.source_kinds import Request
from kubectl_dns.shared.diagnosis import handovers, refusals, relations
from kubectl_dns.shared.diagnosis.explanation import Explanation, ExplanationResult, Step
from kubectl_dns.shared.diagnosis.groups import Group
from kubectl_dns.shared.diagnosis.record_index import Pair
from kubectl_dns.shared.diagnosis.record_steps import is_zone_missing, list_steps
from kubectl_dns.shared.diagnosis.record_verdicts import RecordVerdict, judge_record
from kubectl_dns.shared.diagnosis.sources import marks
from kubectl_dns.shared.diagnosis.sources.excuses import UNMANAGED_TWIN, Excuse
from kubectl_dns.shared.diagnosis.sources.unasked import find_unasked
from kubectl_dns.shared.diagnosis.view import View
from libdnsapi.api.advice.leaving_out import advise_leaving_out
from libdnsapi.api.reasons import WarningReason
from libdnsapi.api.status.reason_table import Verdict
from libdnsapi.api.status.states import State
from libdnsapi.api.status.verdicts import choose_worst

if TYPE_CHECKING:
    from kubectl_dns.shared.diagnosis.dns_queries import DnsAnswer
    from kubectl_dns.shared.diagnosis.sources.verdicts import RequestVerdict

VerdictsByName = Mapping[str, Sequence["RequestVerdict"]]


class Explained(NamedTuple):
    """The explanation of a record set, and what the name servers have answered."""

    explanation: Explanation
    heard: Sequence[DnsAnswer] = ()


def explain_group(
    group: Group, subject: Subject, view: View, servers: Sequence[str] | None, verdicts: VerdictsByName
) -> list[Explained]:
    """Explain the RecordSets of one name and type. One that is not live may need nobody."""
    own = [_explain_owner(pair, group, view, subject, verdicts) for pair in group.owners.values()]
    judged = [_judge(pair, subject, view, servers) for pair in group.owners.values()]
    for index, pair in enumerate(group.owners.values()):
        of_requests = [found.verdict for found in verdicts.get(pair.record.name, ()) if _is_about(found, pair)]
        # A record without a RecordSet is no success for those that wait for its name.
        of_others = [other.verdict for other in own[index].others if pair.record.unclaimed]
        own[index] = replace(own[index], verdict=choose_worst(judged[index].verdict, *of_requests, *of_others))
    excuse = judged[0].excuse
    if excuse is not None and (subject.is_object or not excuse.is_about_object):
        own = [_with_excuse(explanation, excuse) for explanation in own]
        if not excuse.is_given_here:
            return [Explained(explanation) for explanation in own]
    elif judged[0].problem and judged[0].doubt:
        # The conflict keeps its step and its advice, since the record would follow no edit.
        doubt = Step("answer", ExplanationResult.UNKNOWN, judged[0].doubt)
        return [Explained(replace(_add_steps(explanation, doubt), excuse=Verdict.CANNOT_TELL)) for explanation in own]

    from_dns, heard = _ask_dns(group, own, view, servers)
    covering = list(relations.covering(group.first, view.zones, view.index))
    own = [_add_steps(explanation, *from_dns, *covering) for explanation in own]
    if heard:
        own = [replace(explanation, answered=_is_answered(explanation.record, heard)) for explanation in own]
    return [Explained(_with_verdict(*both), heard) for both in zip(own, judged, strict=True)]


def _judge(pair: Pair, subject: Subject, view: View, servers: Sequence[str] | None) -> RecordVerdict:
    """Return the verdict on a RecordSet. Only the subject of a name has all requests, and sees that nobody asks."""
    found = judge_record(pair, view, servers)
    if found.verdict is not Verdict.WORKS or subject.is_object:
        return found
    return found.unless(find_unasked(pair, subject.find_requests(pair.record.name), view))


def _is_about(found: RequestVerdict, pair: Pair) -> bool:
    """Return True if a RecordSet was made for a request, and shows another version of its object."""
    return not found.own and served.serves(pair.record, found.request) and marks.is_made_for(pair.claim, found.request)


def _with_verdict(explanation: Explanation, verdict: RecordVerdict) -> Explanation:
    """Add the problem that no status reports. If DNS has shown it already, it needs no second step."""
    if verdict.step is None:
        return explanation
    explanation = replace(explanation, record=replace(explanation.record, problem=verdict.problem))
    is_shown = explanation.stopped is not None and verdict.step.id == "target"
    return explanation if is_shown else _add_steps(explanation, verdict.step)


def _add_steps(explanation: Explanation, *steps: Step) -> Explanation:
    return replace(explanation, steps=[*explanation.steps, *steps])


def _with_excuse(explanation: Explanation, excuse: Excuse) -> Explanation:
    """Return an explanation in which the RecordSet's refusal stops nothing."""
    kept = []
    for step in explanation.steps:
        if step.id not in {"policy", "provider", "grant", "hidden"}:
            kept.append(step)
        elif step.stops and excuse.verdict is Verdict.WORKS:
            kept.append(replace(step, result=ExplanationResult.INFO))
    summary = explanation.record.summary
    if excuse == UNMANAGED_TWIN and explanation.record.has_shared_answer:  # the status tells how to take it over
        kept.append(Step("provider", ExplanationResult.INFO, summary.message, summary.reason))
    result = ExplanationResult.UNKNOWN if excuse.verdict is Verdict.CANNOT_TELL else ExplanationResult.OK
    return replace(
        explanation,
        record=replace(explanation.record, problem=""),
        steps=[*kept, Step("answer", result, excuse.message)],
        excuse=excuse.verdict,
    )


def _explain_owner(pair: Pair, group: Group, view: View, subject: Subject, verdicts: VerdictsByName) -> Explanation:
    """Explain a RecordSet that owns a name and type, as far as the API server knows."""
    claim, record = pair
    reader = view.context.reader
    requests = [request for request in subject.find_requests(record.name) if served.serves(record, request)]
    own_verdicts = [verdict for verdict in verdicts.get(record.name, ()) if served.serves(record, verdict.request)]
    of_sources = list(served.list_findings(claim, requests, reader, own_verdicts))
    authors = served.list_authors(claim, requests, reader)
    asking = {request.source.key for request in subject.find_requests(record.name)}

    known = KnownPlaces() if record.summary.state is State.LIVE else view.context.places(record.owner.namespace)
    at_name = [other for _, other in view.at_name(record.zone, record.name)]
    refusal = refusals.advise(pair, view, known, at_name, authors)

    zone = view.zones.get(record.zone)
    steps = [
        *(finding.step for finding in of_sources),
        *list_steps(claim, record, zone, is_displaced=view.is_displaced(record.zone)),
        *refusal.steps,
        *relations.routing(record, [owner for _, owner in group.owners.values()]),
        *relations.child(record, view.zones),
        *relations.parent(zone, view.zones),
        *relations.following(record, view.zones),
    ]
    explanation = Explanation(
        record,
        steps,
        group.waiting_for(record),
        zone_missing=is_zone_missing(claim, zone),
        sources=authors,
        is_wanted=not marks.contributors(claim) or any(key in asking or not reader.has_seen(key) for key in authors),
        source_actions=[finding.action for finding in of_sources if finding.action],
        own_action=refusal.action,
        leaving_out=advise_leaving_out(claim),
        handover=handovers.advise_holder(record, view) if group.waiting_for(record) else None,
        was_published=record.is_published and claim.metadata.generation > 1,
        is_asked_for=any(_asks_for(request, record) for request in subject.find_requests(record.name)),
    )
    if zone is None:
        return replace(explanation, zone_unread=True)
    return replace(
        explanation,
        visibility=zone_facts.visibility(zone),
        paused=zone_facts.is_paused(zone),
        zone_deleted=zone.metadata.deleting,
        webhook_unreachable=WarningReason.WEBHOOK_UNREACHABLE in zone_facts.warnings(zone),
    )


def _asks_for(request: Request, record: ClaimedRecord) -> bool:
    is_of_same_team = request.source.key.namespace == record.owner.namespace
    return is_of_same_team and request.name == record.name and request.fits(record.type)


def _ask_dns(
    group: Group, own: Sequence[Explanation], view: View, servers: Sequence[str] | None
) -> tuple[list[Step], list[DnsAnswer]]:
    """Return the steps and answers of DNS. Query it once for all RecordSets of a group, unless `servers` is None."""
    if servers is None or not group.first.has_full_name:
        return [], []

    from kubectl_dns.shared.diagnosis import dns_queries  # noqa: PLC0415 — slow imports that --no-dns does not need

    zones = {place.zone: grants.as_zone(place.grant) for place in view.known if place.grant} | dict(view.zones)
    zone = zones.get(group.first.zone)
    is_live = any(explanation.stopped is None for explanation in own)
    siblings = [explanation.record for explanation in own[1:]]
    steps, heard = dns_queries.follow(group.first, zone, servers, live=is_live, siblings=siblings)
    if zone is not None:
        steps = [dns_queries.with_partners(step, zone, zones.values()) for step in steps]
    return steps, heard


def _is_answered(record: ClaimedRecord, heard: Sequence[DnsAnswer]) -> bool:
    from kubectl_dns.shared.diagnosis.answers import is_right  # noqa: PLC0415 — slow imports that --no-dns does not need

    return any(is_right([record], answer.values) for answer in heard if not (answer.error or answer.problem))
