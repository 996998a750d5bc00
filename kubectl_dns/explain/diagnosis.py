"""Finds out why a name is live or not, and who can act."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, NamedTuple

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.explain import availability, refusals, relations, subjects
from kubectl_dns.explain.explanation import Explanation, ExplanationResult, Step, is_zone_missing, steps
from kubectl_dns.explain.groups import Group, Pair
from kubectl_dns.explain.offers import offer, usual_type
from kubectl_dns.explain.sources import marks, served, unserved
from kubectl_dns.explain.sources.unserved import Unserved
from kubectl_dns.explain.subjects import Subject
from kubectl_dns.explain.view import View
from kubectl_dns.objects import claims, unclaimed, zone_facts
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.terminal.errors import ExitCode
from libdnsapi.api.advice import AUTHOR, ZONE_OWNER
from libdnsapi.api.reasons import WarningReason
from libdnsapi.api.states import State

if TYPE_CHECKING:
    from kubectl_dns.explain.dns_queries import DnsAnswer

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


def diagnose(cluster: Cluster, view: View, name: str, type_: str, servers: Sequence[str] | None) -> Diagnosis:
    """Explain a name or an object. DNS is queried unless `servers` is None; if it is empty, at the Zone's servers."""
    namespace, reader, pairs = view.namespace, view.around.reader, view.pairs
    if source := subjects.named_source(name, namespace, pairs, reader):
        subject = subjects.of_source(source, type_, pairs)
    else:
        subject = subjects.of_name(name, type_, namespace, pairs, reader, whole=view.whole)
    waiting = _without_record_set(subject, type_, namespace, view)
    places = [] if subject.found or waiting else availability.places_of(subject.name, view.known)
    offers = [offer(cluster, subject.name, type_ or usual_type(subject.name), namespace, one) for one in places]
    prepared = [(group, _prepared(group, view, subject)) for group in subject.groups]
    explained = [one for group, own in prepared for one in _with_dns(group, own, view, servers)]
    notes = [*unclaimed.ways_back(one.record for one, _ in explained), *_notes(subject, view)]
    if not explained and not waiting:
        notes += _unclaimed(subject.name, namespace, view, offers)
        code = ExitCode.NO if view.whole and offers else ExitCode.UNKNOWN
    elif any(one.stopped for one, _ in explained) or any(one.stopped for one in waiting):
        code = ExitCode.NO
    else:
        code = ExitCode.DONE if explained or (source and all(one.idle for one in waiting)) else ExitCode.UNKNOWN
    unread = [one.name for one in reader.unread]
    return Diagnosis(subjects.known_part(subject.name), explained, waiting, offers, unread, notes, code)


class Problem(NamedTuple):
    """A record that needs a person, with who should act first."""

    actor: str
    why: str
    record: ClaimedRecord


def problem_of(pair: Pair, view: View) -> Problem:
    """Explain a record's problem in one sentence. It makes no request, so it suits long lists."""
    claim, record = pair
    zone, source = view.zones.get(record.zone), next(iter(marks.contributors(claim)), None)
    found = Explanation(
        record,
        [*steps(claim, record, zone), *relations.parent(zone, view.zones)],
        zone_missing=is_zone_missing(claim, zone),
        own_action=refusals.of(pair, view.known, (), source).action,
    )
    is_about_zone = record.problem == WarningReason.NOT_DELEGATED or record.summary.state is State.HELD
    actors = [one.who for one in found.actions] or [ZONE_OWNER if is_about_zone else AUTHOR]
    step = found.stopped or next((one for one in found.steps if one.result is ExplanationResult.WARN), None)
    # The first advice for a waiting deletion is the way back.
    return Problem(actors[-1 if record.due_at else 0], step.message if step else record.summary.message, record)


def _without_record_set(subject: Subject, type_: str, namespace: str, view: View) -> list[Unserved]:
    """Explain the objects that were written for a name, but have not led to a RecordSet of it."""
    found = [unserved.explained(one, view.around) for one in subject.unserved]
    if subject.found or subject.is_object:
        return found
    found += unserved.misnamed(subject.name, type_, view.pairs, view.known)
    if found or not view.around.may_list:
        return found
    return [*unserved.from_events(subject.name, namespace, view.around.reader)]


