"""What a client gets for a name: a resolver that begins at the topmost zone. All endpoints count as healthy."""

from collections.abc import Mapping, Sequence
from enum import IntEnum
from typing import NamedTuple

from tests.simulation.world.records import Key, Record, Records, Routing, alias_target, at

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
    records = [each for each in _at_name(zones[domain].records, name) if each.key.type in {type_, "CNAME"}]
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


def _at_name(records: Records, name: str) -> list[Record]:
    """Return the records of a name, or those of the wildcard at its closest encloser (RFC 4592, section 3.3.1)."""
    encloser = name
    while encloser and not any(is_within(each.key.name, encloser) for each in records.values()):
        encloser = encloser.partition(".")[2]
    owner = name if encloser == name else f"*.{encloser}"
    return [each for each in records.values() if each.key.name == owner]
