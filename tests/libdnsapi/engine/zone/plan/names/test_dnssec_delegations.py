"""A DS record set is written only beside an NS record set, at any provider."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import timedelta

import pytest

from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import Guard, NameChange, Traits
from libdnsapi.engine.errors import Cause, Failure, Refusal, ServiceError
from libdnsapi.testing.conformance import TestedZone
from libdnsapi.testing.items import DOMAIN, a, leaving, ns, rdata
from tests.libdnsapi.testing.setups import setup_of

TRAITS = Traits(guard=Guard.CONTENT, atomic=True)
DRIFT = timedelta(minutes=15)
WAITS = "False ProviderChangeDeferred"


def ds(tag: int = 1, claim: str = "") -> JsonObject:
    return rdata("sub", "DS", f"{tag} 13 2 {'ab' * 32}", generation=tag, claim=claim)


NS, DS = ns("sub"), ds()


async def zone_with(*items: JsonObject, traits: Traits = TRAITS) -> TestedZone:
    world = await TestedZone.open(setup_of(traits))
    await change(world, *items)
    return world


async def change(world: TestedZone, *items: JsonObject) -> list[str]:
    """Set the items, and return what each batch did."""
    sent: list[str] = []

    def note(batch: Sequence[NameChange]) -> None:
        sides = (side for each in batch for side in (("-", each.before), ("+", each.after)))
        sent.append(" ".join(f"{sign}{found.key.type}" for sign, side in sides for found in side))

    world.service.check_batch = note
    await world.set_items(*items)
    await world.run()
    return sent


@pytest.mark.parametrize("step", [1, -1], ids=["NS first", "DS first"])
async def test_a_ds_is_created_after_its_ns_and_deleted_before_it_in_one_batch(step: int) -> None:
    world, items = await zone_with(), (NS, DS)[::step]
    assert await change(world, *items) == ["+NS +DS"]
    assert await change(world, *map(leaving, items)) == ["-DS -NS"]


async def test_a_ds_waits_until_somebody_else_delegates_the_name() -> None:
    world = await zone_with(DS)
    assert (world.programmed("sub-ds"), world.service.calls["submit"]) == (WAITS, 0)
    assert "NS record" in world.message("sub-ds")

    await world.stranger_puts(NS)
    await world.pass_time(DRIFT)
    world.check_programmed(DS)


async def test_the_deletion_of_an_ns_does_not_wait_and_the_edit_of_its_ds_does() -> None:
    world = await zone_with(NS, DS)
    assert await change(world, leaving(NS), ds(2)) == ["-NS"]
    assert world.programmed("sub-ds") == WAITS
    assert await change(world, leaving(ds(2))) == ["-DS"]


async def test_a_ds_stays_while_its_successor_waits() -> None:
    world = await zone_with(NS, DS)
    assert await change(world, leaving(NS), leaving(DS), ds(2, "heir")) == ["-NS"]
    assert await change(world, NS, leaving(DS), ds(2, "heir")) == ["-DS +NS +DS"]


async def test_a_ds_and_an_ns_that_are_too_large_for_one_batch_go_in_this_order() -> None:
    world = await zone_with(NS, DS, traits=replace(TRAITS, batch_load=(2,)))
    await change(world, leaving(NS), DS)
    assert await change(world, NS, ds(2)) == ["+NS", "-DS +DS"]


async def test_a_ds_waits_for_an_ns_that_is_too_large_for_any_batch(monkeypatch: pytest.MonkeyPatch) -> None:
    world = await zone_with(traits=replace(TRAITS, batch_load=(2,)))
    monkeypatch.setattr(
        world.dialect, "load", lambda found: (sum(3 if each.key.type == "NS" else 1 for each in found),)
    )
    assert await change(world, NS, DS) == []
    assert world.all_programmed() == {"sub-ns": "False ProviderInvalidRequest", "sub-ds": WAITS}


@pytest.mark.parametrize("named", [True, False], ids=["named", "not named"])
@pytest.mark.parametrize(
    ("bad", "published", "expected"),
    [("NS", (), WAITS), ("DS", (NS,), "False ProviderInvalidRequest")],
    ids=["NS", "DS"],
)
async def test_a_refused_ns_takes_its_ds_along_but_not_the_other_way_round(
    bad: str, published: tuple[JsonObject, ...], expected: str, *, named: bool
) -> None:
    def refuse(batch: Sequence[NameChange]) -> None:
        if any(new.key.type == bad for each in batch for new in each.after):
            refusal = Refusal(f"sub.{DOMAIN}", bad, Cause.MALFORMED, "not allowed")
            raise ServiceError(Failure.BATCH_REFUSED, refusal.message, refusals=(refusal,) if named else ())

    world = await zone_with()
    world.service.check_batch = refuse
    await world.set_items(NS, DS, a("www"))
    await world.run()
    await world.check(a("www"), *published)
    assert world.programmed("sub-ds") == expected