def _notes(subject: Subject, view: View) -> Iterator[str]:
    """Yield the lines about other objects that matter to a name."""
    shown = {one.zone for _, one in subject.found}
    yield from relations.undelegated(subject.name, (one for key, one in view.zones.items() if key not in shown))
    for key in subject.certificates[: served.SHOWN]:
        typed = f"kubectl dns explain certificate/{key.name} --namespace {key.namespace}"
        yield f"{key} is for this name, and is not issued. To see why: {typed}"
    if view.doubt and any(one.summary.state is State.REFUSED and not claims.has_name(c) for c, one in subject.found):
        yield f"{view.doubt} In a protected Zone, a refused RecordSet does not stop their deletion."


def _unclaimed(name: str, namespace: str, view: View, offers: Sequence[str]) -> Iterator[str]:
    """Yield the lines for a name that nothing readable asks for."""
    if not view.around.may_list:
        yield f"You may not list RecordSets in {namespace}, so the owner of {name} is unknown. {_OTHER_NAMESPACE}"
        yield from offers
        return
    where = "in all namespaces" if view.whole else f"in {namespace}; you may not read the others"
    yield availability.nobody(name, [one for _, one in view.pairs], where, [one for one in view.known if one.private])
    yield from offers or [availability.nowhere(view.known)]
    if unread := ", ".join(one.name for one in view.around.reader.unread):
        yield f"You may not list these kinds in {namespace}: {unread}. If one asks for the name, add no RecordSet."
    if not view.whole:
        yield _OTHER_NAMESPACE
    if view.doubt:
        yield view.doubt


def _prepared(group: Group, view: View, subject: Subject) -> list[Explanation]:
    """Explain each RecordSet that owns a name and type, as far as the API server knows."""
    zones, around = view.zones, view.around
    zone, owners = zones.get(group.first.zone), [record for _, record in group.owners.values()]
    found = []
    for claim, record in group.owners.values():
        requests = [one for one in subject.requests if served.serves(record, one)]
        before, authors = (
            [*served.findings(claim, requests, around.reader)],
            served.authors(claim, requests, around.reader),
        )
        known = around.places(record.owner[0]) if record.summary.state is not State.LIVE else []
        refusal = refusals.of((claim, record), known, around.records, next(iter(authors), None))
        related = [*relations.routing(record, owners), *relations.child(record, zones), *relations.parent(zone, zones)]
        related += relations.following(record, zones)
        one = Explanation(
            record,
            [*(each.step for each in before), *steps(claim, record, zone), *refusal.steps, *related],
            group.waiting_for(record),
            zone_facts.visibility(zone) if zone else "",
            paused=zone is not None and zone_facts.is_paused(zone),
            zone_missing=is_zone_missing(claim, zone),
            webhook_unreachable=zone is not None and WarningReason.WEBHOOK_UNREACHABLE in zone_facts.warnings(zone),
            sources=authors,
            source_actions=[each.action for each in before if each.action],
            own_action=refusal.action,
        )
        found.append(one)
    return found


def _with_dns(
    group: Group, own: Sequence[Explanation], view: View, servers: Sequence[str] | None
) -> Iterator[Explained]:
    """Add the answers of DNS. Query it once for all RecordSets of a group, or never if `servers` is None."""
    asked, heard = list[Step](), list["DnsAnswer"]()
    if servers is not None and group.first.has_full_name:
        from kubectl_dns.explain import dns_queries  # noqa: PLC0415 — slow imports that --no-dns does not need

        live, siblings = any(one.stopped is None for one in own), [one.record for one in own[1:]]
        zone = view.zones.get(group.first.zone)
        asked, heard = dns_queries.follow(group.first, zone, servers, live=live, siblings=siblings)
        asked = [dns_queries.with_partners(one, zone, view.zones.values()) for one in asked] if zone else asked
    shared = [*asked, *relations.covering(group.first, view.zones, view.around.records)]
    for one in own:
        yield replace(one, steps=[*one.steps, *shared], answered=bool(heard) and _is_answered(one.record, heard)), heard


def _is_answered(record: ClaimedRecord, heard: Sequence["DnsAnswer"]) -> bool:
    from kubectl_dns.explain.answers import is_right  # noqa: PLC0415 — slow imports that --no-dns does not need

    return any(is_right([record], one.values) for one in heard if not (one.error or one.problem))
