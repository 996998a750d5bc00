"""The engine on real servers: edits that leave the serial as it was, and reads that lag behind writes."""

from collections import Counter
from collections.abc import Iterator
from contextlib import AbstractContextManager, nullcontext
from dataclasses import replace
from datetime import timedelta

import pytest

from e2e.nameservers.bind import BindSecondary
from e2e.nameservers.rfc2136_service import service
from e2e.nameservers.server import NameServer
from libdnsapi.api.meta import JsonObject
from libdnsapi.testing.conformance.provider import VERSION_INTERVAL, TestedZone
from libdnsapi.testing.items import a, leaving
from tests.dns_servers.client import edit_by_hand, look, zone_on
from tests.rfc2136_controller.records import DOMAIN

DRIFT = timedelta(minutes=15)
THEIRS = "198.51.100.1"


async def addresses(server: NameServer, name: str) -> list[str]:
    return [value for found in await look(service(server), server, f"{name}.{DOMAIN}") for value in found.values]


async def settled(server: NameServer, *items: JsonObject) -> TestedZone:
    """Return a Zone with these items that has been compared with the server since they were published."""
    world = await zone_on(server)
    await world.set_items(*items)
    await world.run()
    await world.pass_time(DRIFT)
    world.check_programmed(*items)
    return world


@pytest.mark.parametrize("cause", ["comparison", "request"])
async def test_an_edit_that_leaves_the_serial_is_corrected(server: NameServer, cause: str) -> None:
    world = await settled(server, a(cause))
    edit_by_hand(server, f"{cause}.{DOMAIN}", THEIRS)
    if cause == "request":
        await world.annotate(reconcile_request="1")
    await world.pass_time(DRIFT if cause == "comparison" else timedelta())
    assert await addresses(server, cause) == ["192.0.2.1"]
    world.check_programmed(a(cause))


async def test_changes_go_through_after_edits_that_left_the_serial(server: NameServer) -> None:
    world = await settled(server, a("edited"), a("deleted"))
    for name in ("edited", "deleted", "taken"):
        edit_by_hand(server, f"{name}.{DOMAIN}", "" if name == "deleted" else THEIRS)

    await world.set_items(a("edited", "192.0.2.2", generation=2), leaving(a("deleted")), a("taken"))
    await world.run()
    assert (world.programmed("edited"), await addresses(server, "edited")) == ("True Programmed", ["192.0.2.2"])
    assert (world.programmed("taken"), await addresses(server, "taken")) == ("False ProviderConflict", [THEIRS])
    assert is_deleted(world, "deleted")


async def test_a_settled_zone_costs_its_serial_and_one_transfer_for_each_comparison(server: NameServer) -> None:
    world, requests = await settled(server, a("quiet")), Counter[str]()

    def watch(action: str) -> AbstractContextManager[None]:
        requests[action] += 1
        return nullcontext()

    world.service.inner = replace(world.provider.service, watch=watch)  # type: ignore[type-var]
    looks = 3 * world.settings.drift_interval // VERSION_INTERVAL
    for _ in range(looks):
        await world.pass_time(VERSION_INTERVAL)
    assert requests.keys() == {"Query", "Transfer"}
    assert requests["Transfer"] == 3
    assert requests["Query"] <= looks + 3, "each comparison also asks for the name servers"


def is_deleted(world: TestedZone, name: str) -> bool:
    entry = world.item_status(name)
    return entry is not None and bool(entry.deletion_completed)


@pytest.fixture
def lagging(secondary: BindSecondary) -> Iterator[BindSecondary]:
    """Leave the secondary up to date for the next test."""
    yield secondary
    secondary.catch_up(DOMAIN)


async def while_it_lags(world: TestedZone, *items: JsonObject) -> None:
    """Set the items and work for twenty seconds. No item may report a conflict or a refusal meanwhile."""
    await world.set_items(*items)
    for _ in range(10):
        await world.step()
        said = {status.partition(" ")[2] for status in world.all_programmed().values()}
        assert said.isdisjoint({"ProviderConflict", "ProviderInvalidRequest"}), world.all_programmed()
        world.clock.jump(timedelta(seconds=2))


async def caught_up(world: TestedZone, secondary: BindSecondary) -> None:
    """Let the secondary follow the primary until the engine writes no more."""
    for _ in range(3):
        secondary.catch_up(DOMAIN)
        await while_it_lags(world, *(item.to_json() for item in world.unit.spec.record_sets))
        world.clock.jump(VERSION_INTERVAL)
    await world.run()


async def test_records_that_were_created_stay_ours_while_reads_lag(lagging: BindSecondary) -> None:
    world = await zone_on(lagging)
    await while_it_lags(world, a("first"))
    lagging.catch_up(DOMAIN)
    await while_it_lags(world, a("first"), a("second"))
    await caught_up(world, lagging)
    world.check_programmed(a("first"), a("second"))

    await while_it_lags(world, leaving(a("first")), leaving(a("second")))
    assert await addresses(lagging.primary, "first") == await addresses(lagging.primary, "second") == []


async def test_two_edits_in_a_row_end_with_the_second_while_reads_lag(lagging: BindSecondary) -> None:
    world = await zone_on(lagging)
    await while_it_lags(world, a("twice"))
    await caught_up(world, lagging)

    last = a("twice", "192.0.2.3", generation=3)
    await while_it_lags(world, a("twice", "192.0.2.2", generation=2))
    await while_it_lags(world, last)
    await caught_up(world, lagging)
    world.check_programmed(last)
    assert await addresses(lagging.primary, "twice") == ["192.0.2.3"]


async def test_a_record_that_is_deleted_before_reads_show_it_does_not_stay(lagging: BindSecondary) -> None:
    world = await zone_on(lagging)
    await while_it_lags(world, a("brief"))
    await while_it_lags(world, leaving(a("brief")))
    assert not is_deleted(world, "brief") or await addresses(lagging.primary, "brief") == []
    await caught_up(world, lagging)
    assert is_deleted(world, "brief")
    assert await addresses(lagging.primary, "brief") == []


async def test_a_name_can_be_used_again_while_reads_still_show_the_deleted_record(lagging: BindSecondary) -> None:
    world = await zone_on(lagging)
    await while_it_lags(world, a("reused"))
    await caught_up(world, lagging)

    heir = a("reused", "192.0.2.2", claim="heir")
    await while_it_lags(world, leaving(a("reused")))
    await while_it_lags(world, *(() if is_deleted(world, "reused") else (leaving(a("reused")),)), heir)
    await caught_up(world, lagging)
    assert (world.programmed("heir"), await addresses(lagging.primary, "reused")) == ("True Programmed", ["192.0.2.2"])


async def test_our_own_write_hides_no_deletion_by_a_stranger(server: NameServer) -> None:
    world = await settled(server, a("hidden"))
    other = await zone_on(server)
    await other.annotate(allow_adoption="true")
    await other.set_items(a("hidden") | {"adoption": {"enabled": True}})
    await other.run()
    await other.set_items(leaving(a("hidden") | {"adoption": {"enabled": True}}))
    await other.run()
    assert await addresses(server, "hidden") == []

    await world.set_items(a("hidden"), a("hiding"))
    await world.run()
    await world.pass_time(2 * VERSION_INTERVAL)

    assert await addresses(server, "hidden") == ["192.0.2.1"]
