"""A follower's apex, whose NS the engine edits."""

from dataclasses import replace
from datetime import timedelta

from libdnsapi.api.dns.fields.followers import ApexServers
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.engine.adapter import RecordKey, RecordSet
from tests.libdnsapi.engine.zone.world import DOMAIN, UNIT, World

ONE, TWO = "ns1.second.test", "ns2.second.test"
CHANGE = "ChangeResourceRecordSets"
COMPARISON = timedelta(minutes=15)


class Apex(World):
    async def ask(self, *servers: str) -> None:
        await self.edit(ZONE_UNITS, UNIT, {"spec": {"zone": {"additionalNameServers": [*servers] or None}}})

    async def want(self, *servers: str) -> None:
        await self.ask(*servers)
        await self.run()

    async def tick(self, seconds: int) -> None:
        for _ in range(seconds):
            await self.step()
            self.clock.jump(timedelta(seconds=1))

    @property
    def records(self) -> RecordSet:
        (zone,) = self.route53.zones.values()
        return zone.records[RecordKey(DOMAIN, "NS")]

    @property
    def others(self) -> list[str]:
        return sorted(value[:-1] for value in self.records.values if "second" in value.lower())

    @property
    def report(self) -> ApexServers:
        return self.unit.status.zone.apex_servers

    def by_hand(self, *servers: str, keeps_own: bool = True) -> None:
        own = (value for value in self.records.values if keeps_own and "second" not in value)
        self.route53.put(self.zone_id, replace(self.records, values=(*own, *(f"{each}." for each in servers))))
