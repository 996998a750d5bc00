"""The traits for providers that promise little: `bulk`, `adjusts_ttl` and `best_effort`."""

from collections.abc import Hashable, Sequence
from dataclasses import replace
from datetime import timedelta

from libdnsapi.engine.adapter import NameChange, Page, Priority, Service
from libdnsapi.testing.conformance.provider import ProviderSetup, TestedZone
from libdnsapi.testing.interceptor import Interceptor
from libdnsapi.testing.items import a, leaving

BULK = 50
DRIFT = timedelta(minutes=15)


class _Unreliable(Interceptor):
    """A service that silently omits records from lists and ignores writes, as `best_effort` allows."""

    def __init__(self, inner: Service) -> None:
        super().__init__(inner)
        self.short_lists = 0
        self.ignores_writes = False

    async def page(self, zone_id: str, start: Hashable = None, *, priority: Priority = Priority.USER) -> Page:
        page = await super().page(zone_id, start, priority=priority)
        if not self.short_lists:
            return page
        self.short_lists -= 1
        return replace(page, record_sets=tuple(record_set for record_set in page.record_sets if record_set.foreign))

    async def submit(self, zone_id: str, batch: Sequence[NameChange]) -> str:
        return "" if self.ignores_writes else await super().submit(zone_id, batch)


class TestWeaknesses:
    """Tests the traits `bulk`, `adjusts_ttl` and `best_effort`, for providers that claim them."""

    async def test_a_bulk_is_created_and_deleted_in_one_call_each(self, provider: ProviderSetup) -> None:
        """The service takes as many names as the engine sends."""
        if not provider.dialect.traits.bulk:
            return
        world, items = await TestedZone.open(provider), [a(f"n{number}") for number in range(BULK)]
        created = [NameChange(record_set.key.name, (), (record_set,)) for record_set in map(world.written, items)]
        await provider.service.submit(world.zone_id, created)
        await world.check(*items)
        deleted = [NameChange(key.name, (record_set,), ()) for key, record_set in (await world.standing()).items()]
        await provider.service.submit(world.zone_id, deleted)
        await world.check()

    async def test_a_record_set_with_an_adjusted_ttl_is_ours(self, provider: ProviderSetup) -> None:
        """A record set whose TTL the provider adjusted gets a warning, is not written again, and can be deleted."""
        if not provider.dialect.traits.adjusts_ttl:
            assert provider.keeps_ttl, "adjusts_ttl: the provider stores other TTLs, but does not say so"
            return
        world, item = await TestedZone.open(provider), a("www", ttl=61)
        await world.set_items(item)
        await world.run()
        world.forget_calls()
        world.start()
        await world.pass_time(DRIFT)
        world.check_programmed(item)
        assert not world.service.writes, world.service.calls
        ((stored,), (status,)) = (await world.standing()).values(), world.item_statuses()
        assert not stored.ttl or bool(status.warnings) == (stored.ttl != item["ttl"]), status.warnings

        await world.set_items(leaving(item))
        await world.run()
        await world.check()

    async def test_one_short_list_leaves_no_record_behind(self, provider: ProviderSetup) -> None:
        """One incomplete list does not end a deletion, even after a restart."""
        if not provider.dialect.traits.best_effort:
            return
        service = _Unreliable(provider.service)
        world = await TestedZone.open(replace(provider, service=service))
        for restarts in (False, True):
            item = a(f"n{restarts:d}")
            await world.set_items(item)
            await world.run()
            service.short_lists = 1
            if restarts:
                world.start()
            await world.set_items(leaving(item))
            await world.run()
            assert (service.short_lists, await world.standing()) == (0, {})

    async def test_an_ignored_write_is_never_reported_as_done(self, provider: ProviderSetup) -> None:
        """A write that the provider ignored stays unfinished, and is sent again later."""
        if not provider.dialect.traits.best_effort:
            return
        service = _Unreliable(provider.service)
        world = await TestedZone.open(replace(provider, service=service))
        await world.set_items(a("old"))
        await world.run()
        service.ignores_writes = True
        await world.set_items(leaving(a("old")), a("new"))
        for _ in range(20):
            world.clock.jump(await world.step() or timedelta(seconds=1))
            assert world.programmed("new") != "True Programmed"
            assert not any(status.deletion_completed for status in world.item_statuses())

        service.ignores_writes = False
        await world.pass_time(DRIFT)
        await world.check(a("new"))
