"""Names without an answer: between the two calls of a change of type, and after the target of an alias has gone."""

from datetime import timedelta

import pytest

from e2e.emulators.azure.throttling import busy, throttled
from e2e.emulators.azure.world import ApiError
from e2e.jumping_clock import JumpingClock
from libdnsapi.testing.conformance import TestedZone
from libdnsapi.testing.items import DOMAIN, a, cname, leaving
from tests.azure_controller.builders import PROFILE, PROVIDERS, Azure, alias, served, without_sockets

OLD, NEW = a("www"), cname("www", claim="new")
WWW = alias("www", f"{PROVIDERS}/dnsZones/{DOMAIN}/A/web")
INVALID, DENIED = ApiError(400, "BadRequest", "Invalid."), ApiError(403, "AuthorizationFailed", "")
PASSING = [
    pytest.param([busy()], 1, id="busy"),
    pytest.param([busy()] * 8, 12, id="often busy"),
    pytest.param([throttled("Throttled", 10)], 11, id="throttled"),
    pytest.param([throttled("Throttled", 60)], 61, id="throttled for long"),
    pytest.param([ApiError(409, "Conflict", "No reason.")], 1, id="another conflict"),
    pytest.param([ApiError(503, "", "")], 1, id="unavailable"),
]


async def changed_type(*answers: ApiError) -> tuple[Azure, TestedZone, float]:
    """Reconcile until the name answers again, with these answers after the deletion. Also return how long that took."""
    clock = JumpingClock()
    azure = without_sockets(clock=clock)
    world = await served(azure)
    await world.set_items(OLD)
    await world.run()
    await world.pass_time(timedelta(seconds=10))
    azure.world.next_writes.extend([None, *answers])
    await world.set_items(leaving(OLD), NEW)
    while (wait := await world.step()) and all(name != "www" for name, _ in azure.zone.sets):
        assert clock.monotonic() < 600
        world.clock.jump(wait)
        await clock.sleep(wait)
    return azure, world, clock.monotonic()


@pytest.mark.parametrize(("answers", "seconds"), PASSING)
async def test_the_successor_is_created_as_soon_as_azure_allows(answers: list[ApiError], seconds: int) -> None:
    azure, world, waited = await changed_type(*answers)
    assert list(await azure.read()) == ["www CNAME"]
    assert seconds - 1 <= waited <= seconds
    await world.run()
    assert world.programmed("new") == "True Programmed"


@pytest.mark.parametrize(("answers", "seconds"), PASSING)
async def test_the_old_record_is_put_back_as_soon_as_azure_allows(answers: list[ApiError], seconds: int) -> None:
    azure, world, waited = await changed_type(INVALID, *answers)
    assert (list(await azure.read()), waited <= seconds) == (["www A"], True)
    await world.run()
    await world.check(OLD)
    assert "stays until RecordSet app/new can replace it" in world.message("www")


async def test_the_old_record_comes_back_if_azure_stays_busy_with_its_successor() -> None:
    azure, world, _ = await changed_type(*[busy()] * 25)
    await world.pass_time(timedelta(minutes=1))
    assert (list(await azure.read()), "was put back" in world.message("new")) == (["www A"], True)
    await world.pass_time(timedelta(minutes=5))
    await world.check(NEW)


@pytest.mark.slow
@pytest.mark.parametrize("answer", [DENIED, ApiError(422, "Other", "Not now."), ApiError(500, "", "")])
async def test_a_successor_that_may_succeed_later_empties_its_name_ever_more_rarely(answer: ApiError) -> None:
    failures = [answer] * (8 if answer.status == 500 else 1)
    azure, world, _ = await changed_type(*failures)
    for tries, minutes in enumerate((5, 10, 20, 40, 60, 60), start=1):
        await world.run(settled=timedelta(seconds=10))
        world.clock.jump(timedelta(minutes=minutes - 1))
        await world.step()
        assert (list(await azure.read()), azure.world.calls["DeleteRecordSet"]) == (["www A"], tries)
        azure.world.next_writes.extend([None, *failures])
        world.clock.jump(timedelta(minutes=1))
        await world.run(settled=timedelta(minutes=1))


