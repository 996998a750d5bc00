"""Record sets on real DNS servers: in bulk, one at a time, at rest, and taken over from a zone file.

`python -m benchmarks.servers` prints a JSON line for each figure, with its goal. The controller has its defaults.
"""

import argparse
import json
import statistics
import subprocess
import sys
import time
import urllib.request
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass

from prometheus_client.parser import text_string_to_metric_families
from pydantic import JsonValue

from benchmarks.arrivals import await_programmed, create_side_by_side
from benchmarks.machine import facts
from benchmarks.rig import deadline, emit, stack
from benchmarks.trial import shorten
from e2e.bulk_objects import NAMESPACE, record, zone_of
from e2e.claims import DNS
from e2e.kube import Document, Kube
from e2e.nameservers.bind import Bind
from e2e.nameservers.knot import Knot
from e2e.nameservers.powerdns import PowerDns
from e2e.nameservers.queries import ask
from e2e.nameservers.server import ZONE, NameServer, running
from e2e.stack.providers import rfc2136
from e2e.stack.stack import Stack
from e2e.suite.manifests import namespace
from e2e.toolchain.endings import make_orderly

SERVERS: dict[str, Callable[..., NameServer]] = {"bind": Bind, "knot": Knot, "powerdns": PowerDns}
DOMAIN = "bench.example.com"
RECORDS = 1000
EDITS = shorten(30, trial=2)
POLL_SECONDS, PAUSE_SECONDS = 0.01, 1.0
REST_SECONDS = shorten(65, trial=1)


@dataclass(frozen=True)
class ServerBench:
    """A stack with one Zone on one server; `health` is the address of the controller's metrics."""

    found: Stack
    kube: Kube
    server: NameServer
    health: str

    def bulk(self, records: int) -> None:
        """Create record sets, and ask the server for the newest ones first."""
        self._create([_on_server(record(index)) for index in range(records)])
        created = time.monotonic()
        for index in reversed(range(records)):
            self._await(index, bool)
        seconds = round(time.monotonic() - created, 1)
        await_programmed(self.kube, "RecordSet")
        self._row(f"{records:,} record sets answered, after the last object", 5, seconds=seconds)
        self._row("updates for them", 10, requests=dict(self._requests()))

    def edits(self, records: int) -> None:
        """Edit one record set after the other."""
        waits = []
        for index in range(0, records, records // EDITS)[:EDITS]:
            time.sleep(PAUSE_SECONDS)
            started, patch = time.monotonic(), {"spec": {"a": {"addresses": ["192.0.2.1"]}}}
            self.kube.merge_patch(DNS, "RecordSet", NAMESPACE, f"zone-r{index}", patch)
            self._await(index, lambda values: values == ("192.0.2.1",))
            waits.append(round(time.monotonic() - started, 3))
        self._row("one edit", 0.3, p50_seconds=statistics.median_high(waits), worst_seconds=max(waits))

    def rest(self) -> None:
        """Count the requests of a settled zone."""
        await_programmed(self.kube, "RecordSet")
        before = self._requests()
        time.sleep(REST_SECONDS)
        self._row(f"requests in {REST_SECONDS} s at rest", 2, requests=dict(self._requests() - before))

    def adopt(self, text: str) -> None:
        """Import the server's zone file, and apply all manifests."""
        command = [sys.executable, "-m", "dnsapi", "import", "-", f"--zone={NAMESPACE}/zone", f"--domain={DOMAIN}"]
        command += [f"--provider={rfc2136.RFC2136}", "--output=json"]
        started = time.monotonic()
        documents = json.loads(subprocess.check_output(command, input=text, text=True))["recordSets"]  # noqa: S603 — ours
        self._row(f"{len(documents):,} record sets imported", 10, seconds=round(time.monotonic() - started, 1))
        self._create(documents)
        await_programmed(self.kube, "RecordSet")
        seconds = round(time.monotonic() - started)
        self._row("updates until all are Programmed", 0, seconds=seconds, requests=dict(self._requests()))

    def _create(self, documents: list[Document]) -> None:
        create_side_by_side(self.found.control_plane.kubeconfig, self.found.layout.directory, documents)

    def _await(self, index: int, holds: Callable[[tuple[str, ...]], bool]) -> None:
        while not holds(ask(self.server, f"r{index}.{DOMAIN}.", "A")):
            time.sleep(POLL_SECONDS)

    def _requests(self) -> Counter[str]:
        with urllib.request.urlopen(f"{self.health}/metrics", timeout=30) as answer:  # noqa: S310 — loopback
            families = text_string_to_metric_families(answer.read().decode())
        counted = Counter[str]()
        for sample in (one for family in families for one in family.samples if one.name == "rfc2136_requests_total"):
            counted[sample.labels["action"]] += int(sample.value)
        return counted

    def _row(self, figure: str, goal: float, **figures: JsonValue) -> None:
        emit({"bench": "servers", "server": self.server.program, "figure": figure, "goal": goal, **figures})


def _on_server(document: Document, **spec: object) -> Document:
    return {**document, "spec": {**document["spec"], "provider": rfc2136.PROVIDER, **spec}}


def zone_file(records: int) -> str:
    """Return a zone with so many record sets of several types."""
    values = ("A 192.0.2.1", "AAAA 2001:db8::1", "CNAME r0", "MX 10 r0", 'TXT "a b"', 'CAA 0 issue "ca.example.net"')
    return ZONE + "".join(f"r{index} IN {values[index % len(values)]}\n" for index in range(records))


@contextmanager
def serving(kind: str, text: str) -> Iterator[ServerBench]:
    """Run a stack, and a server with this zone file, until the Zone is Programmed."""
    with stack() as found, rfc2136.controller(found) as health:
        folder, kube = found.layout.directory / kind, found.kube()
        folder.mkdir()
        (folder / f"{DOMAIN}.zone").write_text(text)
        with running(SERVERS[kind](folder, zones=[DOMAIN])) as server:
            zone_class = {"namespace": rfc2136.NAMESPACE, "name": rfc2136.CLASS}
            zone = _on_server(zone_of("zone", DOMAIN), zoneClassRef=zone_class)
            kube.apply_all([namespace(NAMESPACE), *rfc2136.platform(server), zone])
            await_programmed(kube, "Zone")
            yield ServerBench(found, kube, server, health)


def main() -> None:
    """Read the options and run."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--server", choices=SERVERS, default="bind")
    parser.add_argument("--records", type=int, default=RECORDS)
    parser.add_argument("--adopt", type=int, default=0, help="only import and adopt a zone of so many record sets")
    options = parser.parse_args()
    if options.records < EDITS:
        parser.error(f"--records: at least {EDITS}, one for each edit")
    make_orderly()
    emit(facts())
    text = zone_file(options.adopt)
    with deadline(1200), serving(options.server, text) as bench:
        if options.adopt:
            bench.adopt(text)
        else:
            bench.bulk(options.records)
            bench.edits(options.records)
            bench.rest()


if __name__ == "__main__":
    main()
