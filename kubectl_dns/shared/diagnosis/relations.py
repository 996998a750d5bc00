"""Steps about other objects: the members of a group, both sides of a delegation, and private Zones above a name."""

from collections.abc import Iterable, Iterator, Mapping, Sequence

from kubectl_dns.objects import claims, followers, members, zone_facts
from kubectl_dns.objects.availability import places
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult, Step
from kubectl_dns.terminal.output import count
from libdnsapi.api._domains import is_subdomain
from libdnsapi.api.reasons import WarningReason
from libdnsapi.api.states import CONDITIONS, summarise


def routing(record: ClaimedRecord, group: Sequence[ClaimedRecord]) -> Iterator[Step]:
    """Yield a step that describes a record set's routing policy. `group` has its group's members in this cluster."""
    if not record.set_identifier:
        return
    check = f", health check {record.routing[members.HEALTH_CHECK]}" if members.HEALTH_CHECK in record.routing else ""
    message = (
        f"{members.described(record.routing) or 'no policy'}{check}; {count(len(group), 'member')} in this cluster"
    )
    if all(one.routing.get("weight") == 0 for one in group):
        message += ". If no other cluster has a member with a weight, weight 0 gets traffic, too"
    yield Step("routing", ExplanationResult.INFO, message)


def child(record: ClaimedRecord, zones: Mapping[ZoneKey, Document]) -> Iterator[Step]:
    """Yield the step for the child Zone of an NS or DS RecordSet. It never blocks: the last values stay published."""
    if record.from_zone is None:
        return
    if (zone := zones.get(record.from_zone)) is None:
        message = f"it follows Zone {'/'.join(record.from_zone)}, which does not exist or which you may not read"
        yield Step("child", ExplanationResult.UNKNOWN, message)
        return
    state, servers = summarise(zone, CONDITIONS["Zone"]).state, ", ".join(zone_facts.name_servers(zone))
    message = f"it follows {zone_facts.title(zone)} ({zone['spec']['domainName']}, {state})"
    said = f"which has {servers or 'no name servers'}"
    if record.type == "DS":
        signing = zone_facts.signing(zone)
        said = f"whose signing is {signing.state}. {signing.message}" if signing else "which reports no signing"
    yield Step("child", ExplanationResult.INFO, f"{message}, {said}")


def parent(zone: Document | None, zones: Mapping[ZoneKey, Document]) -> Iterator[Step]:
    """Yield a step if the Zone above does not send all resolvers to this Zone."""
    if zone is not None and (message := zone_facts.warnings(zone).get(WarningReason.NOT_DELEGATED)):
        result = ExplanationResult.FAIL if zone_facts.is_undelegated(zone, zones.values()) else ExplanationResult.INFO
        yield Step("parent", result, message, WarningReason.NOT_DELEGATED)


def following(record: ClaimedRecord, zones: Mapping[ZoneKey, Document]) -> Iterator[Step]:
    """Yield a copy's original, and the state of each follower that has or gets the record. They never block."""
    if record.original:
        yield Step("copy", ExplanationResult.INFO, f"core copies it from RecordSet {record.original}; edit that one")
    for key, zone in zones.items():
        if (found := followers.progress(zone)) and record.zone in {key, found.leader}:
            yield Step(
                "follower", ExplanationResult.INFO if found.is_behind else ExplanationResult.OK, found.as_line(zone)
            )


def undelegated(name: str, zones: Iterable[Document]) -> Iterator[str]:
    """Yield the warning of each Zone that contains a name and is not delegated."""
    for zone in zones:
        message = zone_facts.warnings(zone).get(WarningReason.NOT_DELEGATED)
        if message and is_subdomain(name, zone["spec"]["domainName"]):
            yield f"{zone_facts.title(zone)} has the warning {WarningReason.NOT_DELEGATED}: {message}"


def covering(
    record: ClaimedRecord, zones: Mapping[ZoneKey, Document], records: Sequence[ClaimedRecord]
) -> Iterator[Step]:
    """Yield the private Zones that answer for a public name inside their networks."""
    own = zones.get(record.zone)
    if own is None or zone_facts.is_private(own):
        return
    for zone in zones.values():
        if zone_facts.is_private(zone) and is_subdomain(record.name, zone["spec"]["domainName"]):
            inside = [one for one in records if one.zone == claims.key_of(zone)]
            message = f"{zone_facts.title(zone)} covers this name in its networks: {_answer(record, zone, inside)}"
            yield Step("private", ExplanationResult.INFO, message)


def _answer(record: ClaimedRecord, zone: Document, inside: Sequence[ClaimedRecord]) -> str:
    from kubectl_dns.shared.diagnosis.lookup import PublishedZone, describe  # noqa: PLC0415 — slow imports, rarely needed

    named = [one for one in inside if one.name == record.name]
    if same := next((one for one in named if one.type == record.type or "CNAME" in {one.type, record.type}), None):
        return "it has a copy" if same.is_copy else f"there, RecordSet {'/'.join(same.owner)} asks for it"
    other = describe(PublishedZone(places([zone], ())[0], inside).predict(record.name, record.type), is_certain=False)
    return other or f"you can see no RecordSet for its {record.type} record there, so clients may get no answer"
