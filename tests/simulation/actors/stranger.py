"""Somebody else who writes to the same zone at the provider."""

from collections.abc import Sequence

from tests.simulation.actors import contents
from tests.simulation.world.network import Accident, Request, Route
from tests.simulation.world.records import (
    DOMAIN,
    Key,
    Record,
    Records,
    Routing,
    alias_target,
    at,
    beside,
    remove,
    routing_of,
)
from tests.simulation.world.vpcs import VPCS
from tests.simulation.world.world import World
from tests.simulation.world.zone import THEIR_TAG, Write

THEIRS = 9
"""A series of values that no tenant begins with."""
ACTIONS = ("put", "add", "edit", "delete", "delete-one")


class Stranger:
    """`put` replaces a record set, `add` adds one record to it, `edit` changes one in place."""

    def __init__(self, world: World) -> None:
        self._world = world
        self._zone = world.zone

    def write(
        self, action: str, name: str, type_: str, *, series: int = THEIRS, value: str = "", new_version: bool = True
    ) -> None:
        value = value or contents.values(type_, series, 1)[0]
        self._write(action, contents.key(name, type_), value, new_version=new_version)
        self._world.wait(0)

    def point(self, name: str, type_: str, target: str) -> None:
        """Write a CNAME, MX, SRV or NS that leads to a name of the same zone. An address type gets an alias."""
        host = contents.key(target, type_).name
        if type_ in {"A", "AAAA"}:
            self.write("put", name, type_, value=f"alias {host} {self._zone.id} False")
        else:
            self.write("put", name, type_, value=contents.point_to(host, type_))

    def write_member(
        self, action: str, name: str, type_: str, member: str, *, series: int = THEIRS, **routing: object
    ) -> None:
        """Write a member of a group. Without options, it keeps its routing or gets a weight."""
        key, value = contents.key(name, type_, member), contents.values(type_, series, 1)[0]
        self._write(action, key, value, routing=tuple(sorted(contents.with_health_check(routing).items())))
        self._world.wait(0)

    def imitate(self, claim: str, *, ttl: int = 0, **options: object) -> None:
        """Publish the values that a RecordSet asks for, or asked for last, perhaps with another TTL or more options."""
        objects, zone = self._world.judge.objects, self._zone
        found = [each for each in (*objects.former, *objects.claims.values()) if str(each) == claim]
        if not found or not zone.id:
            return
        wanted, values = found[-1].wanted, found[-1].values[max(found[-1].values)]
        settings = {name: each for name, each in wanted.routing if not (ttl and name == "proxied")}
        key, ttl, routing = wanted.key, ttl or wanted.ttl, routing_of(settings | options)
        if not zone.obstacle(zone.records, key, ttl, routing):
            after = {id_: each for id_, each in zone.records.items() if each.key != key}
            zone.add(after, key, ttl, values, routing)
            zone.store(Write(False, zone.now, zone.records, after))
            self._world.wait(0)

    def edit_ttl(self, name: str, type_: str, ttl: int) -> None:
        """Give the first record of a record set a TTL of its own."""
        before = self._zone.records
        for record in at(before, contents.key(name, type_))[:1]:
            after = {**before, record.id: record._replace(ttl=ttl)}
            self._zone.store(Write(False, self._world.clock.monotonic(), before, after))

    def empty_zone(self) -> None:
        self._zone.store(Write(False, self._world.clock.monotonic(), self._zone.records, {}))

    def tag_zone(self) -> None:
        self._zone.tag(self._zone.tags | {THEIR_TAG: "billing"})

    def associate(self, vpc: str) -> None:
        """Associate a VPC. Another account needs an authorization."""
        zone = self._zone
        if zone.id and vpc not in zone.vpcs and vpc in {*VPCS, *zone.authorized}:
            self._world.judge.networks.added(vpc, None)
            zone.vpcs.append(vpc)

    def disassociate(self, vpc: str) -> None:
        if vpc in self._zone.vpcs and len(self._zone.vpcs) > 1:
            self._world.judge.networks.removed(vpc, None)
            self._zone.vpcs.remove(vpc)

    def write_at_call(self, action: str, route: Route, *, after: bool, type_: str = "", series: int = THEIRS) -> None:
        """Write right before or after our next call, at the name that we wrote last, and by default its type."""

        async def happen(_: Request) -> None:
            last = self._zone.last_written
            key = Key(last.name, type_ or last.type, "theirs" if type_ and last.member else last.member)
            self._write(action, key, contents.values(key.type, series, 1)[0])

        self._world.network.accidents.append(Accident(route, 0, after, happen))

    def add_rare_type(self, *, skip: int = 0) -> None:
        """Add a record of a type that no RecordSet can have, right before a write of ours and at its name."""

        async def happen(_: Request) -> None:
            self._write("put", Key(self._zone.last_written.name, "EUI48"), "00-00-5e-00-53-2a")

        self._world.network.accidents.append(Accident("write", skip, False, happen))

    def _write(self, action: str, key: Key, value: str, *, routing: Routing = (), new_version: bool = True) -> None:
        before, after = self._zone.records, dict(self._zone.records)
        there = at(before, key)
        model = next(
            iter(there or beside(before, key)), Record("", key, 300, "", (("weight", 1),) if key.member else ())
        )
        new = Record("", key, model.ttl, value, routing if routing and action == "put" else model.routing)
        if (
            not self._zone.id
            or key.group == (DOMAIN, "CNAME")
            or self._zone.obstacle(before, key, new.ttl, new.routing)
        ):
            return
        self._change(action, after, new, there)
        self._zone.store(Write(False, self._world.clock.monotonic(), before, after), new_version=new_version)

    def _change(self, action: str, records: Records, new: Record, there: Sequence[Record]) -> None:
        key, value = new.key, new.value
        is_new = all(record.value != value for record in there)
        if action in ("put", "delete"):
            remove(records, there)
        # No provider lets a CNAME or an alias have a second value.
        is_single = bool(there) and (key.type == "CNAME" or any(map(alias_target, (*there, new))))
        if action == "put" or (action == "add" and is_new and not is_single):
            self._zone.add(records, key, new.ttl, [value], new.routing)
        elif action == "edit" and there and is_new:
            records[there[0].id] = there[0]._replace(value=value)
        elif action == "delete-one":
            remove(records, there[:1])
