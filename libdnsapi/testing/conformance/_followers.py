"""What a follower needs from its own provider and from its leader's."""

from libdnsapi.api.dns.zoneunit import ZONE_UNITS, ZoneTargetStatus
from libdnsapi.api.meta import JsonObject
from libdnsapi.testing.conformance.provider import ProviderSetup, TestedZone
from libdnsapi.testing.items import UNIT, a


class FollowerCases:
    """A part of `TestZones`."""

    async def test_a_followed_zone_counts_the_record_sets_of_others(self, provider: ProviderSetup) -> None:
        """The zone's own records and those of items do not count."""
        world = await TestedZone.open(provider)
        await world.stranger_puts(a("legacy"))
        await world.set_items(a("www"))
        report = (await _after(world, {"followed": True})).unmanaged
        assert report is not None
        assert report.count == 1 + len(provider.permanent), report


async def _after(world: TestedZone, zone: JsonObject) -> ZoneTargetStatus:
    await world.edit(ZONE_UNITS, UNIT, {"spec": {"zone": zone}})
    await world.run()
    return world.unit.status.zone or ZoneTargetStatus()
