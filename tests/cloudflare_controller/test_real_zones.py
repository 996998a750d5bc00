"""The engine with Cloudflare's adapter, in zones as people really have them."""

from dataclasses import dataclass

from e2e.cloudflare.records import Record
from libdnsapi.api.meta import JsonObject
from libdnsapi.testing.conformance import ProviderSetup, TestedZone
from libdnsapi.testing.items import item, leaving
from tests.cloudflare_controller.builders import ACCOUNT, DIALECT, DOMAIN, Cloudflare, without_sockets


@dataclass
class Adopted:
    """A zone that exists at Cloudflare, and a Zone that adopts it."""

    cf: Cloudflare
    world: TestedZone

    async def publish(self, *items: JsonObject) -> None:
        await self.world.set_items(*items)
        await self.world.run()

    def contents(self) -> list[tuple[str, str]]:
        return sorted((record["type"], record["content"]) for record in self.cf.zone.records.values())


async def adopted(*records: Record, domain: str = DOMAIN) -> Adopted:
    cf = without_sockets()
    cf.world.zones.clear()
    cf.zone = cf.world.add_zone(domain, ACCOUNT)
    for record in records:
        cf.world.put(cf.zone, **{"ttl": 300, **record})
    return Adopted(
        cf, await TestedZone.open(ProviderSetup(DIALECT, cf.service, domain, adoption={"zoneID": cf.zone.id}))
    )


async def test_a_caa_value_with_an_umlaut_is_published_and_goes_with_its_record_set() -> None:
    here = await adopted()
    value = {"flags": 0, "tag": "iodef", "value": "mailto:jürg@example.com"}
    caa = item("@", "CAA", content={"ttl": 300, "caa": {"records": [value]}})
    await here.publish(caa)
    here.world.check_programmed(caa)
    assert [record["data"] for record in here.cf.zone.records.values()] == [value]
    await here.publish(leaving(caa))
    assert here.contents() == []
