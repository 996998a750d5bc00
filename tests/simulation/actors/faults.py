"""What goes wrong at the provider and on the machine. Most faults wait for a request, and `skip` lets some pass."""

import asyncio
from functools import partial
from itertools import cycle

from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.testing.faults import refused
from tests.simulation.actors import contents
from tests.simulation.world.admission import DENIED, Policy
from tests.simulation.world.network import Accident, Network, Request, Route
from tests.simulation.world.process import Standby
from tests.simulation.world.quota import Quota
from tests.simulation.world.world import World

LEASE = 15
"""Seconds until another process leads."""
WEBHOOK_RETRY = 30
"""Seconds in which the sources notice that the webhook is back."""
POLICY_RETRY = 60
"""Seconds in which the controllers notice that a policy engine admits their writes again."""
DENIED_RETRY = 600
"""Seconds in which the engine notices that the provider accepts its credentials again."""
BEFORE_LIST = 2
"""The most seconds between the end of an expired watch and the next list."""


class FaultyCalls:
    """What can happen to any call of a provider."""

    def __init__(self, network: Network) -> None:
        self._network = network

    def throttle(self, route: Route, *, skip: int = 0) -> None:
        self._fail(route, skip, Failure.THROTTLED, after=False)

    def lose_call(self, route: Route, *, skip: int = 0) -> None:
        self._fail(route, skip, Failure.UNKNOWN_OUTCOME if route == "write" else Failure.UNAVAILABLE, after=False)

    def deny(self, seconds: float, *routes: Route) -> None:
        """Refuse all these calls for a time, as with wrong credentials."""
        self._network.denied_until |= dict.fromkeys(routes, self._network.clock.monotonic() + seconds)
        self._network.out_of_order(seconds + DENIED_RETRY)

    def lose_answer(self, *, skip: int = 0) -> None:
        self._fail("write", skip, Failure.UNKNOWN_OUTCOME, after=True)

    def apply_late(self, seconds: float) -> None:
        """Break the connection of the next write, and apply it later."""

        async def happen(request: Request) -> None:
            self._network.deliver_late(request, seconds)
            raise ServiceError(Failure.UNKNOWN_OUTCOME, "timeout")

        self._network.accidents.append(Accident("write", 0, False, happen))

    def _fail(self, route: Route, skip: int, failure: Failure, *, after: bool) -> None:
        async def happen(_: Request) -> None:
            self._network.out_of_order(60)  # the longest wait before a retry
            raise ServiceError(failure, failure.value)

        self._network.accidents.append(Accident(route, skip, after, happen))


class FaultyProvider(FaultyCalls):
    """The provider on a bad day."""

    def __init__(self, world: World) -> None:
        super().__init__(world.network)
        self._zone, self._judge = world.zone, world.judge
        self.quota = Quota(world.provider.chart)

    def leave_room(self, records: int, seconds: float) -> None:
        """Let the zone grow by only this many records."""
        self.quota.limit, self.quota.until = self.quota.count(self._zone.records) + records, self._zone.now + seconds
        self._zone.check_size = self.quota.check
        self._zone.out_of_order(seconds + 120)  # until the next trial

    def refuse(self, name: str, seconds: float) -> None:
        """Refuse all new content at a name."""
        self._zone.refuses[contents.key(name, "").name] = self._network.clock.monotonic() + seconds
        self._zone.out_of_order(seconds)

    def limit_reads(self, reads: int, seconds: float) -> None:
        """Leave the budget only this many of the reads that can wait."""
        self._network.budget.limit(reads, seconds)
        self._network.out_of_order(seconds)

    def lag(self, seconds: float) -> None:
        """From the next write on, have reads show the state before it."""

        async def happen(_: Request) -> None:
            self._zone.lag(seconds)

        self._network.accidents.append(Accident("write", 0, False, happen))

    def list_nothing(self, seconds: float) -> None:
        """From the next read on, answer with empty lists. Only a provider without a guard does that, and rarely.

        No promise covers a record that two reads in a row leave out, so each record is shown between two such times.
        """

        async def happen(_: Request) -> None:
            now, last = self._network.clock.monotonic(), self._zone.empty_until
            were_shown = last <= 0 or self._zone.records.keys() <= self._judge.ownership.shown.keys()
            if were_shown and now > last + 120:
                self._zone.empty_until = now + seconds
                self._network.out_of_order(seconds + 60)

        self._network.accidents.append(Accident("read", 0, False, happen))

    def list_in_pages(self, size: int) -> None:
        self._zone.page_size = size

    def propagate_in(self, *seconds: float) -> None:
        """Have the next changes take these times in turn."""
        self._zone.propagation = cycle(seconds)


