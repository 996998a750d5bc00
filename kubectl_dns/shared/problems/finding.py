"""Collects the problems of RecordSets and of source objects. Events expire, so they only add to what is found."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from kubectl_dns.objects import active_passive, availability, zone_facts
from kubectl_dns.objects.source_kinds import CERTIFICATE, KINDS, SourceName
from kubectl_dns.shared.diagnosis import refusals, relations, targets
from kubectl_dns.shared.diagnosis.explanation import (
    Action,
    Explanation,
    ExplanationResult,
    Step,
    is_zone_missing,
    steps,
)
from kubectl_dns.shared.diagnosis.groups import Pair
from kubectl_dns.shared.diagnosis.results import Result
from kubectl_dns.shared.diagnosis.sources import excuses, marks
from kubectl_dns.shared.diagnosis.view import View
from kubectl_dns.shared.problems.model import Doubt, Problem, ProblemList
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi.api._active_passive import Role
from libdnsapi.api._dnssec import SigningState
from libdnsapi.api.advice import AUTHOR, ZONE_OWNER
from libdnsapi.api.reasons import WarningReason
from libdnsapi.api.states import State


def find_problems(
    view: View, namespace: str, servers: Sequence[str] | None = None, *, with_copies: bool = False
) -> ProblemList:
    """Return the problems of a namespace, or for "" of all that may be read.

    Unless `servers` is None, DNS decides what the cluster cannot: those servers, or else each Zone's own.
    """
    pairs = [pair for pair in view.pairs if namespace in ("", pair[1].owner[0])]
    of_records = _check_records([pair for pair in pairs if with_copies or not pair[1].is_copy], view, servers)
    of_requests = _check_requests(view, namespace, servers)
    items = [*of_records.items, *_find_zone_problems(view, namespace), *of_requests.items]
    return ProblemList(
        items=sorted(items, key=lambda problem: (problem.actor, problem.name.split(".")[::-1], problem.type)),
        doubts=[*of_records.doubts, *of_requests.doubts],
        unread=[*_find_unread_kinds(view, namespace)],
        limits=[*_find_closed_zones(view, pairs)],
        verdicts=of_requests.verdicts,
        excuses=of_records.excuses,
    )


def _check_records(pairs: Sequence[Pair], view: View, servers: Sequence[str] | None) -> ProblemList:
    """Return the problems of RecordSets. One that is not live is none while DNS gives its values."""
    items = []
    doubts = []
    excused = {}
    for claim, record in pairs:
        subject = next(iter(marks.contributors(claim)), SourceName("RecordSet", *record.owner))
        if excuse := excuses.find_excuse((claim, record), view, servers):
            excused[record.owner] = excuse
            if excuse.result is Result.UNKNOWN:
                doubts.append(Doubt(subject, record.name, record.zone, excuse.message))
        elif record.problem:
            items.append(_explain_record((claim, record), view))
            if excuses.may_be_answered((claim, record), view, servers):
                message = "the unmanaged record in its way may have the same values"
                doubts.append(Doubt(subject, record.name, record.zone, message, needs_dns=servers is None))
        elif step := targets.find_dangling_target((claim, record), view, servers):
            items.append(_explain_record((claim, replace(record, problem=step.reason)), view, step))
    return ProblemList(items, doubts, excuses=excused)


def _check_requests(view: View, namespace: str, servers: Sequence[str] | None) -> ProblemList:
    """Return the requests of source objects that get no record, or keep an outdated one."""
    sources = view.around.sources(namespace or view.namespace, everywhere=not namespace)
    sources = [source for source in sources if source.kind is not CERTIFICATE]
    if not sources:
        return ProblemList()

    from kubectl_dns.shared.diagnosis.sources.verdicts import RequestCheck  # noqa: PLC0415 — slow imports for source objects only

    check = RequestCheck(view, servers)
    verdicts = [check.judge(request) for request in view.around.requests(sources)]
    items = []
    doubts = []
    for verdict in verdicts:
        request = verdict.request
        places = availability.places_of(request.name, view.known)
        zone = places[0].zone if places else None
        if verdict.finding is None or view.chosen not in (None, zone):
            continue
        if verdict.result is Result.UNKNOWN or verdict.needs_dns:
            doubts.append(Doubt(request.source.key, request.name, zone, verdict.message, verdict.needs_dns))
        if verdict.result is Result.UNKNOWN:
            continue
        action = verdict.finding.action or Action(AUTHOR, "")
        problem = Problem(
            request.source.key, request.name, request.type, zone, verdict.reason, verdict.message, action.who
        )
        items.append(replace(problem, next_step=action.text))
    return ProblemList(items, doubts, verdicts=verdicts)


def _explain_record(pair: Pair, view: View, *more_steps: Step) -> Problem:
    """Explain a record's problem in one sentence. It makes no request for it, so it suits long lists."""
    claim, record = pair
    zone = view.zones.get(record.zone)
    sources = marks.contributors(claim)
    beside = [other for _, other in view.at_name(record.zone, record.name)]
    found = Explanation(
        record,
        [*steps(claim, record, zone), *relations.parent(zone, view.zones), *more_steps],
        zone_missing=is_zone_missing(claim, zone),
        zone_unread=zone is None,
        sources=sources,
        own_action=refusals.advise(pair, view, view.known, beside, sources).action,
    )
    is_about_zone = record.problem == WarningReason.NOT_DELEGATED or record.summary.state is State.HELD
    actions = found.actions or [Action(ZONE_OWNER if is_about_zone else AUTHOR, "")]
    action = actions[-1 if record.due_at else 0]  # the first advice for a waiting deletion is the way back
    step = found.stopped or next((one for one in found.steps if one.result is ExplanationResult.WARN), None)
    message = step.message if step else record.summary.message
    subject = SourceName("RecordSet", *record.owner)
    problem = Problem(subject, record.name, record.title, record.zone, record.problem, message, action.who, record)
    return replace(problem, sources=sources, next_step=action.text)


