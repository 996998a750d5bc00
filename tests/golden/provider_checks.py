"""Each provider's controller takes over what releases stored: marks, digests, ids, calls, holds and history.

tests/dns_servers/test_golden.py runs the same tests with a real DNS server.
"""

from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import AsyncExitStack
from datetime import timedelta
from pathlib import Path

import pytest

from e2e.emulators.bridge.world import WITNESS
from libdnsapi.api.dns.history_pages import entries_of, gaps_of
from tests.golden.scenes import (
    ANSWERED,
    HELD,
    MOMENTS,
    PROTECTED_MOMENTS,
    RECORDED,
    SINCE_SIXTH,
    TOKEN,
    UNANSWERED,
    WAITING,
    Call,
    provider_scene,
    repeated_scenes,
)
from tests.golden.worlds import TakenOver, world_of

TakeOver = Callable[..., Awaitable[TakenOver]]
REFUSED = {"taken", "rejected"}
"""A stranger has the first name. Some providers refused the second record, and would accept it now."""
EMULATED = [folder for folder in RECORDED if not folder.endswith("/rfc2136")]


@pytest.fixture(params=EMULATED)
def any_folder(request: pytest.FixtureRequest) -> str:
    """A site with the moment `settled`."""
    return request.param


@pytest.fixture(params=repeated_scenes(one for one in EMULATED if set(MOMENTS) <= set(RECORDED[one])))
def folder(request: pytest.FixtureRequest) -> str:
    """A site with all moments."""
    return request.param


@pytest.fixture(params=repeated_scenes(one for one in EMULATED if set(PROTECTED_MOMENTS) <= set(RECORDED[one])))
def protected_folder(request: pytest.FixtureRequest) -> str:
    """A site with the moments of a protected Zone."""
    return request.param


@pytest.fixture
async def world(any_folder: str, tmp_path: Path) -> AsyncIterator[TakenOver]:
    async with world_of(any_folder)(provider_scene(any_folder, "settled"), tmp_path) as found:
        yield found


@pytest.fixture
async def take_over(folder: str, tmp_path: Path) -> AsyncIterator[TakeOver]:
    async with AsyncExitStack() as stack:

        async def begin(moment: str, *, arrived: bool = False) -> TakenOver:
            recorded = provider_scene(folder, moment, arrived=arrived)
            return await stack.enter_async_context(world_of(folder)(recorded, tmp_path))

        yield begin


def not_programmed(world: TakenOver) -> set[str]:
    return {name for name, word in world.all_programmed().items() if word != "True Programmed"}


async def not_applied(world: TakenOver, call: Call) -> list[str]:
    """Return the names at which the provider does not have what a call asks for."""
    ttls = {key.name.partition(".")[0]: one.ttl for key, one in (await world.standing()).items()}
    unwritten = (name for name in call.written if ttls.get(name) != 60)
    return sorted((*unwritten, *(set(call.copies) - ttls.keys()), *(ttls.keys() & call.deleted)))


async def check_finished(world: TakenOver, call: Call) -> None:
    """Check that the provider has what a call asked for, and that the ledger says so."""
    assert await not_applied(world, call) == []
    assert {status.key.name for status in world.item_statuses() if status.deletion_completed} == set(call.deleted)
    assert not_programmed(world) - set(call.deleted) <= REFUSED
    assert world.held_deletions() is None


async def test_what_is_settled_is_left_alone_also_by_drift_checks(world: TakenOver, any_folder: str) -> None:
    stored, verdicts = world.stored(), world.all_programmed()
    has_open_call = "pendingRecordSetChanges" in world.state()  # Azure's refusal, until the name is read again
    old_advice = world.message("taken")

    await world.work()
    calls = len(world.calls.log)
    world.clock.jump(2 * world.settings.drift_interval)
    await world.work()

    assert len(world.calls.log) > calls > 0
    assert not world.calls.writes
    # The conflict with a stranger's record gets the advice of this release, in one write of its slice.
    expected_writes = int(has_open_call) + int(world.message("taken") != old_advice)
    if any_folder.startswith(SINCE_SIXTH):
        assert world.kubernetes.writes().total() == expected_writes
    if any_folder.startswith("dc81bcef"):
        assert world.unit.status.zone.unmanaged_record_sets is not None  # that release did not count them
        assert world.kubernetes.writes().total() == expected_writes + 1
    assert world.all_programmed() == verdicts
    assert {name for name, _, _ in stored} == verdicts.keys() - {"taken"}
    assert {field: world.stored().get(field) for field in stored} == stored


@pytest.mark.slow
async def test_every_record_set_is_still_ours_to_delete_and_the_strangers_is_not(world: TakenOver) -> None:
    await world.change_items(list(world.all_programmed()), deletionRequested=True)
    await world.work()

    await world.annotate(confirm_deletions=world.held_deletions().token)
    await world.work()

    left = {(key.name, key.type) for key in await world.standing()}
    assert left - {("example.com", "NS"), ("example.com", "SOA"), (f"{WITNESS}.example.com", "TXT")} == {
        ("taken.example.com", "A")
    }


