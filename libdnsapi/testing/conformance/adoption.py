"""Tests the adoption of record sets that exist at the provider before their RecordSet does."""

from datetime import timedelta

from libdnsapi.engine.adapter import RecordSet
from libdnsapi.testing.conformance.provider import ProviderSetup, TestedZone
from libdnsapi.testing.items import a, leaving


async def _open_zone(provider: ProviderSetup) -> TestedZone:
    """Return a Zone that lets teams adopt, because the items belong to one."""
    world = await TestedZone.open(provider)
    await world.annotate(allow_adoption="true")
    return world


class TestAdoption:
    """A RecordSet with `spec.adoption`."""

    async def test_an_equal_record_set_is_taken_over_without_a_change(self, provider: ProviderSetup) -> None:
        """An adopted record set can be edited and deleted like any other."""
        world = await _open_zone(provider)
        await world.stranger_puts(a("www"))
        adoption = provider.adopts(await self._found(world))
        world.forget_calls()
        await world.set_items(a("www", adoption=adoption))
        await world.run()
        await world.check(a("www"))
        world.check_programmed(a("www"))
        assert not world.service.calls["submit"]

        await world.set_items(a("www", "192.0.2.2", generation=2, adoption=adoption))
        await world.run()
        await world.check(a("www", "192.0.2.2"))
        await world.set_items(leaving(a("www", "192.0.2.2", generation=3, adoption=adoption)))
        await world.run()
        await world.check()

    async def test_a_different_record_set_stays_until_both_are_equal(self, provider: ProviderSetup) -> None:
        """A record set that differs is not adopted, and the Zone's owner can see its content."""
        world = await _open_zone(provider)
        await world.stranger_puts(a("www", "198.51.100.9"))
        adoption = provider.adopts(await self._found(world))
        await world.set_items(a("www", adoption=adoption))
        await world.run()
        await world.check(a("www", "198.51.100.9"))
        assert world.programmed("www") == "False ExternalResourceMismatch"
        assert "198.51.100.9" in world.offered("www")

        await world.set_items(a("www", "198.51.100.9", generation=2, adoption=adoption))
        await world.run()
        world.check_programmed(a("www"))

    async def test_a_record_set_that_was_never_adopted_survives_its_record_set(self, provider: ProviderSetup) -> None:
        """Deleting a RecordSet leaves a record set that it failed to adopt."""
        world = await _open_zone(provider)
        await world.stranger_puts(a("www", "198.51.100.9"))
        item = a("www", adoption=provider.adopts(await self._found(world)))
        await world.set_items(item)
        await world.run()
        await world.set_items(leaving(item))
        await world.run()
        await world.check(a("www", "198.51.100.9"))

    async def test_nothing_is_created_where_there_is_nothing_to_adopt(self, provider: ProviderSetup) -> None:
        """A RecordSet that must adopt waits until the record set exists."""
        world = await _open_zone(provider)
        item = a("www", adoption=provider.adopts(None))
        await world.set_items(item)
        await world.run()
        await world.check()
        assert world.programmed("www") == "False ExternalResourceNotFound"

        await world.stranger_puts(a("www"))
        adopted = a("www", adoption=provider.adopts(await self._found(world)), generation=2)
        await world.set_items(adopted)
        await world.pass_time(timedelta(minutes=15))
        world.check_programmed(a("www"))

    @staticmethod
    async def _found(world: TestedZone) -> RecordSet | None:
        return (await world.standing()).get(world.written(a("www")).key)
