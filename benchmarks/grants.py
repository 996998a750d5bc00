"""ZoneGrants on a real API server: many admitted namespaces, an edit, and many deletions in one namespace.

`python -m benchmarks.grants [--namespaces 1000] [--records 5000]` prints JSON lines.
"""

import argparse
import asyncio
from collections.abc import Callable
from contextlib import closing
from functools import partial

import orjson

from benchmarks import rig
from benchmarks.machine import facts
from benchmarks.trial import shorten
from e2e import bulk_objects
from e2e.claims import DNS, is_true
from e2e.kube import Document, Kube
from e2e.request_counts import object_writes
from e2e.stack.services import CORE
from e2e.stack.stack import Stack
from e2e.toolchain.endings import make_orderly
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import NAMESPACES, ObjectKey

TEAM, GRANT = "team-0", f"{bulk_objects.NAMESPACE}.zone"
LIMIT_SECONDS = 1800
PAUSE_SECONDS = shorten(5.0, trial=0.5)
RULE = {
    "namespaces": {"selector": {"matchLabels": {"dns": "yes"}}},
    "records": [{"name": {"pattern": "r[0-9]+"}, "types": ["A"]}],
}


def _record(index: int) -> Document:
    found: Document = bulk_objects.record(index)
    found["metadata"] = found["metadata"] | {"namespace": TEAM}
    found["spec"]["zoneRef"] = {"namespace": bulk_objects.NAMESPACE, "name": "zone"}
    return found


def _programmed(kube: Kube, waiting: list[int]) -> bool:
    """Remove the programmed RecordSets from the end of `waiting`. Lists of all would slow the server down."""
    while waiting and is_true(kube.get(DNS, "RecordSet", TEAM, f"zone-r{waiting[-1]}"), "Programmed"):
        waiting.pop()
    return not waiting


def _waiting(kube: Kube) -> int:
    deletions = kube.get(DNS, "ZoneGrant", TEAM, GRANT)["spec"].get("deletions")
    return len(deletions["records"]) + int(deletions["omitted"]) if deletions else 0


async def _measure(found: Stack, kube: Kube, namespaces: int, records: int) -> None:
    client, before = await rig.client_of(found), object_writes(kube)

    async def report(step: str, is_done: Callable[[], bool]) -> None:
        await rig.until(is_done, LIMIT_SECONDS, PAUSE_SECONDS)
        await asyncio.sleep(PAUSE_SECONDS)  # a needless write would come now
        writes = object_writes(kube) - before
        before.update(writes)
        rig.emit(
            {
                "bench": "grants",
                "step": step,
                "grant_writes": sum(count for name, count in writes.items() if name.endswith(" zonegrants")),
                "all_writes": writes.total(),
                "grant_bytes": len(orjson.dumps(kube.get(DNS, "ZoneGrant", TEAM, GRANT))),
                "core_mib": rig.usage(CORE.name, found.layout.pids).rss_mib,
            }
        )

    teams: list[Document] = [
        {"metadata": {"name": f"team-{one}", "labels": {"dns": "yes"}}} for one in range(namespaces)
    ]
    await rig.in_parallel(partial(client.create, NAMESPACES, "", one) for one in teams)
    platform: list[Document] = bulk_objects.platform()
    platform[-1]["spec"] |= {"allowedRecordSets": [RULE], "protection": {"deletionDelay": "1h"}}
    kube.apply_all(platform)
    await report("admit", lambda: sum("visibility" in one["spec"] for one in kube.list(DNS, "ZoneGrant")) == namespaces)

    await rig.in_parallel(partial(client.create, RECORD_SETS, TEAM, _record(index)) for index in range(records))
    await report("create", partial(_programmed, kube, list(range(records))))

    kube.merge_patch(DNS, "RecordSet", TEAM, "zone-r0", {"spec": {"ttl": 60}})
    await report("edit", partial(_programmed, kube, [0]))

    keys = (ObjectKey(TEAM, f"zone-r{index}") for index in range(records))
    await rig.in_parallel(partial(client.delete, RECORD_SETS, key) for key in keys)
    await report("delete", lambda: _waiting(kube) == records)
    await client.close()


def main() -> None:
    """Count the writes of grants, and measure one grant's size."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--namespaces", type=int, default=1000)
    parser.add_argument("--records", type=int, default=5000)
    options = parser.parse_args()
    make_orderly()
    rig.emit(facts())
    with rig.stack({}) as found, closing(found.kube()) as kube:
        asyncio.run(_measure(found, kube, options.namespaces, options.records))


if __name__ == "__main__":
    main()
