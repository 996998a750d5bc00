"""A Zone that lists N unmanaged records: its first list, an hour of rest, and single edits of one RecordSet.

`python -m benchmarks.unmanaged [--records 10000]` prints JSON lines. It runs in memory and in virtual time.
"""

import time
from collections.abc import Awaitable, Callable, Sequence

from benchmarks.in_memory import Step, ZoneInMemory, main
from e2e.bulk_objects import NAMESPACE
from e2e.kube import Document
from libdnsapi.api._inventory import LIST_UNMANAGED_ANNOTATION
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import JsonObject, ObjectKey

EDITS, EDIT_SECONDS = 50, 5
START_SECONDS, HOUR = 60, 3600


class Unmanaged(ZoneInMemory):
    """Only one of the records gets a RecordSet."""

    name = "unmanaged"

    def prepare(self, zone: Document, zone_id: str) -> None:
        """Ask for the list."""
        del zone_id
        zone["metadata"]["annotations"] = {LIST_UNMANAGED_ANNOTATION: "true"}

    def steps(self) -> Sequence[Step]:
        """Return the start, the edits and the rest."""
        return self.start, self.edits, self.rest

    async def start(self) -> JsonObject:
        """Read the zone, and adopt one record."""
        first = self.documents[0]
        adopting = first | {"spec": first["spec"] | {"adoption": {"enabled": True}}}
        await self.api.create(RECORD_SETS, NAMESPACE, adopting)
        return await self._count("start", lambda: self._pass(START_SECONDS))

    async def edits(self) -> JsonObject:
        """Change its TTL again and again."""

        async def edit() -> int:
            writes, key = 0, ObjectKey(NAMESPACE, self.documents[0]["metadata"]["name"])
            for ttl in range(EDITS):
                await self.api.merge_patch(RECORD_SETS, key, {"spec": {"ttl": 60 + ttl}})
                writes += await self._pass(EDIT_SECONDS)
            assert len(self.route53.batches) == EDITS
            return writes

        return await self._count(f"{EDITS} edits", edit)

    async def rest(self) -> JsonObject:
        """Do nothing. The zone is compared as usual."""
        await self._pass(START_SECONDS)
        return await self._count("an hour of rest", lambda: self._pass(HOUR))

    async def _pass(self, seconds: int) -> int:
        return sum([await self._second() for _ in range(seconds)])

    async def _count(self, step: str, act: Callable[[], Awaitable[int]]) -> JsonObject:
        calls, cpu = self.route53.calls.total(), time.process_time()
        writes = await act()
        return {
            "bench": self.name,
            "step": step,
            "n": len(self.documents),
            "provider_calls": self.route53.calls.total() - calls,
            "object_writes": writes,
            "cpu_seconds": round(time.process_time() - cpu, 2),
        }


if __name__ == "__main__":
    main(Unmanaged, __doc__)
