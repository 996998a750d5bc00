"""Records as the simulated providers store them."""

from collections.abc import Container, Iterable, Mapping
from typing import NamedTuple

DOMAIN = "example.com"
CHILD_DOMAIN = f"sub.{DOMAIN}"
MISSING_CHECK = "0f1e2d3c-0000-4000-8000-123456789abc"
"""The id of a health check that does not exist."""
Routing = tuple[tuple[str, object], ...]
"""The options of a record, sorted: a member's routing, or Cloudflare's proxy, comment and tags."""
AUTOMATIC = 0
"""The TTL of a RecordSet that leaves it to Cloudflare."""


class Key(NamedTuple):
    """A record set's full name and type. A member of a group also has a set identifier."""

    name: str
    type: str
    member: str = ""

    def __str__(self) -> str:
        return " ".join(self).strip()

    @property
    def group(self) -> tuple[str, str]:
        return self.name, self.type


class Record(NamedTuple):
    """One value, without quotes or final dot. Only some providers show the id."""

    id: str
    key: Key
    ttl: int
    value: str
    routing: Routing = ()

    def __repr__(self) -> str:
        return f"{self.key} {self.ttl} {routed(self.value, self.routing)}"


Records = dict[str, Record]


def full_name(name: str) -> str:
    return DOMAIN if name == "@" else f"{name}.{DOMAIN}"


def routing_of(options: Mapping[str, object]) -> Routing:
    """Return the options of a spec as a record has them."""
    settings = ((name, tuple(each) if isinstance(each, list) else each) for name, each in options.items())
    return tuple(sorted(each for each in settings if each[0] not in {"ttl", "alias"}))


def routed(value: str, routing: Routing) -> str:
    return " ".join((value, *(f"{name}={setting}" for name, setting in routing)))


def alias_values(spec: Mapping[str, Mapping]) -> list[str]:
    """Return the value of a spec's Route 53 alias as a record has it, or nothing."""
    if (alias := spec.get("options", {}).get("alias")) is None:
        return []
    return [f"alias {alias['dnsName'].removesuffix('.')} {alias['hostedZoneID']} {alias['evaluateTargetHealth']}"]


def alias_target(record: Record) -> str:
    """Return where an alias leads. Its value is `alias TARGET ZONE-ID EVALUATES-HEALTH`, as at Route 53."""
    return record.value.split()[1] if record.value.startswith("alias ") else ""


def misfits(one: Record, other: Record) -> bool:
    """Return True for two members that Route 53 refuses in one group."""
    if one.key == other.key or one.key.group != other.key.group or not (one.routing and other.routing):
        return False
    (policy, setting), (other_policy, other_setting) = (
        next(option for option in each.routing if option[0] != "healthCheckID") for each in (one, other)
    )
    if policy != other_policy:
        return True
    return one.ttl != other.ttl if policy == "weight" else setting == other_setting


def at(records: Records, key: Key) -> list[Record]:
    """Return the records of one record set."""
    return [record for record in records.values() if record.key == key]


def beside(records: Records, key: Key) -> list[Record]:
    """Return the other records of the same name and type."""
    return [record for record in records.values() if record.key != key and record.key.group == key.group]


def is_orphan(records: Records, key: Key) -> bool:
    """Return True for a DS whose name has no NS."""
    return key.type == "DS" and not at(records, Key(key.name, "NS"))


def by_id(records: Iterable[Record]) -> Records:
    return {record.id: record for record in records}


def without(records: Records, keys: Container[Key]) -> Records:
    """Return a copy that lacks these record sets."""
    return by_id(record for record in records.values() if record.key not in keys)


def remove(records: Records, going: Iterable[Record]) -> None:
    for record in going:
        del records[record.id]


def spelled(record: Record) -> str:
    """Return a value as in a zone file."""
    if record.key.type in {"CNAME", "MX", "NS", "SRV", "HTTPS"}:
        return f"{record.value}."
    return f'"{record.value}"' if record.key.type == "TXT" else record.value


def plain(value: str) -> str:
    return value.strip('"').removesuffix(".")
