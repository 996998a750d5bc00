"""Calls fail, answers get lost, and the controller is killed: everything settles, and nothing is done twice."""

from collections.abc import Awaitable, Callable
from datetime import timedelta
from itertools import count

import pytest

from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.failures import CONSEQUENCES
from libdnsapi.testing.conformance.provider import ProviderSetup, TestedZone
from libdnsapi.testing.conformance.strangers import THEIRS, Moment
from libdnsapi.testing.faults import Fault
from libdnsapi.testing.interceptor import nothing
from libdnsapi.testing.items import a, cname, leaving

POINTS = 60
"""The limit for the points at which a failure is injected. A change must take fewer calls than this."""
OF_A_CALL = (
    Failure.THROTTLED,
    Failure.PRIOR_REQUEST_NOT_COMPLETE,
    Failure.UNAVAILABLE,
    Failure.UNKNOWN_OUTCOME,
    Failure.ACCESS_DENIED,
    Failure.LIMIT_EXCEEDED,
    Failure.CREDENTIALS_UNAVAILABLE,
)


class KilledError(BaseException):
    """A simulated crash of the controller's process."""


async def lose() -> None:
    """Fail as a call whose answer is lost."""
    raise ServiceError(Failure.UNKNOWN_OUTCOME, "the connection was cut")


async def die() -> None:
    """Simulate a crash of the controller by raising KilledError."""
    raise KilledError


class TestFailures:
    """Tests failed calls and crashes of the controller."""

    @pytest.mark.parametrize("failure", OF_A_CALL, ids=str)
    async def test_a_change_that_fails_says_why_and_is_tried_again(
        self, provider: ProviderSetup, failure: Failure
    ) -> None:
        """The condition names the cause of a failed call, and the change is retried later."""
        world = await TestedZone.open(provider)

        async def fail(call: str) -> None:
            if call == "submit":
                raise ServiceError(failure, f"this is {failure}")

        world.service.before = fail
        await world.set_items(a("www"))
        for _ in range(3):
            world.clock.jump(await world.step() or timedelta(seconds=1))
        await world.step()
        reason = CONSEQUENCES[failure].reason
        assert world.programmed("www") in {f"False {reason}", "False ProviderUnavailable"}, world.message("www")
        assert world.message("www")
        await world.check()

        world.service.before = nothing
        await world.pass_time(timedelta(minutes=20))
        await world.check(a("www"))
        world.check_programmed(a("www"))

    async def test_an_answer_is_lost_at_any_call_of_a_change(self, provider: ProviderSetup) -> None:
        """After a lost answer, the controller reads the record before it sends anything again."""
        world = await TestedZone.open(provider)
        for number in count():
            assert number < POINTS, "a change takes too many calls"
            name = f"n{number}"
            moment = Moment(world, number, lose)
            for item in (a(name), a(name, "192.0.2.2", generation=2)):
                await world.set_items(item)
                await world.run()
                await world.check(item)
                world.check_programmed(item)
            await world.set_items(leaving(item))
            await world.run()
            await world.check()
            if not moment.call:
                break

    async def test_the_controller_is_killed_at_any_point_of_a_change(self, provider: ProviderSetup) -> None:
        """A restarted controller finishes an interrupted change, whether or not the call was made."""
        world = await TestedZone.open(provider)
        for number in count():
            assert number < POINTS, "a change takes too many calls"
            name, survived = f"n{number}", True
            Moment(world, number, die)
            for item in (a(name), a(name, "192.0.2.2", generation=2), leaving(a(name, "192.0.2.2", generation=2))):
                await world.set_items(item)
                survived = await _run(world) and survived
                await world.check(*(() if item.get("deletionRequested") else (item,)))
            if survived:
                break

    async def test_what_a_stranger_creates_after_an_unanswered_deletion_stays(self, provider: ProviderSetup) -> None:
        """A restarted controller cannot know whether a deletion was made. It deletes only what that deletion named."""
        world = await TestedZone.open(provider)
        await world.set_items(a("www"))
        await world.run()

        async def die_after_submit(call: str) -> None:
            if call == "submit":
                raise KilledError

        world.service.after = die_after_submit
        await world.set_items(leaving(a("www")))
        with pytest.raises(KilledError):
            await world.run()
        await world.stranger_puts(a("www", THEIRS))
        world.service.after = nothing
        world.sync()
        world.start()
        await world.run()
        await world.check(a("www", THEIRS))
        assert all(status.deletion_completed for status in world.item_statuses())

    async def test_a_new_process_that_cannot_read_yet_forgets_nothing(self, provider: ProviderSetup) -> None:
        """Records written before a restart still belong to dnsapi once the zone can be read again."""
        world = await TestedZone.open(provider)

        async def die_after_submit(call: str) -> None:
            if "submit" in world.service.log[:-1]:
                raise KilledError(call)

        async def fail(call: str) -> None:
            if call == "page":
                raise ServiceError(Failure.UNAVAILABLE, "the list failed")

        world.service.log.clear()
        world.service.before = die_after_submit
        await world.set_items(a("www"))
        with pytest.raises(KilledError):
            await world.run()
        world.sync()
        world.start()
        world.service.before = fail
        for _ in range(3):
            world.clock.jump(await world.step() or timedelta(seconds=1))
        world.service.before = nothing
        await world.pass_time(timedelta(minutes=2))
        await world.check(a("www"))
        world.check_programmed(a("www"))

    @pytest.mark.parametrize("applied", [True, False], ids=["after a write", "before a write"])
    async def test_the_controller_is_killed_at_any_write_to_the_cluster(
        self, provider: ProviderSetup, *, applied: bool
    ) -> None:
        """The ledger alone lets a restarted controller finish a change."""
        world = await TestedZone.open(provider)
        for number in count():
            assert number < POINTS, "a change takes too many writes"
            name, survived = f"n{number}", True
            fault = world.kubernetes.fail(Fault(KilledError(), "replace", skip=number, applied=applied))  # type: ignore[arg-type]
            old, new = a(name, claim="old"), cname(name, claim="new")
            for items in ((old,), (leaving(old), new), (new,), (leaving(new),)):
                await world.set_items(*items)
                survived = await _run(world) and survived
                await world.check(*(item for item in items if not item.get("deletionRequested")))
            world.kubernetes.faults.remove(fault)
            if survived:
                break

    @pytest.mark.parametrize("happens", [lose, die], ids=["an answer is lost", "the controller is killed"])
    async def test_a_zone_comes_and_goes_whatever_happens(
        self, provider: ProviderSetup, happens: Callable[[], Awaitable[None]]
    ) -> None:
        """Lost answers and crashes neither create a second zone nor leave one behind."""
        deletes = provider.deleting is not None
        for number in count():
            assert number < POINTS, "a zone takes too many calls"
            world = await TestedZone.begin(provider, deletes=deletes)
            moment = Moment(world, number, happens)
            await world.set_items(a("www"))
            await _run(world)
            await world.check(a("www"))
            world.check_programmed(a("www"))
            assert len(await provider.service.zones_of(world.domain)) == 1
            await world.delete_zone()
            await _run(world)
            if deletes and moment.call and not world.is_released:  # the engine confirms that the zone is gone
                await world.pass_time(timedelta(minutes=3))
            assert world.is_released
            assert bool(await provider.service.zones_of(world.domain)) != deletes
            if not moment.call:
                break


async def _run(world: TestedZone) -> bool:
    """Run until all is settled; return False where the process was killed on the way and started again."""
    try:
        await world.run()
    except KilledError:
        world.sync()
        world.start()
        await world.run()
        return False
    return True