class Machine:
    """The processes, and their connections to the API server."""

    def __init__(self, world: World) -> None:
        self._processes, self._network = world.processes, world.network
        self._world = world
        self._standbys = dict[str, Standby]()

    def kill(self, process: str, *, down_for: float = 1) -> None:
        self._processes[process].kill(down_for)

    def kill_at(self, route: Route, *, after: bool, skip: int = 0, down_for: float = 1) -> None:
        """Kill the process that makes a request."""
        self._network.accidents.append(Accident(route, skip, after, lambda _: self._die(route, down_for)))

    def replace_leader(self, route: Route, *, skip: int = 0, frozen_for: float = 20) -> None:
        """Freeze the leader in a request. Another process takes over, and the request arrives after all.

        Core checks its lease right before a write, so its request arrives before another core leads.
        Nobody gets the answer to a read, so the judge must not learn of it.
        """

        async def happen(request: Request) -> None:
            late = partial(asyncio.sleep, 0) if route == "read" else request
            self._network.deliver_late(late, LEASE - 1 if route in {"core", "sources"} else frozen_for)
            await self._die(route, LEASE)

        self._network.accidents.append(Accident(route, skip, False, happen))

    def add_standby(self, process: str, late_kind: str) -> None:
        """Start a replica that takes all kinds for large. Its watch of one kind hangs until `hand_over`."""
        standby = self._standbys[process] = self._processes[process].start_standby()
        for informer in standby.manager._informers:
            informer._large = 0
        standby.connection.held[late_kind] = asyncio.Event()
        self._world.wait(1)

    def hand_over(self, process: str, *, late_by: float) -> None:
        """Stop the leader in order. Its standby leads at once, and the hanging watch goes on some seconds later."""
        standby = self._standbys.pop(process)
        self._world.run(self._processes[process].hand_over(standby))
        self._resume_watch(standby, late_by)

    def fail_over(self, process: str, *, late_by: float) -> None:
        """Kill the leader. Its standby leads when the lease is over, and the hanging watch goes on after that."""
        standby = self._standbys.pop(process)
        self._processes[process].lose_to(standby, LEASE)
        self._resume_watch(standby, LEASE + late_by)

    def _resume_watch(self, standby: Standby, late_by: float) -> None:
        for goes_on in standby.connection.held.values():
            self._network.clock.loop.call_later(late_by, goes_on.set)
        self._network.out_of_order(late_by)

    def fail_write(self, process: str, *, applied: bool, skip: int = 0) -> None:
        """Answer a write to the API server with an error. For the engine, also one of a history."""

        async def happen(_: Request) -> None:
            self._network.out_of_order(1)
            raise refused(503, "ServiceUnavailable")

        async def happen_to_history(_: Request) -> None:
            self._network.failed_pages.append(self._network.clock.monotonic())
            raise refused(503, "ServiceUnavailable")

        self._network.accidents.append(Accident(process, skip, applied, happen))
        if process == "engine":
            self._network.accidents.append(Accident("history", skip, applied, happen_to_history))

    def lose_webhook(self, seconds: float) -> None:
        """Let the API server's calls of the webhook fail. Of the controllers, only the sources need it to work."""
        now = self._network.clock.monotonic()
        self._network.admission.outages.append((now, now + seconds))
        if "sources" in self._processes:
            self._network.out_of_order(seconds + WEBHOOK_RETRY)

    def break_policy(self, namespace: str, seconds: float, *, hangs_for: float | None = None) -> None:
        """Let a policy engine deny the controllers' writes in a namespace, or fail after hanging."""
        admission, now = self._network.admission, self._network.clock.monotonic
        if namespace in admission.policies and not admission.policies[namespace].is_over():
            return
        end = now() + seconds
        admission.policies[namespace] = Policy(hangs_for=hangs_for, denial=DENIED, is_over=lambda: now() >= end)
        if hangs_for is not None:
            admission.policy_outages.append((namespace, now(), end))
        self._network.out_of_order(seconds + POLICY_RETRY)

    def delay_watch(self, process: str, kind: str, seconds: float) -> None:
        now = self._network.clock.monotonic()
        self._processes[process].connection.stalled_until[kind] = now + seconds
        self._network.stalls[process].append((now, now + seconds))
        self._network.out_of_order(seconds)

    def expire_watch(self, process: str, kind: str, seconds: float) -> None:
        """Have the changes of this time never arrive one by one. The watch ends with 410, and a list follows."""
        self.delay_watch(process, kind, seconds + BEFORE_LIST)
        connection, until = self._processes[process].connection, self._network.clock.monotonic() + seconds
        connection.stalled_until[kind] = connection.expires_at[kind] = until

    async def _die(self, route: Route, down_for: float) -> None:
        self.kill(route if route in self._processes else "engine", down_for=down_for)
        await asyncio.Future()
