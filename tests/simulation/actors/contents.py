"""The few names and values that everybody uses, so that they collide."""

import re

from libdnsapi.api.meta import JsonObject
from tests.simulation.world.records import AUTOMATIC, Key, Record, full_name

NAMESPACES = ("team-a", "team-a", "team-a", "team-b", "dns")
NAMES = ("www", "api", "mail", "shop")
MORE_NAMES = (*NAMES, "blog", "docs", "chat", "wiki")
TYPES = ("A", "AAAA", "CNAME", "TXT")
DELEGATING_TYPES = ("NS", "DS", "DS", "SRV", "CNAME")
"""Those of the stories about delegations."""
OWNERS = ("blue", "blue", "green")
"""The owner ids of ExternalDNS."""
WORDS = 4
"""The series whose TXT values have a space."""
_FORMS = {
    "A": "192.0.{}.{}",
    "AAAA": "2001:db8::{}:{}",
    "CNAME": "host-{}-{}.example.net",
    "TXT": "text-{}-{}",
    "MX": "{}{} mx.example.net",
    "NS": "ns-{}-{}.example.net",
    "DS": "{}{:02} 13 2 " + "01" * 32,
    "SRV": "{} {} 5060 sip.example.net",
    "HTTPS": "{}{} svc.example.net",
}
_FIELDS = {"A": "addresses", "AAAA": "addresses", "TXT": "values", "NS": "nameServers"}


def key(name: str, type_: str, member: str = "") -> Key:
    return Key(full_name(owner_name(name)), type_, member)


def owner_name(name: str) -> str:
    """Return a name as a RecordSet's spec has it. Stories write `apex` and `any`, which also fit an object's name."""
    return "@" if name == "apex" else re.sub(r"^any(?=\.|$)", "*", name)


def label(name: str) -> str:
    """The reverse of `owner_name`."""
    return "apex" if name == "@" else name.replace("*", "any")


def values(type_: str, series: int, size: int) -> list[str]:
    """Return the first values of a series. Two series have no value in common."""
    form = "two-{0}-{1} words-{0}-{1}" if (type_, series) == ("TXT", WORDS) else _FORMS[type_]
    return [form.format(series, number + 1) for number in range(1 if type_ == "CNAME" else size)]


def point_to(host: str, type_: str) -> str:
    """Return the value of a CNAME, MX, SRV or NS that leads to a host."""
    return {"MX": f"10 {host}", "SRV": f"1 1 5060 {host}"}.get(type_, host)


def marker(owner: str) -> str:
    return f"heritage=external-dns,external-dns/owner={owner}"


def marker_name(name: str, type_: str) -> str:
    return f"{type_.lower()}-{name}"


def copy_of(records: list[Record]) -> JsonObject:
    """Return the content of a spec that equals a record set."""
    first = records[0]
    options = {name: [*each] if isinstance(each, tuple) else each for name, each in first.routing}
    found = body(first.key.type, first.ttl, [each.value for each in records])
    if first.ttl == AUTOMATIC:
        del found["ttl"]
        options["ttl"] = "Auto"
    return found | ({"options": options} if options else {})


def body(type_: str, ttl: int, found: list[str]) -> JsonObject:
    """Return the content of a RecordSet's spec."""
    if type_ in {"DS", "SRV", "HTTPS"}:
        return {"ttl": ttl, "rdata": {"values": found}}
    return {"ttl": ttl, type_.lower(): {"target": found[0]} if type_ == "CNAME" else {_FIELDS[type_]: found}}


def with_health_check(routing: JsonObject) -> JsonObject:
    """Give a Primary the health check that Route 53 demands, unless the step names one."""
    return {"healthCheckID": "main", **routing} if routing.get("failover") == "Primary" else routing
