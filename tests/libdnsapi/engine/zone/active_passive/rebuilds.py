"""A zone that exists, and clusters of one name that are built for it from the same manifests."""

from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.testing.items import DOMAIN, UNIT
from tests.libdnsapi.engine.zone.active_passive.clusters import Cluster, Site

AUTOMATIC = {"group": "prod", "activation": "Automatic"}
SETTLED = 200
"""Seconds after which a change is verified, and its receipt written."""


class RebuiltSite(Site):
    def __init__(self, provider: str = "route53", **parameters: object) -> None:
        super().__init__(provider, **parameters)
        self.is_route53 = provider == "route53"
        if self.is_route53:
            self.zone_id = self.route53.add_zone(DOMAIN).id
        else:
            self.zone_id = self.service.add_zone(DOMAIN).id

    async def prepare(self, uid: str, *, name: str = "lab", field: JsonObject | None = AUTOMATIC) -> Cluster:
        """Return a cluster whose controller has not run yet."""
        cluster = Cluster(uid, self, name)
        adoption = {"hostedZoneId" if self.is_route53 else "id": self.zone_id}
        await cluster.edit(ZONE_UNITS, UNIT, {"spec": {"zone": {"adoption": adoption, "activePassive": field}}})
        return cluster

    async def build(
        self, uid: str, *items: JsonObject, name: str = "lab", field: JsonObject | None = AUTOMATIC
    ) -> Cluster:
        cluster = await self.prepare(uid, name=name, field=field)
        await apply(cluster, *items)
        return cluster

    async def list_record_sets(self) -> list[RecordSet]:
        found, start = [], None
        while True:
            page = await self.service.page(self.zone_id, start)
            found += page.record_sets
            if (start := page.next) is None:
                return found

    async def pages(self) -> dict[str, RecordSet]:
        listed = await self.list_record_sets()
        return {found.key.name: found for found in listed if found.key.name.startswith("_dnsapi-active-_")}


async def apply(cluster: Cluster, *items: JsonObject) -> None:
    await cluster.set_items(*items)
    await cluster.work(SETTLED)
