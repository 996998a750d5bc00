"""What a client gets for a name: a resolver that begins at the topmost zone. All endpoints count as healthy."""

from collections.abc import Container, Mapping, Sequence
from enum import IntEnum
from typing import NamedTuple

from tests.simulation.world.records import DOMAIN, Key, Record, Records, Routing, alias_target, at

FAMILIES = ("A", "AAAA")
EVERYWHERE = "/*/"
"""The default location of a geolocation group."""
LONGEST_CHAIN = 8


class Service(IntEnum):
    """How well a name works."""

    NONE = 0
    STANDBY = 1
    """Only a Secondary or members of weight 0 answer, or only some locations get an answer."""
    FULL = 2


class Served(NamedTuple):
    """A zone as its name servers have it."""

    name_servers: tuple[str, ...]
    records: Records
    covers_empty_names: bool = False
    """Whether a wildcard also answers for a name that only has records below it, as at Cloudflare."""


class Question(NamedTuple):
    """What a client asks. The provider asks `for_alias`, and then takes no CNAME in place of the type."""

    name: str
    type: str
    for_alias: bool = False


class Answer(NamedTuple):
    """`records` are those for the name itself, in the zone `domain`. Servers outside the world show none."""

    service: Service
    domain: str = ""
    records: Sequence[Record] = ()


def service_of(routing: Routing) -> Service:
    """Return what a record set gives if it is alone at its name."""
    options = dict(routing)
    is_reserve = options.get("weight") == 0 or options.get("failover") == "Secondary"
    return Service.STANDBY if is_reserve or options.get("geolocation", EVERYWHERE) != EVERYWHERE else Service.FULL


def is_within(name: str, domain: str) -> bool:
    return f".{name}".endswith(f".{domain}")


def resolve(zones: Mapping[str, Served], name: str, type_: str, hops: int = LONGEST_CHAIN) -> Answer:
    """`zones` are by domain. Whatever lies outside of them is taken to work."""
    domain = min((each for each in zones if is_within(name, each)), key=len, default="")
    while domain and (referral := _referral(zones[domain].records, domain, name, type_)):
        child = referral[0].key.name
        is_known = child in zones and {each.value for each in referral} == set(zones[child].name_servers)
        domain = child if is_known else ""
    if not domain:
        return Answer(Service.FULL)
    records = [each for each in _at_name(zones[domain], name) if each.key.type in {type_, "CNAME"}]
    best = max((service_of(each.routing) for each in records), default=Service.NONE)
    reached = (_follow(zones, domain, each, type_, hops) for each in records if service_of(each.routing) == best)
    return Answer(min(best, max(reached, default=Service.NONE)), domain, records)


def _follow(zones: Mapping[str, Served], domain: str, record: Record, type_: str, hops: int) -> Service:
    """Route 53 looks for an alias's target in the same zone only."""
    if target := alias_target(record):
        zones = {domain: zones[domain]}
    elif record.key.type != type_:
        target = record.value
    else:
        return Service.FULL
    return resolve(zones, target, type_, hops - 1).service if hops else Service.NONE


def _referral(records: Records, domain: str, name: str, type_: str) -> list[Record]:
    """Return the highest delegation on the way to a name. The parent itself shows a delegation's NS and DS."""
    cuts = {each.key.name for each in records.values() if each.key.type == "NS" and is_within(name, each.key.name)}
    cuts -= {domain, name} if type_ in {"NS", "DS"} else {domain}
    return at(records, Key(min(cuts, key=len), "NS")) if cuts else []


def _at_name(zone: Served, name: str) -> list[Record]:
    """Return the records of a name, or those of the wildcard at its closest encloser (RFC 4592, section 3.3.1)."""
    names = {record.key.name for record in zone.records.values()}

    def exists(encloser: str) -> bool:
        if not zone.covers_empty_names:
            return any(is_within(other, encloser) for other in names)
        return encloser in names or (encloser != name and f"*.{encloser}" in names)

    encloser = name
    while encloser and not exists(encloser):
        encloser = encloser.partition(".")[2]
    owner = name if encloser == name else f"*.{encloser}"
    return [record for record in zone.records.values() if record.key.name == owner]


def ask(zone: Served, question: Question) -> frozenset[Record]:
    """Return the records of one response from the zone's own servers. It may be a referral, with its glue."""
    name, type_, for_alias = question
    referral = _referral(zone.records, DOMAIN, name, type_)
    if not referral:
        types = {type_} if for_alias else {type_, "CNAME"}
        return frozenset(record for record in _at_name(zone, name) if record.key.type in types)
    is_glue = any(server.value == name for server in referral)
    glue = at(zone.records, Key(name, type_)) if is_glue else []
    return frozenset((*referral, *glue))


def list_next_questions(record: Record) -> list[Question]:
    """Return what the clients of a record need next: its target, or the addresses of its host."""
    name, type_ = record.key.group
    if target := alias_target(record):
        return [Question(target, type_, for_alias=True)]
    if type_ not in {"CNAME", "MX", "SRV", "NS"}:
        return []
    may_lead_to_text = type_ == "CNAME" and "_" in name  # as for a DKIM key
    types = (*FAMILIES, "TXT") if may_lead_to_text else FAMILIES
    return [Question(record.value.split()[-1], asked) for asked in types]


def trace(zone: Served, start: Record, until: Container[Key] = ()) -> dict[Question, frozenset[Record]]:
    """Return each response on the way from a record to its final answers, through the zone's CNAMEs and aliases.

    The way ends at the record sets in `until`.
    """
    responses: dict[Question, frozenset[Record]] = {}
    unasked = list_next_questions(start)
    while unasked:
        question = unasked.pop()
        if question in responses or not is_within(question.name, DOMAIN):
            continue
        responses[question] = ask(zone, question)
        for record in responses[question]:
            if record.key in until:
                continue
            if alias_target(record):
                unasked += list_next_questions(record)
            elif record.key.type == "CNAME":
                unasked.append(Question(record.value, question.type))
    return responses
