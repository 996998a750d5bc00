"""A leader and its follower: the first fill, single edits, rest, and a restart of core.

`python -m benchmarks.followers [--sizes 100 10000]` prints JSON lines. Both Zones are at the Route 53 emulator, without
rate limits, so that one log has the exact time of both changes. Each size gets a stack of its own.
"""

import argparse
import asyncio
import time
from collections import Counter
from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass

from benchmarks.arrivals import LIMIT, Arrivals
from benchmarks.machine import facts
from benchmarks.rig import client_of, create_all, deadline, emit, stack, usages, without_rate_limit
from benchmarks.runs import summary
from benchmarks.trial import shorten
from e2e.bulk_objects import NAMESPACE, platform, record, zone_of
from e2e.claims import DNS
from e2e.kube import Document, Kube
from e2e.polling import eventually
from e2e.request_counts import object_reads, object_writes
from e2e.stack import CORE, Stack, await_service
from e2e.toolchain import daemons
from e2e.toolchain.endings import make_orderly
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import JsonObject

LEADER, FOLLOWER = "bench.example.com", "bench.example.org"
QUIET_SECONDS = 1.5
REST_SECONDS = shorten(5.0, trial=0.5)
IDLE_SHARE = 0.1
"""Controllers that use less of a processor than this have nothing to do."""


@dataclass(frozen=True)
class PairBench:
    """One pair of Zones with `size` record sets."""

    found: Stack
    kube: Kube
    arrivals: Arrivals
    size: int

    async def publish(self) -> None:
        """Create the leader and its records."""
        self.kube.apply_all(platform(domain=LEADER))
        client = await client_of(self.found)
        try:
            await create_all(client, RECORD_SETS, [record(index) for index in range(self.size)])
        finally:
            await client.close()

    def fill(self) -> JsonObject:
        """Add the follower to a settled leader."""
        self._last_arrival(LEADER)
        self._await_quiet()
        follower: Document = zone_of("follower", FOLLOWER)
        follower["spec"] |= {"protection": {}, "follows": {"name": "zone"}}
        with self._costs() as row:
            started = time.time()
            self.kube.create(follower)
            row["published_seconds"] = round(self._last_arrival(FOLLOWER) - started, 1)
            eventually(self._following, lambda found: found == ("Equal", self.size), within=LIMIT, what="Equal")
            row["equal_seconds"] = round(time.time() - started, 1)
        return row

    def edit(self, index: int, ttl: int) -> JsonObject:
        """Change one TTL. The costs are those of both Zones, and include the edit itself."""
        with self._costs() as row:
            started = time.time()
            self.kube.merge_patch(DNS, "RecordSet", NAMESPACE, f"zone-r{index}", {"spec": {"ttl": ttl}})
            first, second = self.arrivals.of((f"r{index}.{domain}", ttl) for domain in (LEADER, FOLLOWER))
            row |= {"to_leader_ms": round((first - started) * 1000), "lag_ms": round((second - first) * 1000)}
        return row

    def rest(self) -> JsonObject:
        """Change nothing."""
        with self._costs() as row:
            time.sleep(REST_SECONDS)
        return row

    def restart(self) -> JsonObject:
        """Start a new core. Its CPU time counts from zero."""
        with self._costs() as row:
            daemons.stop_recorded(CORE.name, self.found.layout.pids)
            self.found.runner.start(CORE)
            await_service(self.found.runner, CORE)
            time.sleep(REST_SECONDS)
        return row | {"core_cpu_ms": self._counters()["core_cpu_ms"]}

    def _last_arrival(self, domain: str) -> float:
        return max(self.arrivals.of((f"r{index}.{domain}", 300) for index in range(self.size)))

    def _following(self) -> tuple[object, object]:
        found = self.kube.get(DNS, "Zone", NAMESPACE, "follower")["status"].get("following", {})
        return found.get("state"), found.get("equal")

    @contextmanager
    def _costs(self) -> Iterator[JsonObject]:
        """Yield a row, and add what was spent until all is quiet again."""
        row: JsonObject = {}
        before = self._counters()
        yield row
        row |= {name: value - before[name] for name, value in self._await_quiet().items()}

    def _counters(self) -> Counter[str]:
        used = usages(self.found)
        return Counter(
            **{f"{name}_cpu_ms": round(used[name].cpu_seconds * 1000) for name in ("core", "route53", "webhook")},
            api_writes=object_writes(self.kube).total(),
            api_reads=object_reads(self.kube).total(),
            provider_writes=self.found.emulator.calls().get("ChangeResourceRecordSets", 0),
        )

    def _await_quiet(self) -> Counter[str]:
        now = self._counters()
        while True:
            time.sleep(QUIET_SECONDS)
            before, now = now, self._counters()
            spent = now - before
            busy_seconds = (spent["core_cpu_ms"] + spent["route53_cpu_ms"]) / 1000
            if not spent["api_writes"] and busy_seconds < IDLE_SHARE * QUIET_SECONDS:
                return now


def measure(size: int, edits: int) -> None:
    """Print the rows of one size."""
    with stack({}) as found, closing(found.kube()) as kube:
        bench = PairBench(without_rate_limit(found), kube, Arrivals(found.emulator), size)
        asyncio.run(bench.publish())
        row: JsonObject = {"bench": "followers", "n": size}
        emit(row | {"case": "fill"} | bench.fill())
        emit(row | {"case": "edit"} | summary([bench.edit(one * size // edits, 1000 + one) for one in range(edits)]))
        emit(row | {"case": "rest"} | bench.rest())
        emit(row | {"case": "restart"} | bench.restart())


def main() -> None:
    """Read the options and run."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--sizes", type=int, nargs="+", default=[100, 10000])
    parser.add_argument("--edits", type=int, default=5, help="at each size")
    options = parser.parse_args()
    make_orderly()
    emit(facts())
    with deadline(2 * LIMIT):
        for size in options.sizes:
            measure(size, options.edits)


if __name__ == "__main__":
    main()
