"""What a follower needs from its own provider and from its leader's."""

from libdnsapi.api.dns.fields.child_report import server_names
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

    async def test_the_name_servers_of_a_second_provider_come_and_go(self, provider: ProviderSetup) -> None:
        """The zone's own servers and the TTL stay. Without `Traits.edits_apex`, or if signed, the status says why."""
        world, service = await TestedZone.open(provider), provider.service
        zone, (first, second, third) = await service.zone(world.zone_id), (f"ns{n}.second.example.org" for n in "123")
        if not provider.dialect.traits.edits_apex or zone.private or await service.is_signed(zone.id):
            report = (await _after(world, {"additionalNameServers": [first]})).apex_servers
            assert report is not None
            assert (report.added, bool(report.problem), world.service.calls["submit"]) == ((), True, 0), report
            return
        before = await service.apex_servers(zone)
        for wanted in ((first, second), (second, third), ()):
            status = await _after(world, {"additionalNameServers": [*wanted]})
            report, after = status.apex_servers, await service.apex_servers(zone)
            assert report is not None
            assert (report.added, report.problem) == (wanted, None), report
            assert (report.cached_until is None) == (first in wanted), report
            assert server_names(after.values) == server_names((*before.values, *wanted)), after
            assert (after.ttl, server_names(status.name_servers)) == (before.ttl, server_names(zone.name_servers))


async def _after(world: TestedZone, zone: JsonObject) -> ZoneTargetStatus:
    await world.edit(ZONE_UNITS, UNIT, {"spec": {"zone": zone}})
    await world.run()
    return world.unit.status.zone or ZoneTargetStatus()
