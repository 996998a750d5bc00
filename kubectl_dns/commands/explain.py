"""`kubectl dns explain`: why a name is live or not, and who can act."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

import click

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.explain import availability, refusals, relations, report, subjects
from kubectl_dns.explain.availability import Place
from kubectl_dns.explain.explanation import Explanation, Step, is_zone_missing, steps
from kubectl_dns.explain.groups import Group, Pair
from kubectl_dns.explain.offers import offer, usual_type
from kubectl_dns.explain.sources import marks, served, unserved
from kubectl_dns.explain.sources.reading import SourceReader
from kubectl_dns.explain.sources.unserved import Surroundings, Unserved
from kubectl_dns.explain.subjects import Subject
from kubectl_dns.inputs import typed_names
from kubectl_dns.inputs.options import FULL_NAME, ZONE, ConnectionOptions, connected, namespace_of
from kubectl_dns.inputs.options import output as output_option
from kubectl_dns.objects import claims, unclaimed, zone_facts
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.objects.waiting import beside
from kubectl_dns.terminal import output
from kubectl_dns.terminal.errors import FORBIDDEN, ExitCode, RequestError
from libdnsapi.api.reasons import WarningReason
from libdnsapi.api.states import State

if TYPE_CHECKING:
    from kubectl_dns.explain.dns_queries import DnsAnswer

Explained = tuple[Explanation, Sequence["DnsAnswer"]]
_OTHER_NAMESPACE = "If your objects are in another namespace, add --namespace."


@dataclass(frozen=True, slots=True)
class _View:
    """What the user may read. `pairs` and `known` have only the Zone of `--zone`."""

    around: Surroundings
    zones: Mapping[ZoneKey, Document]
    pairs: Sequence[Pair]
    known: Sequence[Place]
    whole: bool
    """True if it has the RecordSets of all namespaces."""
    doubt: str
    """Why waiting records can be missing, or ""."""


@click.command
@click.argument("name", type=FULL_NAME, metavar="NAME")
@click.argument("type_", metavar="[TYPE]", required=False)
@click.option("--zone", type=ZONE, metavar="[NAMESPACE/]ZONE", help="Use only this Zone, if several contain the name.")
@click.option("--dns/--no-dns", "ask", default=True, show_default=True, help="Query the name servers and the resolver.")
@click.option("--name-server", "servers", multiple=True, metavar="HOST[:PORT]", help="Query this name server instead.")
@output_option("text", "json", "yaml")
@connected
def command(  # noqa: PLR0913 — one argument an option
    connection: ConnectionOptions,
    *,
    name: str,
    type_: str | None,
    zone: str | None,
    ask: bool,
    servers: tuple[str, ...],
    shape: str,
) -> int:
    """Say why NAME is live or not, and who can act.

    NAME is a full name such as www.example.com, an IP address for its reverse name, a RecordSet (rset/OBJECT or
    NAMESPACE/OBJECT), or an object that asks for names, such as ingress/OBJECT, httproute/OBJECT, service/OBJECT,
    dnsendpoint/OBJECT or certificate/OBJECT.

    Each Zone, type and set identifier of the name is explained separately. Exit status: 0 all are live, 1 one is not
    live, 2 unknown.
    """
    namespace, kind = namespace_of(connection), (type_ or "").upper()
    with connection.open() as cluster:
        view = _read(cluster, namespace, zone)
        reader, pairs = view.around.reader, view.pairs
        if source := subjects.named_source(name, namespace, pairs, reader):
            subject = subjects.of_source(source, kind, pairs)
        else:
            subject = subjects.of_name(name, kind, namespace, pairs, reader, whole=view.whole)
        waiting = _without_record_set(subject, kind, namespace, view)
        prepared = [(group, _prepared(group, view, subject)) for group in subject.groups]
        places = [] if subject.found or waiting else availability.places_of(subject.name, view.known)
        offers = [offer(cluster, subject.name, kind or usual_type(subject.name), namespace, one) for one in places]
    explained = [one for group, own in prepared for one in _with_dns(group, own, view, servers if ask else None)]
    unread = [one.name for one in reader.unread]
    _print(explained, waiting, {"name": subjects.known_part(subject.name), "unreadKinds": unread}, offers, shape)
    for text in (*unclaimed.ways_back(one.record for one, _ in explained), *_notes(subject, view)):
        output.say(text)
    if not explained and not waiting:
        for text in _unclaimed(subject.name, namespace, view, offers):
            output.say(text)
        return ExitCode.NO if view.whole and offers else ExitCode.UNKNOWN
    if any(one.stopped for one, _ in explained) or any(one.stopped for one in waiting):
        return ExitCode.NO
    return ExitCode.DONE if explained or (source and all(one.idle for one in waiting)) else ExitCode.UNKNOWN


def _read(cluster: Cluster, namespace: str, zone: str | None) -> _View:
    reader = SourceReader(cluster)
    listed, whole = claims.widest(cluster, "recordsets", namespace)
    may_list = whole or bool(listed) or _may_list(cluster, namespace)
    chosen = typed_names.find_zone(cluster, zone, namespace, listed=listed) if zone else None
    zones, has_all_zones = _zones(cluster, namespace, chosen)
    seen = availability.places(list(zones.values()), listed, reader.granted(namespace))
    domains = {one.zone: one.domain for one in seen}
    visible = unclaimed.visible(cluster, "" if whole else namespace, chosen[0] if chosen else namespace)
    shown = listed + beside(listed, visible.records)
    every = [(one, marks.with_full_name(one, claims.record(one, domains, zones))) for one in shown]
    around = Surroundings(reader, [*zones.values()], listed, [one for _, one in every], has_all_zones, may_list)
    pairs = [pair for pair in every if chosen in (None, pair[1].zone)]
    return _View(around, zones, pairs, [one for one in seen if chosen in (None, one.zone)], whole, visible.doubt)


def _without_record_set(subject: Subject, type_: str, namespace: str, view: _View) -> list[Unserved]:
    """Explain the objects that were written for a name, but have not led to a RecordSet of it."""
    found = [unserved.explained(one, view.around) for one in subject.unserved]
    if subject.found or subject.is_object:
        return found
    found += unserved.misnamed(subject.name, type_, view.pairs, view.known)
    if found or not view.around.may_list:
        return found
    return [*unserved.from_events(subject.name, namespace, view.around.reader)]


def _notes(subject: Subject, view: _View) -> Iterator[str]:
    """Yield the lines about other objects that matter to a name."""
    shown = {one.zone for _, one in subject.found}
    yield from relations.undelegated(subject.name, (one for key, one in view.zones.items() if key not in shown))
    for key in subject.certificates[: served.SHOWN]:
        typed = f"kubectl dns explain certificate/{key.name} --namespace {key.namespace}"
        yield f"{key} is for this name, and is not issued. To see why: {typed}"
    if view.doubt and any(one.summary.state is State.REFUSED and not claims.has_name(c) for c, one in subject.found):
        yield f"{view.doubt} In a protected Zone, a refused RecordSet does not stop their deletion."


def _unclaimed(name: str, namespace: str, view: _View, offers: Sequence[str]) -> Iterator[str]:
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


def _may_list(cluster: Cluster, namespace: str) -> bool:
    try:
        cluster.list("recordsets", namespace)
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
        return False
    return True


def _zones(cluster: Cluster, namespace: str, chosen: ZoneKey | None) -> tuple[dict[ZoneKey, Document], bool]:
    """Return the Zones that may be read, and whether these are all. Raises if the chosen one does not exist."""
    found, whole = claims.widest(cluster, "zones", namespace)
    try:
        found += [cluster.get("zones", chosen[1], chosen[0])] if chosen else []
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
    return {claims.key_of(one): one for one in found}, whole


def _prepared(group: Group, view: _View, subject: Subject) -> list[Explanation]:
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
    group: Group, own: Sequence[Explanation], view: _View, servers: Sequence[str] | None
) -> Iterator[Explained]:
    """Add the answers of DNS. Query it once for all RecordSets of a group, or never if `servers` is None."""
    asked, heard = list[Step](), list["DnsAnswer"]()
    if servers is not None and group.first.has_full_name:
        from kubectl_dns.explain import dns_queries  # noqa: PLC0415 — slow imports that --no-dns does not need

        live, siblings = any(one.stopped is None for one in own), [one.record for one in own[1:]]
        zone = view.zones.get(group.first.zone)
        asked, heard = dns_queries.follow(group.first, zone, servers, live=live, siblings=siblings)
    shared = [*asked, *relations.covering(group.first, view.zones, view.around.records)]
    for one in own:
        yield replace(one, steps=[*one.steps, *shared], answered=bool(heard) and _is_answered(one.record, heard)), heard


def _is_answered(record: ClaimedRecord, heard: Sequence["DnsAnswer"]) -> bool:
    from kubectl_dns.explain.answers import is_right  # noqa: PLC0415 — slow imports that --no-dns does not need

    return any(is_right([record], one.values) for one in heard)


def _print(
    explained: Sequence[Explained], waiting: Sequence[Unserved], head: Document, offers: Sequence[str], shape: str
) -> None:
    if shape == "json":
        records = [report.as_json(*one) for one in explained]
        first = next((one for one in records if not one["live"]), records[0] if records else {})
        lists = {"records": records, "requests": [report.request_as_json(one) for one in waiting]}
        output.document("Explanation", {**first, **head, **lists, "offer": " ".join(offers) or None})
        return
    several = len({one.record.zone for one, _ in explained}) > 1
    for one, _ in explained:
        report.show(one, with_zone=several or one.visibility == zone_facts.PRIVATE)
    for request in waiting:
        report.show_request(request)
