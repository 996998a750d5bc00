"""What only a webhook provider does, and a second instance of the bridge in the same cluster."""

import asyncio
from functools import partial

from libdnsapi.api.dns.identity import Identity
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES
from libdnsapi.engine.adapter import Service
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.identity.adapter import IdentityAdapter
from tests.simulation.actors import contents
from tests.simulation.world.bridge import RETRY, SimulatedBridge
from tests.simulation.world.network import Accident, Network, Request
from tests.simulation.world.process import CONTROLLER_NAME, Process, assemble_instance
from tests.simulation.world.records import Record, at, remove
from tests.simulation.world.world import CLASS, World
from tests.simulation.world.zone import Write

OTHER_CONTROLLER = f"{CONTROLLER_NAME}-b"


class OtherInstance(IdentityAdapter[Identity]):
    """It serves no identity of this cluster."""

    def __init__(self, world: World) -> None:
        self._world = world

    def serves(self, _: Identity) -> bool:
        return False

    def service(self, _: Identity, **__: object) -> Service:
        self._world.judge.broken("One owner", "another instance used the identity")
        return self._world.connect()


class Bridge:
    """Most steps need the provider `bridge`."""

    def __init__(self, world: World) -> None:
        self._world, self._server = world, world.connect

    def recover(self) -> None:
        """Drop the faults that still wait for a call, and note when the others end. Any provider allows this step."""
        if isinstance(server := self._server, SimulatedBridge):
            server.cuts, server.breaks_after = [], []
            if (left := server.next_try_at - self._world.zone.now) > 0:
                self._world.zone.out_of_order(left)

    def list_nothing(self, seconds: float) -> None:
        """Answer with empty lists, however long and often."""
        zone = self._world.zone
        zone.empty_until = max(zone.empty_until, zone.now + seconds)
        zone.out_of_order(seconds + RETRY)

    def cut_list(self, *, skip: int = 0, name: str = "", only_values: bool = False) -> None:
        """Leave a name out of one list, or all but the witness. `only_values` spares the first value of series 1."""
        full = contents.key(name, "").name

        def lacks(record: Record) -> bool:
            is_first = record.value == contents.values(record.key.type, 1, 1)[0]
            return (not name or record.key.name == full) and not (only_values and is_first)

        self._server.cuts.append((skip, lacks))

    def ignore_writes(self, seconds: float) -> None:
        """The next try may come as long after the end as the writes were ignored."""
        self._server.ignores_until = max(self._server.ignores_until, self._world.zone.now + seconds)
        self._world.zone.out_of_order(2 * seconds + 2 * RETRY)

    def break_write(self, *, after: int) -> None:
        """Answer the next write with a 500 after so many values, or after all if it has fewer."""
        self._server.breaks_after.append(after)

    def reject_successors(self, seconds: float, *, silently: bool = False) -> None:
        """Fail to create a record right after a deletion that made room for it. The next try may come much later."""
        zone = self._world.zone
        self._server.rejects = zone.now + seconds, silently
        zone.clock.loop.call_later(seconds, zone.out_of_order, seconds + 5 * RETRY)

    def delete_first(self) -> None:
        """From now on, delete all old entries of a call before anything is created."""
        self._server.deletes_first = True

    def keep_dots(self) -> None:
        """From now on, list targets with final dots, and read one without a dot as relative to the zone."""
        self._server.keeps_dots = True

    def drop_dots(self, name: str, type_: str) -> None:
        """Write the targets of a record set again without their final dots, as ExternalDNS and release 0.9.0 do."""
        zone, key = self._world.zone, contents.key(name, type_)
        complete = [record for record in at(zone.records, key) if record.id not in self._server.relative]
        if not complete:
            return
        after = dict(zone.records)
        remove(after, complete)
        for record in complete:
            self._server.add(after, key, record.value)
        zone.store(Write(False, zone.now, zone.records, after))
        self._world.wait(0)

    def reject_edits(self, seconds: float) -> None:
        """Fail to write the new content of each edit. The next try may come much later."""
        zone = self._world.zone
        self._server.rejects_edits = zone.now, zone.now + seconds
        zone.clock.loop.call_later(seconds, zone.out_of_order, seconds + 5 * RETRY)

    def raise_ttls(self, minimum: int) -> None:
        self._server.min_ttl = minimum

    def split_texts(self, seconds: float) -> None:
        """Split TXT values without quotes at their spaces. The identity says Bare, until its owner corrects it."""

        def restart_with(txt: str) -> None:
            self._server.txt = txt
            self._world.processes["engine"].kill(1)

        restart_with("Bare")
        self._server.next_try_at = max(self._server.next_try_at, self._world.zone.now + seconds)
        self._world.clock.loop.call_later(seconds, restart_with, "QuotedWrites")

    def refuse_connection(self, *, skip: int = 0) -> None:
        """Let a write fail before anything is sent."""
        network = self._world.network

        async def happen(_: Request) -> None:
            network.out_of_order(RETRY)
            raise ServiceError(Failure.UNAVAILABLE, "connection refused", wrote_nothing=True)

        network.accidents.append(Accident("write", skip, False, happen))

    def return_witness_after(self, seconds: float) -> None:
        """Set how long a witness stays away that a stranger has removed."""
        self._server.witness_returns_in = seconds

    def start_second_instance(self) -> None:
        """Accidents do not happen to it."""
        world = self._world
        assemble = partial(
            assemble_instance, OTHER_CONTROLLER, world.reference["name"], world.provider.dialect, OtherInstance(world)
        )
        Process("engine", world.api, Network(world.clock, world.network.counts), world.events, assemble)

    def misdirect_class(self, seconds: float) -> None:
        """Have the class name the second instance for a while, although the identity is for the first."""

        async def name(controller: str, delay: float) -> None:
            await asyncio.sleep(delay)
            await self._world.api.merge_patch(ZONE_CLASSES, CLASS, {"spec": {"controllerName": controller}})
            found = self._world.api.read(ZONE_CLASSES, CLASS)
            generation = {"observedGeneration": found["metadata"]["generation"]}
            status = {"conditions": [each | generation for each in found["status"]["conditions"]]}
            await self._world.api.merge_patch(ZONE_CLASSES, CLASS, {"status": status}, subresource="status")

        self._world.zone.out_of_order(seconds)
        self._world.run(name(OTHER_CONTROLLER, 0))
        self._world.clock.loop.create_task(name(CONTROLLER_NAME, seconds))
