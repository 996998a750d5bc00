"""Finds out why a name is live or not, and who can act."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.commands.explain import subjects
from kubectl_dns.commands.explain.sources import gateways, served, unserved
from kubectl_dns.commands.explain.sources.unserved import Unserved
from kubectl_dns.commands.explain.subjects import Subject
from kubectl_dns.objects import availability, claims, grants, problems, unclaimed, zone_facts
from kubectl_dns.objects.availability import Place
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.source_kinds import GATEWAY, Request
from kubectl_dns.shared.diagnosis import refusals, relations, targets
from kubectl_dns.shared.diagnosis.explanation import Explanation, ExplanationResult, Step, is_zone_missing, steps
from kubectl_dns.shared.diagnosis.groups import Group
from kubectl_dns.shared.diagnosis.offers import offer, type_to_offer, usual_type
from kubectl_dns.shared.diagnosis.results import Result
from kubectl_dns.shared.diagnosis.sources import excuses
from kubectl_dns.shared.diagnosis.sources.excuses import Excuse
from kubectl_dns.shared.diagnosis.sources.findings import Finding
from kubectl_dns.shared.diagnosis.view import View
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import ExitCode
from libdnsapi.api.reasons import WarningReason
from libdnsapi.api.states import State

if TYPE_CHECKING:
    from kubectl_dns.shared.diagnosis.dns_queries import DnsAnswer
    from kubectl_dns.shared.diagnosis.other_answers import OtherAnswer
    from kubectl_dns.shared.diagnosis.sources.verdicts import Verdict

Explained = tuple[Explanation, Sequence["DnsAnswer"]]
_OTHER_NAMESPACE = "If your objects are in another namespace, add --namespace."


@dataclass(frozen=True, slots=True)
class Diagnosis:
    """Everything that is known about a name."""

    name: str
    records: Sequence[Explained]
    requests: Sequence[Unserved]
    """The objects that ask for the name, but have no RecordSet."""
    offers: Sequence[str]
    """Whether the namespace may use the name, if nothing asks for it."""
    unread_kinds: Sequence[str]
    notes: Sequence[str]
    code: ExitCode
    others: Sequence["OtherAnswer"] = ()
    """What each Zone answers for a name without a RecordSet."""
    unmanaged: Sequence[ClaimedRecord] = ()


def diagnose(cluster: Cluster, view: View, name: str, type_: str, servers: Sequence[str] | None) -> Diagnosis:
    """Explain a name or an object. DNS is queried unless `servers` is None; if it is empty, at the Zone's servers."""
    namespace, reader, pairs = view.namespace, view.around.reader, view.pairs
    source = subjects.named_source(name, namespace, pairs, reader)
    if source is None:
        subject = subjects.of_name(name, type_, namespace, pairs, view.around, whole=view.whole)
    elif source.kind is GATEWAY:
        subject = subjects.of_gateway(source, type_, pairs)
    else:
        subject = subjects.of_source(source, type_, pairs, view.around)
    verdicts = _judge_requests(subject, view, servers)
    losses = _find_losses(subject, verdicts) if source else []
    subject = subject.without_foreign_records([verdict.request for verdict in losses])
    waiting = _without_record_set(subject, type_, view, verdicts)
    if source is not None and source.kind is GATEWAY:
        waiting += gateways.explain_names(source, {record.name for _, record in subject.found})
    waiting = [_with_answer(request, view, servers) for request in waiting]
    waiting += map(unserved.explain_loss, losses)
    places = availability.places_of(subject.name, view.known) if subject.name else []
    unmanaged = [one for place in places for one in view.inventory(place.zone).records if one.name == subject.name]
    unmanaged = [one for one in unmanaged if type_ in ("", one.type) or "CNAME" in {type_, one.type}]
    others = [] if subject.found or waiting else _find_answers(view, places, subject.name, type_, servers)
    offers = [_offer(cluster, one, subject.name, type_, namespace, unmanaged) for one in others]
    explained: list[Explained] = []
    for group in subject.groups:
        explained += _explain_group(group, subject, view, servers, verdicts)
    given_up = [explanation.record for explanation, _ in explained if not explanation.is_asked_for]
    notes = [*unclaimed.ways_back(given_up), *_notes(subject, view)]
    is_uncertain = any(one.excuse is Result.UNKNOWN for one, _ in explained)
    if source is not None:
        is_uncertain |= any(verdict.result is Result.UNKNOWN for verdict in verdicts)
    notes += [f"{one.name} {one.title} is unmanaged in Zone {'/'.join(one.zone)}: {one.shown}" for one in unmanaged]
    if not explained and not waiting:
        notes += _unclaimed(subject.name, namespace, view, others, offers)
        code = ExitCode.NO if view.whole and offers else ExitCode.UNKNOWN
    elif any(one.is_known_to_fail for one, _ in explained) or any(one.stopped for one in waiting):
        code = ExitCode.NO
    elif is_uncertain:
        code = ExitCode.UNKNOWN
    else:
        is_answered = any(verdict.result is Result.OTHER_RECORD for verdict in verdicts)
        needs_nothing = (source is not None or is_answered) and all(one.idle for one in waiting)
        code = ExitCode.DONE if explained or needs_nothing else ExitCode.UNKNOWN
    unread = [one.name for one in reader.unread]
    return Diagnosis(
        subjects.known_part(subject.name), explained, waiting, offers, unread, notes, code, others, unmanaged
    )


