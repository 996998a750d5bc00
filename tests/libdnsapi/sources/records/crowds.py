"""Snapshots of one host that many objects or many members ask for, in any size."""

from collections.abc import Callable, Iterable
from dataclasses import replace
from datetime import UTC, datetime
from typing import Any

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.names import RECORDSET_FINALIZER
from libdnsapi.sources.objects.endpoints import EndpointOptions, MissingValue, SourceEndpoint, WithheldCause
from libdnsapi.sources.objects.routing_options import RoutingOptions
from libdnsapi.sources.pipelines.model import Pipeline
from libdnsapi.sources.records.desired import desired
from libdnsapi.sources.records.plan import HostSnapshot
from tests.core_controller.zoneunit.objects import condition
from tests.libdnsapi.sources.pipelines.zones import pipeline, table, zone
from tests.libdnsapi.sources.records.endpoints import HOST, TAKES, endpoint

ROUTING = pipeline("main", replace(zone("example.com"), is_protected=True), routing_policies=True)
KEEPING = replace(ROUTING, policy="upsert-only")
TAKING = replace(ROUTING, take_over=TAKES.take_over, copied_labels=("team",))
WITHHELD = WithheldCause("NoTarget", "its Gateway is gone")
Endpoints = list[SourceEndpoint]


def objects(count: int, value: str = "192.0.2.1", type_: str = "A", prefix: str = "web", **more: Any) -> Endpoints:  # noqa: ANN401 — fields of an endpoint
    """Return the same request from many objects."""
    values = (value,) if value else ()
    return [replace(endpoint(*values, type_=type_, source=f"{prefix}-{number}"), **more) for number in range(count)]


def as_members(endpoints: Iterable[SourceEndpoint], prefix: str = "member") -> Endpoints:
    """Give each request its own set identifier."""
    members = []
    for number, request in enumerate(endpoints):
        routing = RoutingOptions(f"{prefix}-{number}", (("weight", "1"),))
        members.append(replace(request, options=EndpointOptions(routing=routing)))
    return members


def entries(count: int, value: str = "192.0.2.1", type_: str = "A", prefix: str = "member") -> Endpoints:
    """Return many members from one DNSEndpoint."""
    request = replace(endpoint(value, type_=type_), entry_digest="digest")
    return as_members([request] * count, prefix)


def publish(endpoints: Endpoints, maker: Pipeline = ROUTING) -> tuple[RecordSet, ...]:
    """Return the live RecordSets of these requests, however many there are."""
    by_identifier: dict[str, Endpoints] = {}
    for request in endpoints:
        by_identifier.setdefault(request.options.routing.identifier, []).append(request)
    status = {"conditions": [condition("Accepted", "True", "Accepted"), condition("Programmed", "True", "Programmed")]}
    stored = {"uid": "u", "resourceVersion": "5", "finalizers": [RECORDSET_FINALIZER]}
    stored["creationTimestamp"] = datetime(2026, 1, 1, tzinfo=UTC).isoformat()
    record_sets = []
    for same in by_identifier.values():
        for new in desired(HOST, same, table(maker)).record_sets:
            body: dict[str, Any] = new.body()
            record_sets.append(
                RecordSet.model_validate(body | {"metadata": body["metadata"] | stored, "status": status})
            )
    return tuple(record_sets)


def change(before: Endpoints, after: Endpoints, maker: Pipeline = ROUTING) -> HostSnapshot:
    """Return a name that was published for `before`, and for which `after` ask now."""
    return HostSnapshot(HOST, tuple(after), table(maker), publish(before, maker), keeps_addresses=True)


def _with_typos(count: int) -> Endpoints:
    return [*objects(count, "10 mail.example.net", "MX"), *objects(count // 10, "10 a..b", "MX", prefix="typo")]


def _with_own_addresses(count: int) -> Endpoints:
    return [endpoint(f"10.0.{number // 250}.{number % 250}", source=f"web-{number}") for number in range(count)]


def _pinned(count: int) -> Endpoints:
    return objects(count, options=EndpointOptions(pinned_zone_id="ZOTHER"))


def _held(snapshot: HostSnapshot, held: Endpoints) -> HostSnapshot:
    return replace(snapshot, unseen=frozenset(str(request.source) for request in held))


def _hosts(count: int) -> Endpoints:
    return objects(count, "lb.example.net", "CNAME")


def _without_address(count: int) -> Endpoints:
    return objects(count, "", withheld=WITHHELD, lack=MissingValue.ADDRESS)


def _with_one_ipv6(count: int) -> Endpoints:
    both = as_members(objects(count, written=False))
    return [*both, *(replace(member, type=RecordType.AAAA, values=("2001:db8::1",)) for member in both[1:])]


CROWDS: dict[str, Callable[[int], HostSnapshot]] = {
    "objects come": lambda n: change([], objects(n)),
    "objects stay": lambda n: change(objects(n), objects(n)),
    "objects go": lambda n: change(objects(n), []),
    "objects change their type": lambda n: change(objects(n), _hosts(n)),
    "objects change to a refused type": lambda n: change(objects(n), [*_hosts(n), endpoint("text", type_="TXT")]),
    "objects share a CNAME": lambda n: change(_hosts(n), _hosts(n)),
    "objects have typos": lambda n: change(objects(n), _with_typos(n)),
    "objects lose to an annotation": lambda n: change(
        objects(n), [*objects(n, written=False), *objects(n, "192.0.2.2", prefix="own", written=True)]
    ),
    "objects lose their address": lambda n: change(objects(n), _without_address(n)),
    "objects are withheld": lambda n: change(objects(n), objects(n, withheld=WITHHELD)),
    "objects are held": lambda n: _held(change(objects(n), objects(n, "192.0.2.2", prefix="new")), objects(n)),
    "objects are pinned elsewhere": lambda n: change(objects(n), _pinned(n)),
    "objects wait to succeed others": lambda n: change(objects(n), objects(n, "", prefix="new")),
    "members come": lambda n: change([], as_members(objects(n))),
    "members stay": lambda n: change(as_members(objects(n)), as_members(objects(n))),
    "members go": lambda n: change(as_members(objects(n)), []),
    "members go but some": lambda n: change(as_members(objects(n)), as_members(objects(n // 2))),
    "members are renamed": lambda n: change(as_members(objects(n)), as_members(objects(n), "new")),
    "members are held": lambda n: _held(change(as_members(objects(n)), as_members(objects(n // 2))), objects(n)),
    "members lose their address": lambda n: change(as_members(objects(n)), as_members(_without_address(n))),
    "members have typos": lambda n: change(as_members(objects(n)), as_members(objects(n, "10 a..b", "MX"))),
    "members have uneven families": lambda n: change([], _with_one_ipv6(n)),
    "members become one record": lambda n: change(as_members(objects(n)), objects(n)),
    "members are kept by the policy": lambda n: change(as_members(objects(n)), as_members(objects(n // 2)), KEEPING),
    "members take over": lambda n: change([], as_members(objects(n)), TAKING),
    "entries come": lambda n: change([], entries(n)),
    "entries stay": lambda n: change(entries(n), entries(n)),
}
"""What the work must grow with no faster than the size."""

PAIRS: dict[str, Callable[[int], HostSnapshot]] = {
    "entries go but some": lambda n: change(entries(n), entries(n // 2)),
    "entries are renamed": lambda n: change(entries(n), entries(n, prefix="new")),
    "entries change their type": lambda n: change(entries(n), entries(n, "lb.example.net", "CNAME")),
    "objects have their own addresses": lambda n: change([], _with_own_addresses(n)),
}
"""Here each new record set or value is compared with each other one. Limits keep their number small."""
