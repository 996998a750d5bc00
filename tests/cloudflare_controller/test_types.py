"""The types with an `rdata` body through the engine, against records that the dialect did not write."""

from datetime import timedelta

import pytest

from libdnsapi.testing.items import a, cname, leaving
from tests.cloudflare_controller.accounts import Adopted, adopted, delegation
from tests.cloudflare_controller.examples import DS, EXAMPLES, Example

COMPARISON = timedelta(minutes=15)


each_type = pytest.mark.parametrize("example", EXAMPLES, ids=lambda example: example.type)


def writes(here: Adopted) -> int:
    return here.cf.world.calls["change_records"]


@pytest.mark.slow
@each_type
async def test_a_record_set_is_created_restored_edited_and_deleted(example: Example) -> None:
    here = await example.zone()
    await here.publish(example.item())
    assert example.stored(here) == [example.fields]
    identifier = list(here.cf.zone.records)[-1]

    await here.world.stranger_puts(example.item(example.other))
    assert example.stored(here) != [example.fields]
    await here.world.pass_time(COMPARISON)
    assert example.stored(here) == [example.fields]

    both = example.item(example.other, example.value, generation=2)
    await here.publish(both)
    here.world.check_programmed(both)
    assert (len(example.stored(here)), identifier in here.cf.zone.records) == (2, True)

    await here.publish(leaving(both))
    assert example.stored(here) == []


@each_type
async def test_adoption_another_spelling_and_a_restart_write_nothing(example: Example) -> None:
    here = await example.zone(example.record())
    await here.world.annotate(allow_adoption="true")
    await here.publish(example.item(adoption={"enabled": True}))
    here.world.check_programmed(example.item())
    await here.publish(example.item(example.respelled, generation=2))
    here.world.start()
    await here.world.pass_time(COMPARISON)
    here.world.check_programmed(example.item())
    assert writes(here) == 0

    await here.publish(leaving(example.item(example.respelled, generation=3)))
    assert example.stored(here) == []


async def test_a_ds_record_waits_for_its_delegation() -> None:
    here = await adopted()
    await here.publish(DS.item())
    assert (here.world.programmed("it"), writes(here)) == ("False ProviderChangeDeferred", 0)
    ns = delegation("child", "ns1.example.net")
    await here.publish(DS.item(), ns)
    here.world.check_programmed(DS.item(), ns)
    assert [here.world.item_status(claim).warnings for claim in ("it", "child")] == [None, None]
    assert [event.reason for event in here.world.events if event.type == "Warning"] == []
    await here.publish(leaving(ns), leaving(DS.item()))
    assert here.contents() == []


async def test_a_ds_record_can_be_edited_while_its_delegation_is_restored() -> None:
    here = await adopted()
    ns, edited = delegation("child", "ns1.example.net"), DS.item(DS.other, generation=2)
    await here.publish(DS.item(), ns)
    here.cf.zone.records = {key: record for key, record in here.cf.zone.records.items() if record["type"] == "DS"}
    await here.publish(edited, ns)
    await here.world.pass_time(COMPARISON)
    assert here.contents() == [("DS", DS.other), ("NS", "ns1.example.net")]


async def test_a_classless_reverse_zone_is_delegated_and_has_pointers() -> None:
    parent, child = await adopted(domain="2.0.192.in-addr.arpa"), await adopted(domain="0/26.2.0.192.in-addr.arpa")
    ns = {**delegation("0/26", "ns1.example.net"), "recordSetName": "0-26"}
    await parent.publish(ns, cname("7", "7.0/26.2.0.192.in-addr.arpa"))
    await child.publish(EXAMPLES[1].item())
    parent.world.check_programmed(ns, cname("7"))
    child.world.check_programmed(EXAMPLES[1].item())
    (pointer,) = child.cf.zone.records.values()
    assert parent.contents() == [("CNAME", pointer["name"]), ("NS", "ns1.example.net")]


async def test_names_and_targets_may_have_underscores() -> None:
    here = await adopted()
    items = a("build_1", claim="host"), cname("a_b._c", "d_e.example.net", claim="alias")
    await here.publish(*items)
    here.world.check_programmed(*items)
    await here.world.check(*items)
