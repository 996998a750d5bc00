"""Tests that record sets are created, edited and deleted, and that an unchanged zone causes no writes."""

from collections.abc import Sequence
from datetime import timedelta

import pytest

from libdnsapi.engine.adapter import NameChange
from libdnsapi.engine.errors import Cause, Failure, Refusal, ServiceError
from libdnsapi.testing.conformance.provider import ProviderSetup, TestedZone
from libdnsapi.testing.items import a, cname, leaving, txt

MANY = 60
BEST_EFFORT_LISTS = 3
"""The lists for one edit, if lists can be short."""


class TestRecordSets:
    """Tests creating, editing and deleting RecordSets."""

    async def test_a_record_set_is_created_edited_and_deleted(self, provider: ProviderSetup) -> None:
        """The provider's zone follows each change of a RecordSet."""
        world = await TestedZone.open(provider)
        for item in (a("www"), a("www", "192.0.2.2", "192.0.2.3", generation=2), a("www", ttl=600, generation=3)):
            await world.set_items(item)
            await world.run()
            await world.check(item)
            world.check_programmed(item)

        await world.set_items(leaving(a("www", ttl=600, generation=4)))
        await world.run()
        await world.check()
        status = world.item_status("www")
        assert status is not None
        assert status.deletion_completed

    async def test_a_name_changes_its_type_and_back(self, provider: ProviderSetup) -> None:
        """A CNAME takes the place of an address, and makes way for one."""
        world = await TestedZone.open(provider)
        address, alias = a("www", claim="address"), cname("www", claim="alias")
        await world.set_items(address)
        await world.run()
        for old, new in ((address, alias), (alias, address)):
            await world.set_items(leaving(old), new)
            await world.run()
            await world.check(new)
            await world.set_items(new)
            await world.run()
            world.check_programmed(new)

    async def test_types_share_a_name(self, provider: ProviderSetup) -> None:
        """Deleting one record type at a name leaves the other type."""
        world = await TestedZone.open(provider)
        address, text = a("@"), txt("@")
        await world.set_items(address, text)
        await world.run()
        await world.check(address, text)

        await world.set_items(leaving(address), text)
        await world.run()
        await world.check(text)

    async def test_many_names_are_published_in_few_passes(self, provider: ProviderSetup) -> None:
        """Many record sets are published together, and then deleted together."""
        world = await TestedZone.open(provider)
        items = [a(f"n{number:03}", f"192.0.2.{number}") for number in range(MANY)]
        await world.set_items(*items)
        await world.run()
        await world.check(*items)
        world.check_programmed(*items)

        await world.set_items(*map(leaving, items))
        await world.run()
        await world.check()

    @pytest.mark.parametrize("named", [True, False], ids=["that the provider names", "that nobody names"])
    async def test_one_bad_record_set_holds_up_no_others(self, provider: ProviderSetup, *, named: bool) -> None:
        """Only the refused record set reports an error, and an edit fixes it."""
        world = await TestedZone.open(provider)
        good = [a(f"n{number}") for number in range(8)]
        bad = f"bad.{world.domain}"

        def refuse(batch: Sequence[NameChange]) -> None:
            if any(new.values == ("192.0.2.66",) for change in batch for new in change.after):
                refusal = Refusal(bad, "A", Cause.MALFORMED, "this address is not allowed")
                raise ServiceError(Failure.BATCH_REFUSED, refusal.message, refusals=(refusal,) if named else ())

        world.service.check_batch = refuse
        await world.set_items(*good[:4], a("bad", "192.0.2.66"), *good[4:])
        await world.run()
        await world.check(*good)
        assert world.programmed("bad") == "False ProviderInvalidRequest"
        assert "this address is not allowed" in world.message("bad").lower()

        await world.set_items(*good[:4], a("bad", "192.0.2.67", generation=2), *good[4:])
        await world.run()
        await world.check(*good, a("bad", "192.0.2.67"))

    async def test_a_settled_zone_is_silent(self, provider: ProviderSetup) -> None:
        """For an hour nothing is written, and a new process finds nothing to do."""
        world = await TestedZone.open(provider)
        items = [a("www"), cname("alias"), txt("text"), a("*.wild")]
        await world.set_items(*items)
        await world.run()
        world.check_programmed(*items)

        world.forget_calls()
        for _ in range(6):
            await world.pass_time(timedelta(minutes=10))
        world.start()
        await world.run()
        assert not world.service.writes, world.service.calls
        assert not world.kubernetes.writes()
        assert not world.events

    async def test_a_change_costs_no_list_of_the_zone(self, provider: ProviderSetup) -> None:
        """After a change, only the changed name is read again. With `best_effort`, that takes whole lists."""
        world = await TestedZone.open(provider)
        others = [a(f"n{number}") for number in range(5)]
        await world.set_items(*others, a("www"))
        await world.run()
        await world.pass_time(timedelta(minutes=12))

        world.forget_calls()
        await world.set_items(*others, a("www", "192.0.2.2", generation=2))
        await world.run()
        for _ in range(4):
            await world.pass_time(timedelta(minutes=1))
        await world.check(*others, a("www", "192.0.2.2"))
        assert world.service.calls["submit"] == 1, world.service.calls
        lists = BEST_EFFORT_LISTS if world.dialect.traits.best_effort else 0
        assert world.service.calls["page"] <= lists, world.service.calls