def _find_zone_problems(view: View, namespace: str) -> Iterator[Problem]:
    """Yield one problem for a Zone that nobody publishes or validators may refuse. All its names fail alike."""
    for key, zone in view.zones.items():
        if namespace not in ("", key[0]) or view.chosen not in (None, key):
            continue
        subject, domain = SourceName("Zone", *key), zone["spec"]["domainName"]
        if (role := active_passive.read_role(zone)) and role["role"] != Role.ACTIVE and "active" not in role:
            advice = f"No cluster is known to publish it. To use this one: {spell_dns('activate', '/'.join(key))}"
            yield Problem(
                subject,
                domain,
                "",
                key,
                "NoActiveCluster",
                active_passive.warn_of_other_group(role) or advice,
                ZONE_OWNER,
            )
        signing = zone_facts.signing(zone)
        fails = signing is not None and signing.state == SigningState.FAILING
        reason = (WarningReason.SIGNING_STALLED if fails else WarningReason.UNSIGNED_FOLLOWER).value
        if text := zone_facts.warnings(zone).get(reason):
            yield Problem(subject, domain, "DS", key, reason, text, ZONE_OWNER)


def _find_unread_kinds(view: View, namespace: str) -> Iterator[str]:
    reader, kinds = view.around.reader, (kind for kind in KINDS if kind is not CERTIFICATE)
    if unread := ", ".join(kind.name for kind in kinds if reader.listed(kind.group, kind.resource, namespace) is None):
        yield f"Not checked, because you may not list them in {namespace or 'all namespaces'}: {unread}."


def _find_closed_zones(view: View, pairs: Sequence[Pair]) -> Iterator[str]:
    if closed := sorted({record.zone for _, record in pairs if record.is_published} - view.zones.keys()):
        names = ", ".join("/".join(key) for key in closed[:3]) + " and others" * bool(closed[3:])
        yield f"Not checked, because you may not read the Zone: the delegation and signing of {names}."
