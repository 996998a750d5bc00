"""Many zones in one Route 53 account: the controllers' start, a settled hour, and ten minutes with single edits.

`python -m benchmarks.zones [--zones 2000] [--rate 5]` prints JSON lines. It runs in memory and in virtual time, so
times leave out the CPU. CPU and memory are those of core, the controller, the API server and Route 53 together.
"""

import argparse
import asyncio
import random
import time
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from itertools import pairwise
from statistics import median

from structlog.testing import capture_logs

from benchmarks.in_memory import peak_mib
from benchmarks.machine import facts
from benchmarks.rig import emit
from benchmarks.zones_cluster import Cluster
from e2e.bulk_objects import NAMESPACE
from e2e.kube import Document
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ObjectKey
from libdnsapi.runtime.launch import ease_collection

HOUR = 3600
TICK_SECONDS = 29.37
"""The time between two edits, and between two looks at the metrics. It is out of step with the budget."""
PATIENCE_SECONDS = 4 * HOUR
WAITS = {
    "queue_wait_p95": ("workqueue_queue_duration_seconds_bucket", "controller", "zoneunit"),
    "budget_wait_p95": ("route53_budget_wait_seconds_bucket", "priority", "user"),
}
"""The histograms that the alerts DnsapiQueueSlow and DnsapiRoute53BudgetShort read."""


class Run:
    """Measures a settled cluster step by step. No zone is edited twice."""

    def __init__(self, cluster: Cluster) -> None:
        """Choose the order of the edits."""
        self._cluster, self._account, self._now = cluster, cluster.account, cluster.clock.monotonic
        self._unedited = list(self._account.domains)
        random.Random(0).shuffle(self._unedited)  # noqa: S311 — the same order in each run
        self._buckets = {name: Counter[float]() for name in WAITS}

    def steps(self, seconds: float) -> Iterator[Document]:
        """Yield a row for each step, and one for the times between two comparisons of a zone in all steps."""
        compared, run = self._account.compared, self._cluster.clock.loop.run_until_complete
        yield run(self._step("start", lambda _: len(compared) == len(self._account.domains), edits=True))
        yield run(self._step("settled", lambda passed: passed >= seconds, edits=False))
        yield run(self._step("edits", lambda passed: passed >= seconds / 6, edits=True))
        gaps = [later - earlier for times in compared.values() for earlier, later in pairwise(times)]
        oldest = max(self._now() - times[-1] for times in compared.values())
        yield {"step": "comparisons", "seconds_between": _spread([*gaps, oldest])}

    async def _step(self, name: str, is_over: Callable[[float], bool], *, edits: bool) -> Document:
        self._account.calls.clear()
        self._cluster.api.requests.clear()
        began, cpu, longest = self._now(), time.process_time(), 0.0
        edited: dict[str, float] = {}
        while not is_over(self._now() - began) or any(_record(zone) not in self._cluster.programmed for zone in edited):
            assert self._now() < began + PATIENCE_SECONDS, name
            if edits and self._unedited and not is_over(self._now() - began):
                edited[await self._edit()] = self._now()
            await asyncio.sleep(TICK_SECONDS)
            longest = max(longest, self._longest_reconcile())
        return {
            "step": name,
            "virtual_seconds": round(self._now() - began),
            "calls": dict(self._account.calls),
            "object_writes": self._cluster.api.writes().total(),
            "edits": len(edited),
            "edit_seconds": _spread([self._account.changed[zone] - at for zone, at in edited.items()]),
            "programmed_seconds": _spread(
                [self._cluster.programmed[_record(zone)] - at for zone, at in edited.items()]
            ),
            "longest_reconcile_seconds": round(longest),
            **{wait: self._p95(wait) for wait in WAITS},
            "cpu_seconds": round(time.process_time() - cpu, 1),
            "peak_mib": peak_mib(),
        }

    async def _edit(self) -> str:
        zone = self._unedited.pop()
        await self._cluster.api.merge_patch(RECORD_SETS, ObjectKey(NAMESPACE, _record(zone)), {"spec": {"ttl": 60}})
        return zone

    def _longest_reconcile(self) -> float:
        """Return the value that the alert DnsapiWorkerStuck reads."""
        found = self._cluster.registry.restricted_registry(["workqueue_longest_running_processor_seconds"])
        return max(sample.value for family in found.collect() for sample in family.samples)

    def _p95(self, wait: str) -> str:
        """Return the upper bound of the bucket with the 95th percentile since the last step, in seconds."""
        metric, label, value = WAITS[wait]
        found = self._cluster.registry.restricted_registry([metric]).collect()
        samples = [one for family in found for one in family.samples if one.labels[label] == value]
        total = Counter({float(one.labels["le"]): int(one.value) for one in samples})
        added, self._buckets[wait] = total - self._buckets[wait], total
        return str(min((bound for bound in added if added[bound] >= 0.95 * max(added.values())), default=0))


def _record(zone: str) -> str:
    return f"{zone.lower()}-r0"


def _spread(seconds: Sequence[float]) -> Document:
    return {"median": round(median(seconds), 2), "longest": round(max(seconds), 2)} if seconds else {}


def measure(zones: int, options: Document, seconds: float = HOUR) -> Iterator[Document]:
    """Yield the rows of one run. `options` are the controller's settings, `seconds` replaces the hour."""
    random.seed(0)  # for the jitter of the engine
    with capture_logs() as log:
        cluster = Cluster(options)
        try:
            cluster.clock.loop.run_until_complete(cluster.restart_with(zones))
            yield from ({"bench": "zones", "n": zones} | row for row in Run(cluster).steps(seconds))
        finally:
            cluster.clock.close()
            assert [line for line in log if line.get("frames")][:1] == []


def main() -> None:
    """Read the options and run."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--zones", type=int, default=2000)
    parser.add_argument("--rate", type=float, help="requests a second, if not the default")
    arguments = parser.parse_args()
    emit(facts())
    ease_collection()
    for row in measure(arguments.zones, {"requests_per_second": arguments.rate} if arguments.rate else {}):
        emit(row)


if __name__ == "__main__":
    main()
