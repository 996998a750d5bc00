"""The controller of identities on an API server in memory."""

from dataclasses import replace
from datetime import timedelta

import pytest

from libdnsapi.api.conditions import find_condition
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.identity.adapter import CheckedCredentials
from libdnsapi.runtime.leader import LeadershipLostError
from libdnsapi.runtime.reconciler import Result
from tests.libdnsapi.engine.example import answer, example
from tests.libdnsapi.engine.identity.world import KEY, World

SOON = Result(requeue_after=timedelta(seconds=1))


async def test_an_identity_becomes_ready_and_then_rests() -> None:
    world = World()
    world.put(example())
    assert await world.reconciler.reconcile(KEY) == Result(requeue_after=timedelta(minutes=10))
    world.clock.jump(timedelta(seconds=3))
    await world.reconciler.reconcile(KEY)
    assert (world.ready(), world.adapter.checks, world.kubernetes.writes().total()) == ("Ready", 1, 1)


async def test_a_failed_discovery_has_a_condition_only_while_it_lasts() -> None:
    world, error = World(), ServiceError(Failure.ACCESS_DENIED, "denied", advice="grant it")
    world.put(example())
    world.adapter.answers = lambda: replace(answer(), listing_error=error)
    await world.reconciler.reconcile(KEY)
    listed = find_condition(world.store.get(KEY).status.conditions, "ZonesListed")
    assert (world.ready(), listed.is_false, listed.reason) == ("Ready", True, "ProviderAccessDenied")
    assert listed.message == world.events[-1].note == "Zones could not be listed: Denied; grant it"

    world.adapter.answers = answer
    world.clock.jump(timedelta(minutes=1))
    await world.reconciler.reconcile(KEY)
    assert [each.type for each in world.store.get(KEY).status.conditions] == ["Accepted", "Ready"]


async def test_credentials_that_changed_during_their_check_are_not_called_ready() -> None:
    world = World()
    world.put(example(spec={"secret": "token"}))
    world.put_secret("old")

    def rotated() -> CheckedCredentials:
        world.put_secret("new")
        return answer()

    world.adapter.answers = rotated
    assert await world.reconciler.reconcile(KEY) == SOON
    assert (world.ready(), world.kubernetes.writes().total()) == ("", 0)

    world.adapter.answers = answer
    await world.reconciler.reconcile(KEY)
    assert (world.ready(), world.adapter.checks) == ("Ready", 2)


@pytest.mark.spec("R53-IS-012")
async def test_an_unforeseen_failure_is_told_without_its_text(caplog: pytest.LogCaptureFixture) -> None:
    world = World()
    world.put(example())

    def broken() -> CheckedCredentials:
        raise RuntimeError("hunter2")

    world.adapter.answers = broken
    assert await world.reconciler.reconcile(KEY) == Result(requeue_after=timedelta(minutes=1))
    assert world.ready() == "ReconcileError"
    assert "hunter2" not in caplog.text + str(world.events)


async def test_a_process_that_leads_no_more_says_nothing() -> None:
    world = World()
    world.put(example())

    def lost() -> CheckedCredentials:
        raise LeadershipLostError("the lease was not renewed in time")

    world.adapter.answers = lost
    with pytest.raises(LeadershipLostError):
        await world.reconciler.reconcile(KEY)
    assert world.ready() == ""


async def test_a_secret_that_may_not_have_been_seen_yet_is_waited_for() -> None:
    world = World()
    world.put(example(spec={"secret": "token"}))
    assert await world.reconciler.reconcile(KEY) == SOON
    assert world.adapter.checks == 0
    world.clock.jump(timedelta(seconds=31))
    await world.reconciler.reconcile(KEY)
    assert world.adapter.checks == 1


async def test_an_identity_that_is_gone_is_forgotten() -> None:
    world = World()
    assert await world.reconciler.reconcile(KEY) == Result()
    assert world.adapter.released == [KEY]
