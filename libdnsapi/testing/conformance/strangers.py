"""Others write to the same zone. Nothing that we did not make is overwritten or deleted."""

from collections.abc import Awaitable, Callable
from datetime import timedelta
from itertools import count

import pytest

from libdnsapi.engine.adapter import Guard
from libdnsapi.testing.conformance.provider import ProviderSetup, TestedZone
from libdnsapi.testing.interceptor import nothing
from libdnsapi.testing.items import a, cname, item, leaving

THEIRS = "198.51.100.9"
DRIFT = timedelta(minutes=15)
"""A time after which every zone has been compared with the provider again."""
MOMENTS = 30
"""The limit for the moments at which another writer interferes. A change must have fewer than this."""


class Moment:
    """Runs an action once, at the n-th moment from now. Each provider call has a moment before and one after it."""

    def __init__(self, world: TestedZone, number: int, act: Callable[[], Awaitable[None]]) -> None:
        """Install hooks before and after each provider call, so that `act` runs at the hook with this number."""
        self._world = world
        self._number = number
        self._act = act
        self.call = ""
        """The call before which the interruption happened, or `after` and the call that it followed."""
        self._calls = 0
        world.service.before = self._pass
        world.service.after = lambda call: self._pass(f"after {call}")

    async def _pass(self, call: str) -> None:
        self._number -= 1
        if self._number == -1:
            self.call = call
            self._calls = len(self._world.service.log)
            self._world.service.before = self._world.service.after = nothing
            await self._act()

    @property
    def next_call(self) -> str:
        """The first provider call after the other user's action, or ""."""
        following = self._world.service.log[self._calls :]
        return next(iter(following), "") if self.call.startswith("after ") else self.call


class TestStrangers:
    """Tests with another user who writes to the same zone before, during or after dnsapi."""

    async def test_a_record_set_that_stands_there_is_left_alone(self, provider: ProviderSetup) -> None:
        """A RecordSet reports a conflict with another user's record set, and is published once that is gone."""
        world = await TestedZone.open(provider)
        await world.stranger_puts(a("www", THEIRS))
        await world.set_items(a("www"))
        await world.run()
        await world.check(a("www", THEIRS))
        assert world.programmed("www") == "False ProviderConflict"
        assert THEIRS in world.offered("www")
        assert THEIRS not in world.message("www")

        await world.stranger_removes(a("www"))
        await world.pass_time(DRIFT)
        await world.check(a("www"))

    async def test_a_type_that_excludes_others_is_left_alone(self, provider: ProviderSetup) -> None:
        """A CNAME of somebody else keeps an address out, and is never removed."""
        world = await TestedZone.open(provider)
        await world.stranger_puts(cname("www", "elsewhere.example.net"))
        await world.set_items(a("www"))
        await world.run()
        await world.check(cname("www", "elsewhere.example.net"))
        assert world.programmed("www") == "False ProviderConflict"

        await world.set_items(leaving(a("www")))
        await world.run()
        await world.check(cname("www", "elsewhere.example.net"))

    async def test_a_record_stays_while_a_stranger_blocks_its_successor(self, provider: ProviderSetup) -> None:
        """The change of type is made when the other record is gone."""
        world = await TestedZone.open(provider)
        old, new = a("www", claim="old"), cname("www", claim="new")
        theirs = item("www", "AAAA", content={"ttl": 300, "aaaa": {"addresses": ["2001:db8::9"]}})
        await world.set_items(old)
        await world.run()
        await world.stranger_puts(theirs)
        await world.pass_time(DRIFT)
        await world.set_items(leaving(old), new)
        await world.run()
        await world.check(old, theirs)
        assert world.programmed("new") == "False ProviderConflict"
        assert "app/new" in world.message("old")

        await world.stranger_removes(theirs)
        await world.pass_time(DRIFT)
        await world.check(new)

    @pytest.mark.parametrize("change", ["created", "edited", "deleted"])
    async def test_a_stranger_writes_at_any_moment_of_a_change(self, provider: ProviderSetup, change: str) -> None:
        """Another user's record survives a concurrent change, and dnsapi can still delete its own records."""
        world = await TestedZone.open(provider)
        kept = []
        for number in count():
            assert number < MOMENTS, "a change takes too many calls"
            intrusion = Intrusion(world, f"{change}{number}", change, number)
            if not await intrusion.happens():
                break
            if await intrusion.leaves_theirs():
                kept.append(intrusion.theirs)
            await world.check(*kept)


class Intrusion:
    """One change by dnsapi, during which another user writes to the same name."""

    def __init__(self, world: TestedZone, name: str, change: str, number: int) -> None:
        """Prepare our change, and another writer's record at the same name."""
        self.world, self.name, self.number = world, name, number
        self.theirs, ours = a(name, THEIRS), a(name)
        self.before = None if change == "created" else ours
        self.wanted = {"created": ours, "edited": a(name, "192.0.2.2", generation=2)}.get(change, leaving(ours))
        self.was_free = False
        """True if our record set did not exist when the other writer wrote."""
        self.call = self.next_call = ""

    async def happens(self) -> bool:
        """Make our change while the other writer interferes. Return False if it ended before the chosen moment."""
        world = self.world
        if self.before is not None:
            await world.set_items(self.before)
            await world.run()
            world.check_programmed(self.before)
        moment = Moment(world, self.number, self._intrude)
        await world.set_items(self.wanted)
        await world.run()
        self.call, self.next_call = moment.call, moment.next_call
        await world.pass_time(DRIFT)
        return bool(self.call)

    async def _intrude(self) -> None:
        self.was_free = self.world.written(self.theirs).key not in await self.world.standing()
        await self.world.stranger_puts(self.theirs)

    async def leaves_theirs(self) -> bool:
        """Check the records and the status, delete our record, and return True if the other user's still exists."""
        world, name = self.world, self.name
        details = f"{world.programmed(name)}, {world.message(name)!r}; a stranger wrote at {self.call!r}"
        if self.was_free and self._is_lost() and await world.has(a(name, THEIRS, "192.0.2.1")):
            # The provider has added our creation to theirs. That record set is not ours, so only they can mend it.
            assert world.programmed(name) == "False ProviderConflict", details
            await world.stranger_puts(self.theirs)
        stands = await world.has(self.theirs)
        if self.was_free and not self._is_lost():
            assert stands, f"what a stranger wrote is gone: {details}"
        if self.wanted.get("deletionRequested"):
            status = world.item_status(name)
            assert status is not None, details
            assert status.deletion_completed, details
            return stands
        if stands:
            assert world.programmed(name) == "False ProviderConflict", details
        else:
            assert await world.has(self.wanted), details
            assert world.programmed(name) == "True Programmed", details
        await world.set_items(leaving(self.wanted))
        await world.run()
        assert await world.has(self.theirs) == stands, f"what a stranger wrote was deleted: {details}"
        return stands

    def _is_lost(self) -> bool:
        """Return True if the other user wrote right before our change, at a provider without conditional writes."""
        return self.next_call == "submit" and self.world.dialect.traits.guard is Guard.NONE
