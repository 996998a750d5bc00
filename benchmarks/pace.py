"""How soon changes reach Route 53 at the pace of a real account, in bulk, alone, in a stream and beside a bulk.

`python -m benchmarks.pace --records 1000` prints a JSON line for each figure, with its goal where there is one. The
emulator has the profile `aws`; the Route 53 controller has its defaults.
"""

import argparse
import statistics
import time
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor

from pydantic import JsonValue

from benchmarks.arrivals import Arrivals, await_programmed, create_side_by_side
from benchmarks.machine import facts
from benchmarks.rig import deadline, emit, progress, stack, with_defaults
from benchmarks.trial import build_aws_settings, shorten
from e2e.bulk_objects import NAMESPACE, platform, record, zone_of
from e2e.stack.stack import Stack
from e2e.toolchain.endings import make_orderly

API = "dns.appthrust.io/v1alpha1"
DOMAIN = "bench.example.com"
NEIGHBOURS = tuple(f"n{number}" for number in range(10))
QUIET = "quiet"
"""The zone in which one person edits while its neighbours fill."""
EDITS = shorten(50, trial=2)
PAUSE_SECONDS = 0.5
STREAM = shorten(60, trial=2)
STREAM_SECONDS = 0.2
EDIT_SECONDS = 2.0
PROGRAMMED_AFTER = 60.0
IN_ROUTE53: dict[int, float] = {1000: 16, 5000: 55, 10000: 120}
"""Goals in seconds, by the number of objects."""


class Bench:
    """One run."""

    def __init__(self, found: Stack, records: int) -> None:
        """Begin on a fresh stack."""
        self.found = found
        self.kube = found.kube()
        self.records = records
        self.arrivals = Arrivals(found.emulator)
        self.ttl = 1000

    def row(self, figure: str, goal: float | None, **figures: JsonValue) -> None:
        """Print one figure."""
        row: dict[str, JsonValue] = {"bench": "pace", "figure": figure, "n": self.records, "goal": goal}
        emit(row | figures)

    def zones(self) -> None:
        """Bring up all zones, before the account gets its pace."""
        zones = [zone_of(name, f"{name}.example.com") for name in (*NEIGHBOURS, QUIET)]
        self.kube.apply_all([*platform(domain=DOMAIN), *zones, *(record(index, QUIET) for index in range(STREAM))])
        for kind in ("Zone", "RecordSet"):
            await_programmed(self.kube, kind)
        self.found.emulator.settings(**build_aws_settings())

    def bulk(self) -> None:
        """Create all record sets of one zone and wait until they are programmed."""
        self.found.emulator.reset_counters()
        started, last = self._create("zone", DOMAIN, self.records)
        count = f"{self.records:,}"
        seconds = round(last - started, 1)
        goal = IN_ROUTE53.get(self.records)
        self.row(f"{count} objects created until all are in Route 53", goal, seconds=seconds)
        later = round(await_programmed(self.kube, "RecordSet") - last, 1)
        self.row("the same, until all say Programmed", PROGRAMMED_AFTER, seconds_later=later)
        calls = self.found.emulator.calls()
        figures: dict[str, JsonValue] = {"calls": sum(calls.values()), "route53_calls": dict(calls)}
        goal = 20 if self.records == min(IN_ROUTE53) else None
        self.row(f"calls for {count} new record sets, verified", goal, **figures)

    def idle(self) -> None:
        """Edit one record set after the other."""
        waits = []
        for number in range(EDITS):
            waits += self._edit("zone", DOMAIN, self._spread(number))()
            time.sleep(PAUSE_SECONDS)
        self._waits(f"one edit, idle, in a zone of {self.records:,}", waits, p50=0.4, worst=1.5)

    def stream(self) -> None:
        """Edit at a steady pace, whether or not Route 53 has the one before."""
        begin = time.monotonic()
        edits = []
        for number in range(STREAM):
            time.sleep(max(0.0, begin + number * STREAM_SECONDS - time.monotonic()))
            edits.append(self._edit("zone", DOMAIN, self._spread(EDITS + number)))
        waits = [wait for arrived in edits for wait in arrived()]
        self._waits(f"{STREAM} edits at 5 a second by one team", waits, p50=0.5, worst=3)

    def beside(self, each: int) -> None:
        """Edit in one zone while ten others fill."""
        waits: list[float] = []
        with ThreadPoolExecutor(1) as pool:
            filling = pool.submit(self._fill, each)
            while not filling.done():
                begin = time.monotonic()
                waits += self._edit(QUIET, f"{QUIET}.example.com", len(waits) % STREAM)()
                time.sleep(max(0.0, begin + EDIT_SECONDS - time.monotonic()))
            seconds = round(filling.result(), 1)
        figure = f"one edit in another zone while ten zones get {each:,} each"
        self._waits(figure, waits, worst=2, filled_seconds=seconds)

    def _fill(self, each: int) -> float:
        documents = [record(index, zone) for index in range(each) for zone in NEIGHBOURS]
        versions = [(f"r{index}.{zone}.example.com", 300) for index in range(each) for zone in NEIGHBOURS]
        arrivals = Arrivals(self.found.emulator)
        started = create_side_by_side(self.found.control_plane.kubeconfig, self.found.layout.directory, documents)
        return max(arrivals.of(versions)) - started

    def _create(self, zone: str, domain: str, count: int) -> tuple[float, float]:
        """Create record sets; return when that began, and when Route 53 had the last one."""
        documents = [record(index, zone) for index in range(count)]
        started = create_side_by_side(self.found.control_plane.kubeconfig, self.found.layout.directory, documents)
        progress(f"{count} objects created in {time.time() - started:.1f} s")
        return started, max(self.arrivals.of([(f"r{index}.{domain}", 300) for index in range(count)]))

    def _spread(self, number: int) -> int:
        """Return the record set of an edit: no two share one, which would wait until the first edit is in sync."""
        return number * (self.records // (EDITS + STREAM))

    def _edit(self, zone: str, domain: str, index: int) -> Callable[[], list[float]]:
        """Change a record set; return what waits for it and then tells how many seconds it took."""
        self.ttl += 1
        version, started = (f"r{index}.{domain}", self.ttl), time.time()
        self.kube.merge_patch(API, "RecordSet", NAMESPACE, f"{zone}-r{index}", {"spec": {"ttl": self.ttl}})
        return lambda: [at - started for at in self.arrivals.of([version])]

    def _waits(
        self, figure: str, waits: Sequence[float], worst: float, p50: float | None = None, **rest: float
    ) -> None:
        seconds: dict[str, JsonValue] = {
            "p50_seconds": round(statistics.median(waits), 2),
            "worst_seconds": round(max(waits), 2),
        }
        self.row(figure, worst, goal_p50=p50, samples=len(waits), **seconds, **rest)


def run(records: int, each: int) -> None:
    """Measure everything on one stack."""
    emit(facts())
    with stack({}) as found:
        bench = Bench(with_defaults(found), records)
        bench.zones()
        bench.bulk()
        bench.idle()
        bench.stream()
        bench.beside(each)


def main() -> None:
    """Read the options and run."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--records", type=int, default=1000)
    parser.add_argument(
        "--each", type=int, help="record sets of each of ten neighbours; default: a tenth of the records"
    )
    parser.add_argument("--minutes", type=float, default=20, help="after so many, all is ended")
    options = parser.parse_args()
    if options.records < EDITS + STREAM:
        parser.error(f"--records: at least {EDITS + STREAM}, one for each edit")
    make_orderly()
    with deadline(60 * options.minutes):
        run(options.records, options.each or max(1, options.records // 10))


if __name__ == "__main__":
    main()