def _judge_requests(subject: Subject, view: View, servers: Sequence[str] | None) -> list["Verdict"]:
    """Return what the list of problems says of the requests."""
    requests = [request for request in subject.requests if request.outcome is not None]
    if not requests or not view.around.may_list:
        return []

    from kubectl_dns.shared.diagnosis.sources.verdicts import RequestCheck  # noqa: PLC0415 — slow imports for source objects only

    return [*map(RequestCheck(view, servers).judge, requests)]


def _find_losses(subject: Subject, verdicts: Sequence["Verdict"]) -> list["Verdict"]:
    """Return the requests that are not met, although their name has a RecordSet: it was made without their object."""
    without_any = subject.unserved
    losses = []
    for verdict in verdicts:
        is_unmet = verdict.result in {Result.MISSING, Result.UNKNOWN, Result.ON_ITS_WAY}
        if is_unmet and verdict.request not in without_any and not subject.has_own_record(verdict.request):
            losses.append(verdict)
    return losses


def _find_answers(
    view: View, places: Sequence[Place], name: str, type_: str, servers: Sequence[str] | None
) -> list["OtherAnswer"]:
    from kubectl_dns.shared.diagnosis.other_answers import find_answer  # noqa: PLC0415 — slow imports that a live name does not need

    asked = type_ or usual_type(name)
    return [find_answer(view, place, name, "" if asked == "A" and not type_ else asked, servers) for place in places]


def _with_answer(request: Unserved, view: View, servers: Sequence[str] | None) -> Unserved:
    """Add what answers for a name that an object asks for in vain."""
    is_open = not request.idle or request.result is Result.OTHER_RECORD
    places = availability.places_of(request.name, view.known) if request.name and is_open else []
    texts = (one.text for one in _find_answers(view, places, request.name, request.type, servers)) if places else ()
    found = [Finding(Step("answer", ExplanationResult.INFO, text)) for text in texts if text]
    return replace(request, findings=[*request.findings, *found])


def _offer(
    cluster: Cluster, found: "OtherAnswer", name: str, type_: str, namespace: str, unmanaged: Sequence[ClaimedRecord]
) -> str:
    """Say whether a namespace may use a name, unless the provider is known to have a record in the way."""
    place, asked = found.place, type_ or type_to_offer(name, found.place)
    if any(one.zone == place.zone and (one.type == asked or "CNAME" in {asked, one.type}) for one in unmanaged):
        return f"To adopt it, print its manifest: {spell_dns('import', zone='/'.join(place.zone))}"
    if found.is_delegated:
        return f"Resolvers would not see a record for it in {place}. Create it in the zone of that delegation."
    doubt = " Unless the answer is a wildcard's, its record is in the way: ask the Zone's owner." * found.is_unexplained
    return offer(cluster, name, asked, namespace, place) + doubt


def _without_record_set(subject: Subject, type_: str, view: View, verdicts: Sequence["Verdict"]) -> list[Unserved]:
    """Explain the objects that were written for a name, but have not led to a RecordSet of it."""
    found = [_explain_request(request, subject, view, verdicts) for request in subject.unserved]
    if subject.found or subject.is_object:
        return found
    found += unserved.misnamed(subject.name, type_, view.pairs, view.known)
    if found or not view.around.may_list:
        return found
    return [*unserved.from_events(subject.name, view.namespace, view.around.reader)]


