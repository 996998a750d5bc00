"""All N RecordSets of a protected Zone are deleted, and applied again.

`python -m benchmarks.protection [--records 1250 5000]` prints JSON lines. It runs in memory and in virtual time, at 50
RecordSets a second. It fails if a change is sent to Route 53.
"""

from collections.abc import Awaitable, Sequence
from functools import partial

from benchmarks.in_memory import GONE, ZONE, Step, ZoneInMemory, main
from e2e.bulk_objects import NAMESPACE
from e2e.kube import Document
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import JsonObject, ObjectKey

AFTER_THE_DELAY_SECONDS = 360


class Accident(ZoneInMemory):
    """The Zone has the default protection."""

    name = "protection"

    def prepare(self, zone: Document, zone_id: str) -> None:
        """Protect the Zone."""
        del zone_id
        zone["spec"]["protection"] = {}

    def steps(self) -> Sequence[Step]:
        """Return the first apply, the accident and its repair."""
        return self.adopt, self.delete, self.apply_again

    async def adopt(self) -> JsonObject:
        """Create RecordSets for the existing records."""

        def create(one: Document) -> Awaitable[object]:
            spec = one["spec"] | {"adoption": {"enabled": True}}
            return self.api.create(RECORD_SETS, NAMESPACE, one | {"spec": spec})

        return await self._measure("adopt", create, "True/Programmed")

    async def delete(self) -> JsonObject:
        """Delete all RecordSets."""

        def delete(one: Document) -> Awaitable[object]:
            return self.api.delete(RECORD_SETS, ObjectKey(NAMESPACE, one["metadata"]["name"]))

        return await self._measure("delete", delete, GONE)

    async def apply_again(self) -> JsonObject:
        """Create them again, without `adoption`. Then let the delay pass: nothing may be left to delete."""
        row = await self._measure("apply again", partial(self.api.create, RECORD_SETS, NAMESPACE), "True/Programmed")
        for _ in range(AFTER_THE_DELAY_SECONDS):
            await self._second()
        zone: Document = self.api.read(ZONES, ZONE) or {}
        assert not zone["status"].keys() & {"waitingDeletions", "heldDeletions"}, zone["status"]
        assert not self.route53.calls["ChangeResourceRecordSets"], self.route53.calls
        return row


if __name__ == "__main__":
    main(Accident, __doc__)