async def test_a_record_that_is_put_back_keeps_its_metadata() -> None:
    azure, old = without_sockets(), a("www", adoption={"enabled": True})
    azure.zone.store("www", "A", {"TTL": 300, "ARecords": [{"ipv4Address": "192.0.2.1"}], "metadata": {"team": "a"}})
    world = await served(azure)
    await world.annotate(allow_adoption="true")
    await world.set_items(old)
    await world.run()
    azure.world.next_writes.extend([None, INVALID])
    await world.set_items(leaving(old), NEW)
    await world.run()
    assert ((await azure.read())["www A"].metadata, azure.world.calls["DeleteRecordSet"]) == ({"team": "a"}, 1)


async def test_a_denied_successor_says_so_at_once_and_the_old_record_stays_ours() -> None:
    _, world, _ = await changed_type(DENIED)
    await world.step()
    assert world.programmed("new") == "False ProviderAccessDenied"
    await world.set_items(leaving(OLD))
    await world.pass_time(timedelta(minutes=2))
    await world.check()


async def test_an_alias_comes_back_after_a_restart_and_no_status_shows_its_subscription() -> None:
    azure, old = without_sockets(), alias("www")
    world = await served(azure)
    await world.set_items(old)
    await world.run()
    await world.pass_time(timedelta(seconds=10))
    azure.world.next_writes.extend([None, INVALID, DENIED])
    await world.set_items(leaving(old), NEW)
    await world.step()
    status = world.unit.status.model_dump_json()
    assert ("replacedRecords" in status, "subscriptions" in status, await azure.read()) == (True, False, {})
    world.start()
    await world.pass_time(timedelta(minutes=1))
    await world.check(old)


async def test_an_alias_follows_the_end_and_the_return_of_its_target_without_a_comparison() -> None:
    world = await served(without_sockets())
    soon = timedelta(seconds=10)
    for items, said in (
        ([a("web")], "True Programmed"),
        ([leaving(a("web"))], "False ProviderInvalidRequest"),
        ([], "False ProviderInvalidRequest"),
        ([a("web")], "True Programmed"),
    ):
        await world.set_items(WWW, *items)
        await world.run(settled=soon)
        assert world.programmed("www") == said
    await world.check(WWW, a("web"))


@pytest.mark.slow
@pytest.mark.parametrize("type_", ["A", "AAAA", "CNAME"])
@pytest.mark.parametrize("wish", ["stays", "goes", "goes after a lost call", "is replaced"])
async def test_our_emptied_alias_is_drift(type_: str, wish: str) -> None:
    azure, ours = without_sockets(), alias("www", type_=type_)
    world = await served(azure)
    await world.set_items(ours)
    await world.run()
    if wish == "goes after a lost call":
        azure.world.next_writes.append(ApiError(503, "", ""))
        await world.set_items(leaving(ours))
        await world.run(settled=timedelta(seconds=10))
    azure.zone.empty_aliases(PROFILE)
    left = {"stays": [ours], "is replaced": [a("www", claim="new")]}.get(wish, [])
    await world.set_items(*left, *([] if wish == "stays" else [leaving(ours)]))
    await world.pass_time(timedelta(minutes=12))
    await world.check(*left)
    assert len(await azure.read()) == len(left)


@pytest.mark.parametrize("adoption", [None, {"enabled": True, "whenDifferent": "Overwrite"}])
async def test_a_strangers_record_set_without_values_is_left_alone(adoption: dict[str, object] | None) -> None:
    azure, ours = without_sockets(), a("www", adoption=adoption)
    theirs = azure.zone.store("www", "A", {"TTL": 300, "ARecords": []})
    world = await served(azure)
    await world.set_items(ours)
    await world.run()
    assert world.programmed("www") == "False ProviderConflict"
    await world.set_items(leaving(ours))
    await world.run()
    assert azure.zone.sets["www", "A"] is theirs
