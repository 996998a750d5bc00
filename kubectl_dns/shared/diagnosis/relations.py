"""Steps about other objects: the members of a group, both sides of a delegation, and private Zones above a name."""

from collections.abc import Iterable, Iterator, Mapping, Sequence

from kubectl_dns.objects import followers, members, zone_facts
from kubectl_dns.objects.availability import places
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.models import Zone
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult, Step
from kubectl_dns.shared.diagnosis.record_index import RecordIndex
from kubectl_dns.terminal.output import count
from libdnsapi.api.domains import is_subdomain
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import WarningReason
from libdnsapi.api.status.states import CONDITIONS, summarise
from libdnsapi.dns.exclusions import dns_excludes


def routing(record: ClaimedRecord, group: Sequence[ClaimedRecord]) -> Iterator[Step]:
    """Yield a step that describes a record set's routing policy. `group` has its group's members in this cluster."""
    if not record.set_identifier:
        return
    message = members.described(record.routing) or "no policy"
    if members.HEALTH_CHECK in record.routing:
        message += f", health check {record.routing[members.HEALTH_CHECK]}"
    message += f"; {count(len(group), 'member')} in this cluster"
    if all(member.routing.get("weight") == 0 for member in group):
        message += ". If no other cluster has a member with a weight, weight 0 gets traffic, too"
    yield Step("routing", ExplanationResult.INFO, message)


def child(record: ClaimedRecord, zones: Mapping[ObjectKey, Zone]) -> Iterator[Step]:
    """Yield the step for the child Zone of an NS or DS RecordSet. It never blocks: the last values stay published."""
    if record.from_zone is None:
        return
    if (zone := zones.get(record.from_zone)) is None:
        message = f"it follows Zone {record.from_zone}, which does not exist or which you may not read"
        yield Step("child", ExplanationResult.UNKNOWN, message)
        return
    state = summarise(zone.document, CONDITIONS["Zone"]).state
    message = f"it follows {zone_facts.title(zone)} ({zone.spec.domain_name}, {state})"
    if record.type != "DS":
        offered = f"which has {', '.join(zone_facts.name_servers(zone)) or 'no name servers'}"
    elif signing := zone_facts.signing(zone):
        offered = f"whose signing is {signing.state}. {signing.message}"
    else:
        offered = "which reports no signing"
    yield Step("child", ExplanationResult.INFO, f"{message}, {offered}")


def parent(zone: Zone | None, zones: Mapping[ObjectKey, Zone]) -> Iterator[Step]:
    """Yield a step if the Zone above does not send all resolvers to this Zone."""
    if zone is not None and (message := zone_facts.warnings(zone).get(WarningReason.NOT_DELEGATED)):
        result = ExplanationResult.FAIL if zone_facts.is_undelegated(zone, zones.values()) else ExplanationResult.INFO
        yield Step("parent", result, message, WarningReason.NOT_DELEGATED)


def following(record: ClaimedRecord, zones: Mapping[ObjectKey, Zone]) -> Iterator[Step]:
    """Yield a copy's original, and the state of each follower that has or gets the record. They never block."""
    if record.original:
        yield Step("copy", ExplanationResult.INFO, f"core copies it from RecordSet {record.original}; edit that one")
    for key, zone in zones.items():
        progress = followers.progress(zone)
        if progress and record.zone in {key, progress.leader}:
            result = ExplanationResult.INFO if progress.is_behind else ExplanationResult.OK
            yield Step("follower", result, progress.as_line(zone))


def undelegated(name: str, zones: Iterable[Zone]) -> Iterator[str]:
    """Yield the warning of each Zone that contains a name and is not delegated."""
    for zone in zones:
        message = zone_facts.warnings(zone).get(WarningReason.NOT_DELEGATED)
        if message and is_subdomain(name, zone.spec.domain_name):
            yield f"{zone_facts.title(zone)} has the warning {WarningReason.NOT_DELEGATED}: {message}"


def covering(record: ClaimedRecord, zones: Mapping[ObjectKey, Zone], index: RecordIndex) -> Iterator[Step]:
    """Yield the private Zones that answer for a public name inside their networks."""
    own = zones.get(record.zone)
    if own is None or zone_facts.is_private(own):
        return
    for zone in zones.values():
        if zone_facts.is_private(zone) and is_subdomain(record.name, zone.spec.domain_name):
            answer = _describe_private_answer(record, zone, index)
            message = f"{zone_facts.title(zone)} covers this name in its networks: {answer}"
            yield Step("private", ExplanationResult.INFO, message)


def _describe_private_answer(record: ClaimedRecord, zone: Zone, index: RecordIndex) -> str:
    for _, other in index.find_at(record.name):
        answers_type = other.type == record.type or dns_excludes(other.type, record.type)
        if other.zone == zone.key and answers_type:
            return "it has a copy" if other.is_copy else f"there, RecordSet {other.owner} asks for it"

    from kubectl_dns.shared.diagnosis.lookup import PublishedZone, describe  # noqa: PLC0415 — slow imports, rarely needed

    (place,) = places([zone], ())
    prediction = PublishedZone(place, (), index).predict(record.name, record.type)
    no_answer = f"you can see no RecordSet for its {record.type} record there, so clients may get no answer"
    return describe(prediction, is_certain=False) or no_answer