def _explain_request(request: Request, subject: Subject, view: View, verdicts: Sequence["Verdict"]) -> Unserved:
    verdict = next((verdict for verdict in verdicts if verdict.request is request), None)
    found = unserved.explained(request, view.around, verdict)
    if verdict is not None and verdict.result is Result.OTHER_RECORD:
        return unserved.as_harmless(found, Result.OTHER_RECORD)
    if verdict is not None and verdict.result is Result.UNKNOWN:
        return unserved.as_uncertain(found)
    is_tls_wildcard = request.outcome is not None and request.outcome.is_tls_wildcard
    if is_tls_wildcard and subject.is_object and len(request.siblings) > 1:
        return unserved.as_harmless(found, Result.NOT_WANTED)
    return found


def _notes(subject: Subject, view: View) -> Iterator[str]:
    """Yield the lines about other objects that matter to a name."""
    shown = {one.zone for _, one in subject.found}
    yield from relations.undelegated(subject.name, (one for key, one in view.zones.items() if key not in shown))
    for key in subject.certificates[: served.SHOWN]:
        typed = spell_dns("explain", f"certificate/{key.name}", namespace=key.namespace)
        yield f"{key} is for this name, and is not issued. To see why: {typed}"
    if view.doubt and any(one.summary.state is State.REFUSED and not claims.has_name(c) for c, one in subject.found):
        yield f"{view.doubt} In a protected Zone, a refused RecordSet does not stop their deletion."


def _unclaimed(
    name: str, namespace: str, view: View, others: Sequence["OtherAnswer"], offers: Sequence[str]
) -> Iterator[str]:
    """Yield the lines for a name that nothing readable asks for."""
    if not view.around.may_list:
        yield f"You may not list RecordSets in {namespace}, so the owner of {name} is unknown. {_OTHER_NAMESPACE}"
        yield from offers
        return
    where = "in all namespaces" if view.whole else f"in {namespace}; you may not read the others"
    public = next((one.text for one in others if not one.place.private), "")
    private = [f"In {one.place}, {one.text}." for one in others if one.place.private and one.text]
    yield " ".join([f"No RecordSet asks for {name}" + (f": {public}." if public else f" {where}."), *private])
    for place in availability.places_of(name, view.known):
        if place.grant and (kept := place.grant.get("keptRecordSets")):
            yield f"An old record may answer here. {place} has {grants.describe_kept_records(kept)}"
    yield from offers or [availability.nowhere(view.known)]
    yield from (doubt for one in others if one.heard is None and (doubt := view.inventory(one.place.zone).doubt))
    if unread := ", ".join(one.name for one in view.around.reader.unread):
        yield f"You may not list these kinds in {namespace}: {unread}. If one asks for the name, add no RecordSet."
    if not view.whole:
        yield _OTHER_NAMESPACE
    if view.doubt:
        yield view.doubt


def _explain_group(
    group: Group, subject: Subject, view: View, servers: Sequence[str] | None, verdicts: Sequence["Verdict"]
) -> list[Explained]:
    """Explain the RecordSets of one name and type. One that is not live may need nobody."""
    own = _prepared(group, view, subject, verdicts)
    first = next(iter(group.owners.values()))
    excuse = excuses.find_excuse(first, view, servers)
    # Who asks for the wildcard by its name wants to know why it does not answer.
    if excuse is not None and (excuse.result is not Result.NOT_WANTED or subject.is_object):
        own = [_with_excuse(explanation, excuse) for explanation in own]
        if excuse.result is not Result.OTHER_RECORD or problems.meets_unmanaged_record(first[0], first[1].summary):
            return [(explanation, ()) for explanation in own]
    elif excuses.may_be_answered(first, view, servers):
        # The conflict keeps its step and its advice, since the record would follow no edit.
        doubt = Step("answer", ExplanationResult.UNKNOWN, "the unmanaged record in its way may have the same values")
        return [
            (replace(explanation, steps=[*explanation.steps, doubt], excuse=Result.UNKNOWN), ()) for explanation in own
        ]
    explained = [*_with_dns(group, own, view, servers)]
    if any(explanation.stopped for explanation, _ in explained):
        return explained
    if (dangling := targets.find_dangling_target(first, view, servers)) is None:
        return explained
    return [(replace(explanation, steps=[*explanation.steps, dangling]), heard) for explanation, heard in explained]


