"""A Zone that lists N unmanaged records: its first list, an hour of rest, and single edits of one RecordSet.

The edits are repeated while two records of a team wait, because the answers of all other names depend on them.

`python -m benchmarks.unmanaged [--records 10000]` prints JSON lines. It runs in memory and in virtual time.
"""

import time
from collections.abc import Awaitable, Callable, Sequence

from benchmarks.in_memory import DOMAIN, ZONE, Step, ZoneInMemory, main
from e2e.bulk_objects import NAMESPACE, PROVIDER
from e2e.kube import Document
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import NAMESPACES, JsonObject, ObjectKey
from libdnsapi.api.names import LIST_UNMANAGED_ANNOTATION
from libdnsapi.engine.adapter import RecordKey, RecordSet

EDITS, EDIT_SECONDS = 50, 5
START_SECONDS, HOUR = 60, 3600
TEAM = "team"
WAITING: dict[str, JsonObject] = {
    "delegation": {"name": "eu", "type": "NS", "ns": {"nameServers": ["ns.example.net"]}},
    "wildcard": {"name": "*.eu", "type": "A", "a": {"addresses": ["192.0.2.1"]}},
}


class Unmanaged(ZoneInMemory):
    """Only one of the records gets a RecordSet. The others lie below `eu`, and every second is a CNAME to the next."""

    name = "unmanaged"

    def prepare(self, zone: Document, zone_id: str) -> None:
        """Ask for the list, and admit a team."""
        del zone_id
        zone["metadata"]["annotations"] = {LIST_UNMANAGED_ANNOTATION: "true"}
        self.api.seed(NAMESPACES, {"metadata": {"name": TEAM, "labels": {"dns": "true"}}})
        records = [{"name": {"pattern": ".+"}, "types": ["A", "NS"]}]
        namespaces = {"selector": {"matchLabels": {"dns": "true"}}}
        zone["spec"]["allowedRecordSets"] = [{"namespaces": namespaces, "records": records}]

    def _fill(self) -> str:
        zone_id = self.route53.add_zone(DOMAIN).id
        own = self.documents[0]["spec"]
        self.route53.put(zone_id, RecordSet(RecordKey(f"{own['name']}.{DOMAIN}", "A"), 300, (*own["a"]["addresses"],)))
        for number in range(1, len(self.documents)):
            type_, value = ("CNAME", f"r{number + 1}.eu.{DOMAIN}.") if number % 2 else ("A", "192.0.2.9")
            self.route53.put(zone_id, RecordSet(RecordKey(f"r{number}.eu.{DOMAIN}", type_), 300, (value,)))
        # The team's wildcard would answer for this target, which comes last in the order of the zone.
        self.route53.put(zone_id, RecordSet(RecordKey(f"old.{DOMAIN}", "CNAME"), 300, (f"zone.eu.{DOMAIN}.",)))
        return zone_id

    def steps(self) -> Sequence[Step]:
        """Return the start, the edits and the rest."""
        return self.start, self.edits, self.rest, self.ask_as_team, self.edits_beside_waits

    async def start(self) -> JsonObject:
        """Read the zone, and adopt one record."""
        first = self.documents[0]
        adopting = first | {"spec": first["spec"] | {"adoption": {"enabled": True}}}
        await self.api.create(RECORD_SETS, NAMESPACE, adopting)
        return await self._count("start", lambda: self._pass(START_SECONDS))

    async def edits(self) -> JsonObject:
        """Change its TTL again and again."""
        return await self._count(f"{EDITS} edits", self._edit)

    async def ask_as_team(self) -> JsonObject:
        """Create the team's RecordSets, which have to wait."""
        zone: JsonObject = {"namespace": ZONE.namespace, "name": ZONE.name}
        for name, spec in WAITING.items():
            whole_spec: JsonObject = {"zoneRef": zone, "provider": PROVIDER, "ttl": 300, **spec}
            document: JsonObject = {"metadata": {"name": name}, "spec": whole_spec}
            await self.api.create(RECORD_SETS, TEAM, self.documents[0] | document)
        row = await self._count("a team's NS and wildcard", lambda: self._pass(EDIT_SECONDS))
        assert all("ProviderConflict" in self.verdicts[name] for name in WAITING)
        return row

    async def edits_beside_waits(self) -> JsonObject:
        """Change the TTL as before."""
        return await self._count(f"{EDITS} edits while they wait", self._edit)

    async def rest(self) -> JsonObject:
        """Do nothing. The zone is compared as usual."""
        await self._pass(START_SECONDS)
        return await self._count("an hour of rest", lambda: self._pass(HOUR))

    async def _edit(self) -> int:
        key = ObjectKey(NAMESPACE, self.documents[0]["metadata"]["name"])
        batches = len(self.route53.batches)
        writes = 0
        for ttl in range(EDITS):
            await self.api.merge_patch(RECORD_SETS, key, {"spec": {"ttl": 60 + ttl}})
            writes += await self._pass(EDIT_SECONDS)
        assert len(self.route53.batches) == batches + EDITS
        return writes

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
