"""Taking over N records by ExternalDNS's markers: a preview, then the switch.

`python -m benchmarks.takeover [--records 1250 5000]` prints JSON lines. It runs in memory and in virtual time.
RecordSets are created, and later leave the preview, at 50 a second.
"""

from collections.abc import Awaitable, Sequence

from benchmarks.in_memory import DOMAIN, ZONE, Step, ZoneInMemory, main
from e2e.bulk_objects import NAMESPACE
from e2e.kube import Document
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.api.names import PREVIEW_ANNOTATION
from libdnsapi.engine.adapter import RecordKey, RecordSet

MARKER = '"heritage=external-dns,external-dns/owner=blue"'
ADOPTION = {"enabled": True, "whenMissing": "Create", "whenDifferent": "Overwrite", "marker": {"txtOwnerId": "blue"}}


class TakeOver(ZoneInMemory):
    """Each record has a marker, and the Zone is a preview."""

    name = "takeover"

    def prepare(self, zone: Document, zone_id: str) -> None:
        """Add the markers and the annotation."""
        zone["metadata"]["annotations"] = {PREVIEW_ANNOTATION: "true"}
        for one in self.documents:
            self.route53.put(zone_id, RecordSet(RecordKey(f"a-{one['spec']['name']}.{DOMAIN}", "TXT"), 300, (MARKER,)))

    def steps(self) -> Sequence[Step]:
        """Return the preview and the switch."""
        return self.preview, self.switch

    async def preview(self) -> JsonObject:
        """Create all RecordSets as previews."""

        def create(one: Document) -> Awaitable[object]:
            spec = one["spec"] | {"adoption": ADOPTION | {"preview": True}}
            return self.api.create(RECORD_SETS, NAMESPACE, one | {"spec": spec})

        return await self._measure("preview", create, "False/WouldAdopt")

    async def switch(self) -> JsonObject:
        """End the preview of the Zone and of all RecordSets."""

        def edit(one: Document) -> Awaitable[object]:
            key = ObjectKey(NAMESPACE, one["metadata"]["name"])
            return self.api.merge_patch(RECORD_SETS, key, {"spec": {"adoption": {"preview": None}}})

        await self.api.merge_patch(ZONES, ZONE, {"metadata": {"annotations": {PREVIEW_ANNOTATION: None}}})
        return await self._measure("switch", edit, "True/Programmed")


if __name__ == "__main__":
    main(TakeOver, __doc__)