def _with_excuse(explanation: Explanation, excuse: Excuse) -> Explanation:
    """Return an explanation in which the RecordSet's refusal stops nothing."""
    kept = []
    for step in explanation.steps:
        if step.id not in {"policy", "provider", "grant"}:
            kept.append(step)
        elif step.stops and excuse.result is Result.OTHER_RECORD:
            kept.append(replace(step, result=ExplanationResult.INFO))
    result = ExplanationResult.UNKNOWN if excuse.result is Result.UNKNOWN else ExplanationResult.OK
    return replace(
        explanation,
        record=replace(explanation.record, problem=""),
        steps=[*kept, Step("answer", result, excuse.message)],
        excuse=excuse.result,
    )


def _prepared(group: Group, view: View, subject: Subject, verdicts: Sequence["Verdict"]) -> list[Explanation]:
    """Explain each RecordSet that owns a name and type, as far as the API server knows."""
    zones, around = view.zones, view.around
    zone, owners = zones.get(group.first.zone), [record for _, record in group.owners.values()]
    found = []
    for claim, record in group.owners.values():
        requests = [one for one in subject.requests if served.serves(record, one)]
        own_verdicts = [verdict for verdict in verdicts if served.serves(record, verdict.request)]
        before = [*served.findings(claim, requests, around.reader, own_verdicts)]
        authors = served.authors(claim, requests, around.reader)
        known = around.places(record.owner[0]) if record.summary.state is not State.LIVE else []
        refusal = refusals.advise((claim, record), view, known, around.records, authors)
        related = [*relations.routing(record, owners), *relations.child(record, zones), *relations.parent(zone, zones)]
        related += relations.following(record, zones)
        one = Explanation(
            record,
            [*(each.step for each in before), *steps(claim, record, zone), *refusal.steps, *related],
            group.waiting_for(record),
            zone_facts.visibility(zone) if zone else "",
            paused=zone is not None and zone_facts.is_paused(zone),
            zone_deleted=zone is not None and "deletionTimestamp" in zone["metadata"],
            zone_missing=is_zone_missing(claim, zone),
            webhook_unreachable=zone is not None and WarningReason.WEBHOOK_UNREACHABLE in zone_facts.warnings(zone),
            zone_unread=zone is None,
            sources=authors,
            source_actions=[each.action for each in before if each.action],
            own_action=refusal.action,
            is_asked_for=any(_asks_for(request, record) for request in subject.requests),
        )
        found.append(one)
    return found


def _asks_for(request: Request, record: ClaimedRecord) -> bool:
    return request.source.key.namespace == record.owner[0] and request.name == record.name and request.fits(record.type)


def _with_dns(
    group: Group, own: Sequence[Explanation], view: View, servers: Sequence[str] | None
) -> Iterator[Explained]:
    """Add the answers of DNS. Query it once for all RecordSets of a group, or never if `servers` is None."""
    asked, heard = list[Step](), list["DnsAnswer"]()
    if servers is not None and group.first.has_full_name:
        from kubectl_dns.shared.diagnosis import dns_queries  # noqa: PLC0415 — slow imports that --no-dns does not need

        live, siblings = any(one.stopped is None for one in own), [one.record for one in own[1:]]
        known = {one.zone: grants.as_zone(one.grant) for one in view.known if one.grant} | dict(view.zones)
        zone = known.get(group.first.zone)
        asked, heard = dns_queries.follow(group.first, zone, servers, live=live, siblings=siblings)
        asked = [dns_queries.with_partners(one, zone, known.values()) for one in asked] if zone else asked
    shared = [*asked, *relations.covering(group.first, view.zones, view.around.records)]
    for one in own:
        yield replace(one, steps=[*one.steps, *shared], answered=bool(heard) and _is_answered(one.record, heard)), heard


def _is_answered(record: ClaimedRecord, heard: Sequence["DnsAnswer"]) -> bool:
    from kubectl_dns.shared.diagnosis.answers import is_right  # noqa: PLC0415 — slow imports that --no-dns does not need

    return any(is_right([record], one.values) for one in heard if not (one.error or one.problem))
