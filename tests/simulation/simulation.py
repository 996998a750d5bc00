"""The world with its actors: what a story is written with."""

from typing import Self

from libdnsapi.api.dns.recordset import RECORD_SETS
from tests.simulation.actors.external_dns import ExternalDns
from tests.simulation.actors.faults import FaultyProvider, Machine
from tests.simulation.actors.owner import Owner
from tests.simulation.actors.stranger import Stranger
from tests.simulation.actors.tenants import Tenants
from tests.simulation.judge.statuses import COMPARISON
from tests.simulation.world.providers import PROVIDERS
from tests.simulation.world.world import World


class Simulation:
    """Begins with a new Zone. Each step raises BrokenPromiseError, and so does the end of a `with` block."""

    def __init__(self, provider: str, *, deletes_zones: bool = False) -> None:
        self.world = world = World(PROVIDERS[provider], deletes_zones=deletes_zones)
        self.tenants, self.owner, self.stranger = Tenants(world), Owner(world), Stranger(world)
        self.provider, self.machine = FaultyProvider(world), Machine(world)
        self.external_dns = ExternalDns(world)
        self.time = world
        self.owner.create_zone()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, error_type: type[BaseException] | None, *_: object) -> None:
        try:
            if error_type is None:
                self.end()
        finally:
            self.world.close()

    @property
    def claims(self) -> list[str]:
        """All RecordSets."""
        return [str(key) for key in self.world.api.keys(RECORD_SETS)]

    def end(self) -> None:
        """Stop the faults: everything must come to rest. Then delete all RecordSets: no record of ours may stay."""
        world, judge = self.world, self.world.judge
        world.network.accidents.clear()
        world.wait(max(0, world.network.works_again_at - world.clock.monotonic()) + 2 * COMPARISON)
        judge.check_end()
        rests_since = world.clock.monotonic()
        world.wait(COMPARISON)
        if judge.last_write > rests_since:
            judge.broken("It ends", f"something was written at {judge.last_write:.2f} s, long after the last change")
        self.owner.resume()
        self.owner.allow_retain(allowed=True)
        self.tenants.delete(*self.claims)
        for _ in range(4):
            self.owner.confirm()
            world.wait(120)
        judge.check_end()