@pytest.mark.slow
async def test_large_and_adopted_record_sets_are_still_ours_to_edit(world: TakenOver) -> None:
    edit = Call(written=("adopted", "host-5", "many"), deleted=())

    await world.change_items(edit.written, ttl=60)
    await world.work()

    assert sorted(world.sent) == sorted(edit.written)
    await check_finished(world, edit)


@pytest.mark.slow
async def test_the_history_goes_on_without_a_gap(world: TakenOver, any_folder: str) -> None:
    before, gaps = [entry for entry, _ in entries_of(world.history())], list(gaps_of(world.history()))

    await world.change_items(["host-5"], ttl=60)
    await world.work()

    *kept, added = (entry for entry, _ in entries_of(world.history()))
    assert before or any_folder.startswith("5a42bef/")
    assert kept == before
    assert (added["name"], added["old"]["ttl"], added["new"]["ttl"]) == ("host-5.example.com", 300, 60)
    assert list(gaps_of(world.history())) == gaps


@pytest.mark.slow
@pytest.mark.parametrize(
    ("moment", "arrived", "call"),
    [("answered", False, ANSWERED), ("unanswered", True, UNANSWERED), ("confirmed", True, HELD)],
)
async def test_a_call_that_the_provider_applied_is_not_made_again(
    take_over: TakeOver, folder: str, moment: str, arrived: bool, call: Call
) -> None:
    world, call = await take_over(moment, arrived=arrived), call.at(Path(folder).name)
    # Azure takes one record set in each request, so the first answer comes before the others are sent. Since 0.4.0,
    # the bridge sends edits in a request of their own.
    rest = await not_applied(world, call) if folder.endswith(("/azure", "1ac4775a/bridge", "dc81bcef/bridge")) else []

    await world.work()

    assert sorted(world.sent) == rest != call.names
    assert world.calls.writes == len(rest)
    await check_finished(world, call)


@pytest.mark.slow
@pytest.mark.parametrize(("moment", "call"), [("unanswered", UNANSWERED), ("confirmed", HELD)])
async def test_a_call_that_never_arrived_is_made_once(
    take_over: TakeOver, folder: str, moment: str, call: Call
) -> None:
    world, call = await take_over(moment), call.at(Path(folder).name)

    await world.work()

    assert sorted(world.sent) == call.names
    await check_finished(world, call)


@pytest.mark.slow
async def test_held_deletions_stay_held_and_their_token_confirms_them(take_over: TakeOver) -> None:
    world = await take_over("held")
    held = world.held_deletions()

    await world.work()

    assert not world.calls.writes
    now = world.held_deletions()
    assert (now.count, now.token, now.since) == (len(HELD.deleted), held.token, held.since)

    await world.annotate(confirm_deletions=held.token)
    await world.work()

    assert sorted(world.sent) == sorted(HELD.deleted)
    await check_finished(world, HELD)


@pytest.mark.slow
async def test_a_confirmation_that_was_given_during_the_upgrade_counts(take_over: TakeOver) -> None:
    world = await take_over("held")

    await world.annotate(confirm_deletions=world.held_deletions().token)
    await world.work()

    assert sorted(world.sent) == sorted(HELD.deleted)
    await check_finished(world, HELD)


@pytest.mark.slow
@pytest.mark.parametrize("moment", MOMENTS)
async def test_a_second_start_writes_nothing(take_over: TakeOver, moment: str) -> None:
    world = await take_over(moment)
    await world.work()
    world.kubernetes.requests.clear()
    world.calls.log.clear()

    world.start()
    await world.work()

    assert world.calls.calls["page"]
    assert not world.calls.writes
    assert not world.kubernetes.writes()


@pytest.mark.slow
@pytest.mark.parametrize("moment", PROTECTED_MOMENTS)
async def test_a_protected_zone_and_an_unfinished_restore_are_left_alone(
    protected_folder: str, moment: str, tmp_path: Path
) -> None:
    async with world_of(protected_folder)(provider_scene(protected_folder, moment), tmp_path) as world:
        stored = world.stored()

        await world.work()

        assert world.calls.calls["page"]
        assert not world.calls.writes
        assert {WAITING, TOKEN} <= {name for name, _, _ in stored}
        assert {field: world.stored().get(field) for field in stored} == stored


@pytest.mark.slow
async def test_a_waiting_record_and_a_token_are_still_ours_to_delete(protected_folder: str, tmp_path: Path) -> None:
    async with world_of(protected_folder)(provider_scene(protected_folder, "waiting"), tmp_path) as world:
        world.clock.jump(timedelta(hours=1))
        await world.change_items([WAITING, TOKEN], deletionRequested=True)
        await world.work()
        assert world.sent == ["_acme-challenge"]

        await world.annotate(confirm_deletions=world.held_deletions().token)
        await world.work()

        assert world.sent == ["_acme-challenge", WAITING]
        assert {one.key.name for one in world.item_statuses() if one.deletion_completed} == {WAITING, TOKEN}
