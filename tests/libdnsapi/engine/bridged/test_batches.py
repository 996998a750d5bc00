"""What a provider costs whose only read is a list of everything, and whose only error is an empty 500."""

from datetime import timedelta

import pytest

from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES
from libdnsapi.testing.items import DOMAIN, a, slice_document, txt
from tests.libdnsapi.engine.bridged.world import COMPARISON, PROGRAMMED, bridged

FIFTY = [a(f"n{number:02}") for number in range(50)]


@pytest.mark.slow
async def test_a_thousand_new_record_sets_take_at_most_sixty_lists() -> None:
    world = await bridged()
    for part in range(10):
        document = slice_document(f"s{part}")
        document["spec"]["recordSets"] = [a(f"n{part}-{number}") for number in range(100)]
        world.put(ZONE_UNIT_SLICES, document)
    await world.run()
    assert list(world.all_programmed().values()) == [PROGRAMMED] * 1000
    assert (len(world.records), world.writes) == (1000, 20)
    assert world.fake.lists <= 60


async def test_a_settled_zone_takes_one_list_for_each_comparison() -> None:
    world = await bridged(a("www"), a("api", ttl=60), min_ttl=120)
    world.fake.calls.clear()
    await world.run_for(6 * COMPARISON)
    assert world.fake.calls == {"GET /records": 6}


@pytest.mark.sample(1)
@pytest.mark.slow
@pytest.mark.parametrize(("bad", "seconds"), [("n00", 0), ("n25", 0), ("n49", 0), ("n00", 4)])
async def test_one_bad_record_in_fifty_leaves_the_others_published(bad: str, seconds: int) -> None:
    world = await bridged(bad_names={f"{bad}.{DOMAIN}"})
    world.call_takes = timedelta(seconds=seconds)
    await world.set_items(*FIFTY)
    await world.run_for(timedelta(seconds=5 + 100 * seconds))
    assert {name for name, said in world.all_programmed().items() if said != PROGRAMMED} == {bad}
    assert len(world.records) == 49
    await world.run_for(3 * COMPARISON)
    assert world.programmed(bad) == "False ProviderInvalidRequest"
    assert "status 500; see the log of the provider's container" in world.message(bad)
    assert world.zone_condition() == PROGRAMMED
    assert world.writes <= 25


async def test_a_bad_record_does_not_slow_later_edits_of_others() -> None:
    world = await bridged(bad_names={f"bad.{DOMAIN}"})
    for generation in range(1, 12):  # also at the very times at which the bad one is tried again
        await world.set_items(a("bad"), a("www", f"192.0.2.{generation}", generation=generation))
        await world.run_for(timedelta(seconds=0.5))
        assert (world.programmed("www"), world.records) == (PROGRAMMED, {"www": [f"192.0.2.{generation}"]})
        world.clock.jump(timedelta(seconds=2**generation))


async def test_a_bad_record_set_does_not_hold_up_another_of_its_name() -> None:
    world = await bridged()
    world.put_identity(generation=2, judged=2, txt="Bare")  # the provider answers bare text with a 500
    await world.set_items(txt("www", claim="bad"), a("www"))
    await world.run_for(timedelta(seconds=5))
    assert world.all_programmed() == {"bad": "False ProviderUnavailable", "www": PROGRAMMED}


@pytest.mark.slow
async def test_an_outage_of_writes_gets_one_call_a_minute() -> None:
    world = await bridged(bad_names={f"{each['name']}.{DOMAIN}" for each in FIFTY})
    await world.set_items(*FIFTY)
    await world.run_for(COMPARISON)
    assert world.writes <= 20
    assert "see the log of the provider's container" in world.message("n07")
    world.fake.bad_names.clear()
    await world.run_for(timedelta(seconds=70))
    assert set(world.all_programmed().values()) == {PROGRAMMED}


async def test_a_record_that_the_adapter_refuses_costs_no_further_write() -> None:
    world = await bridged(dropped_types={"TXT"})
    await world.publish(*FIFTY[:49], txt("bad", claim="bad"))
    assert (len(world.records), world.programmed("bad"), world.writes) == (49, "False ProviderInvalidRequest", 1)
