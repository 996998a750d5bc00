"""Zones: drift, pause, the deletion guard, and what stays when a Zone is deleted."""

from datetime import timedelta

from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.testing.conformance._followers import FollowerCases
from libdnsapi.testing.conformance.provider import ProviderSetup, TestedZone
from libdnsapi.testing.items import UNIT, a, leaving, txt


class TestZones(FollowerCases):
    """Tests of drift, pauses, the deletion guard and the deletion of Zones."""

    async def test_drift_is_put_right(self, provider: ProviderSetup) -> None:
        """The next comparison undoes another user's edit and deletion, and reports each in an Event."""
        world = await TestedZone.open(provider)
        items = [a("www"), a("api"), txt("text")]
        for item in items:
            world.claim(str(item["recordSetName"]))
        await world.set_items(*items)
        await world.run()
        await world.stranger_puts(a("www", "198.51.100.9"))
        await world.stranger_removes(a("api"))
        await world.pass_time(timedelta(minutes=15))
        await world.check(*items)
        world.check_programmed(*items)
        notified = [event.regarding.name for event in world.events if event.reason == "ExternalResourceDrifted"]
        assert sorted(notified) == sorted(str(item["recordSetName"]) for item in items[:2])

    async def test_drift_in_a_paused_zone_is_told_once(self, provider: ProviderSetup) -> None:
        """Drift in a paused zone causes one Event at once, and is repaired when the pause ends."""
        world = await TestedZone.open(provider)
        item = a("www")
        world.claim(str(item["recordSetName"]))
        await world.set_items(item)
        await world.run()
        await world.annotate(paused="true")
        await world.stranger_removes(item)
        await world.pass_time(timedelta(minutes=15))
        assert "ExternalResourceDrifted" in world.reasons()
        await world.annotate(paused=None)
        await world.run()
        await world.check(item)
        assert world.reasons().count("ExternalResourceDrifted") == 1

    async def test_a_paused_zone_is_not_written(self, provider: ProviderSetup) -> None:
        """A paused zone reports its waiting changes, and sends them when the pause ends."""
        world = await TestedZone.open(provider)
        await world.set_items(a("www"))
        await world.run()
        await world.annotate(paused="true")
        await world.set_items(a("www", "192.0.2.2", generation=2))
        await world.run()
        await world.check(a("www"))
        assert world.programmed("www") == "False ProviderChangeDeferred"

        await world.annotate(paused=None)
        await world.run()
        await world.check(a("www", "192.0.2.2"))

    async def test_unusually_many_deletions_wait_for_a_confirmation(self, provider: ProviderSetup) -> None:
        """Held deletions are sent once their token is confirmed."""
        world = await TestedZone.open(provider, max_delete_count=3, max_delete_percent=20)
        items = [a(f"n{number}") for number in range(10)]
        await world.set_items(*items)
        await world.run()
        await world.set_items(*map(leaving, items[:8]), *items[8:])
        await world.run()
        await world.check(*items)
        deletions = world.held_deletions()
        assert deletions is not None
        assert deletions.count == 8

        await world.annotate(confirm_deletions=deletions.token)
        await world.run()
        await world.check(*items[8:])

    async def test_a_small_protected_zone_is_not_emptied_without_a_confirmation(self, provider: ProviderSetup) -> None:
        """Protection holds deletions that are below the limits of an unprotected Zone."""
        world = await TestedZone.open(provider)
        items = [a(f"n{number}") for number in range(6)]
        await world.edit(ZONE_UNITS, UNIT, {"spec": {"zone": {"protection": {}}}})
        await world.set_items(*items)
        await world.run()
        await world.set_items(*map(leaving, items[:5]), items[5])
        await world.run()
        await world.check(*items)
        deletions = world.held_deletions()
        assert deletions is not None

        await world.annotate(confirm_deletions=deletions.token)
        await world.run()
        await world.check(items[5])

    async def test_a_deleted_zone_leaves_what_is_not_ours(self, provider: ProviderSetup) -> None:
        """Deleting a Zone removes dnsapi's record sets. The provider's zone and other users' records stay."""
        world = await TestedZone.open(provider)
        zone_id = world.zone_id
        await world.stranger_puts(a("theirs", "198.51.100.9"))
        await world.set_items(a("www"), a("theirs"))
        await world.run()
        await world.delete_zone()
        await world.run()
        assert world.is_released
        assert list(await world.standing(zone_id)) == [world.written(a("theirs")).key]

    async def test_a_zone_is_deleted_where_its_class_says_so(self, provider: ProviderSetup) -> None:
        """The provider's zone is deleted only after other users have removed their record sets."""
        if provider.deleting is None:
            assert not provider.dialect.traits.creates_zones, "a provider that creates zones deletes them"
            return
        world = await TestedZone.open(provider, deletes=True)
        await world.set_items(a("www"))
        await world.run()
        await world.stranger_puts(a("theirs", "198.51.100.9"))
        await world.delete_zone()
        await world.run()
        assert not world.is_released
        await world.check(a("theirs", "198.51.100.9"))
        assert world.zone_condition() == "False ProviderConflict", world.zone_message()

        await world.stranger_removes(a("theirs"))
        await world.pass_time(timedelta(minutes=15))
        assert world.is_released
        assert not await world.service.zones_of(world.domain)
