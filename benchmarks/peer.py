"""Route 53 as this project and ExternalDNS fill it, on the same API server and the same account; a JSON line for each.

`python -m benchmarks.peer --external-dns PATH --records 1000`. Both get one object a record set, from several `kubectl
create` side by side; then single edits. The emulator has the profile `aws`. ExternalDNS reads DNSEndpoints,
learns of changes by events, and asks the API server as often as it likes; further arguments may change all that.
"""

import argparse
import os
import re
import shlex
import statistics
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from shutil import which

from benchmarks.arrivals import Arrivals, create_side_by_side
from benchmarks.machine import facts
from benchmarks.rig import deadline, emit, progress, stack, with_defaults
from benchmarks.trial import build_aws_settings, shorten
from e2e.bulk_objects import NAMESPACE, platform, record, zone_of
from e2e.conditions import has_condition
from e2e.polling import eventually
from e2e.stack import installation
from e2e.stack.layout import DUMMY_CREDENTIALS
from e2e.stack.services import SERVICES, http_ok, read_page
from e2e.stack.stack import Stack, endpoints
from e2e.toolchain import daemons, externaldns
from e2e.toolchain.endings import make_orderly
from e2e.toolchain.ports import free_ports
from libdnsapi.api.meta import JsonObject

OURS, THEIRS = "dnsapi", "external-dns"
API = "dns.appthrust.io/v1alpha1"
PEER_API = "externaldns.k8s.io/v1alpha1"
EDITS = shorten(10, trial=2)
PAUSE_SECONDS = shorten(3.0, trial=0.5)
"""Between two edits."""
SECOND_EDITS = shorten(3, trial=1)
SECOND_EDIT_SECONDS = shorten(5.0, trial=0.5)
"""How often one record is edited again, and how long after its last edit."""
FIRST_TTL = 1000


@dataclass(frozen=True, slots=True)
class Program:
    """One of the two: its objects, and how one of them is edited."""

    name: str
    domain: str
    document: Callable[[int], JsonObject]
    patch: Callable[[int, int], JsonObject]


def endpoint(index: int, ttl: int = 300) -> JsonObject:
    """Return a DNSEndpoint with one A record set, as `objects.record` has it for us."""
    return {
        "apiVersion": PEER_API,
        "kind": "DNSEndpoint",
        "metadata": {"namespace": NAMESPACE, "name": f"peer-r{index}"},
        "spec": {
            "endpoints": [
                {
                    "dnsName": f"r{index}.peer.example.com",
                    "recordType": "A",
                    "recordTTL": ttl,
                    "targets": [f"10.{index >> 16 & 255}.{index >> 8 & 255}.{index & 255}"],
                }
            ]
        },
    }


PROGRAMS = (
    Program(OURS, "bench.example.com", record, lambda _, ttl: {"spec": {"ttl": ttl}}),
    Program(THEIRS, "peer.example.com", endpoint, lambda index, ttl: {"spec": endpoint(index, ttl)["spec"]}),
)


def measure(found: Stack, program: Program, records: int) -> None:
    """Create all objects of a program, then edit single ones, and print what Route 53 saw of it."""
    kube, arrivals = found.kube(), Arrivals(found.emulator)
    found.emulator.settings(**build_aws_settings())
    found.emulator.reset_counters()
    documents = [program.document(index) for index in range(records)]
    progress(f"{program.name}: {records} objects")
    started = create_side_by_side(found.control_plane.kubeconfig, found.layout.directory, documents)
    created = time.time() - started
    seconds = max(arrivals.of([(f"r{index}.{program.domain}", 300) for index in range(records)])) - started
    calls = sum(found.emulator.calls().values())

    def edit(index: int, ttl: int, pause: float = PAUSE_SECONDS) -> tuple[float, int]:
        """Return the seconds until Route 53 has an edit, and the calls meanwhile except questions about changes."""
        time.sleep(pause)
        before, at = _work(found), time.time()
        metadata: JsonObject = documents[index]["metadata"]  # type: ignore[assignment]
        address = str(documents[index]["apiVersion"]), str(documents[index]["kind"]), NAMESPACE, str(metadata["name"])
        kube.merge_patch(*address, program.patch(index, ttl))
        (arrived,) = arrivals.of([(f"r{index}.{program.domain}", ttl)])
        return arrived - at, _work(found) - before

    waits = [edit(number * 37 % records, FIRST_TTL + number)[0] for number in range(EDITS)]
    edit(records - 1, FIRST_TTL + EDITS)
    second = [edit(records - 1, FIRST_TTL + EDITS + 1 + number, SECOND_EDIT_SECONDS) for number in range(SECOND_EDITS)]
    figures: JsonObject = {
        "created_seconds": round(created, 1),
        "in_route53_seconds": round(seconds, 1),
        "edit_p50_seconds": round(statistics.median(waits), 1),
        "edit_worst_seconds": round(max(waits), 1),
        "second_edit_worst_seconds": round(max(wait for wait, _ in second), 1),
        "second_edit_most_calls": max(calls for _, calls in second),
        "route53_calls_of_the_bulk": calls,
        "throttled": sum(found.emulator.throttled().values()),
    }
    row: JsonObject = {"bench": "peer", "program": program.name, "n": records}
    emit(row | figures)


def _work(found: Stack) -> int:
    return sum(count for action, count in found.emulator.calls().items() if action != "GetChange")


def peer_binary(name: str) -> Path:
    """Return the path of ExternalDNS. Raises ArgumentTypeError."""
    if binary := which(name):
        return Path(binary).resolve()
    raise argparse.ArgumentTypeError(f"{name} is no program: name the binary of ExternalDNS (make: EXTERNAL_DNS=PATH)")


def start_peer(found: Stack, binary: Path, arguments: Sequence[str]) -> None:
    """Start ExternalDNS with the administrator's rights and the emulator as its AWS."""
    launch_peer(found, binary, ["--provider=aws", *arguments], DUMMY_CREDENTIALS | dict(endpoints(found.emulator.http)))


def launch_peer(found: Stack, binary: Path, arguments: Sequence[str], variables: Mapping[str, str]) -> str:
    """Start ExternalDNS with the administrator's rights, at any provider. Return the URL of its metrics."""
    (port,) = free_ports(1)
    command = [
        str(binary),
        "--policy=sync",
        "--events",
        "--txt-owner-id=bench",
        "--kube-api-qps=1000",
        "--kube-api-burst=1000",
        f"--kubeconfig={found.control_plane.kubeconfig}",
        f"--metrics-address=127.0.0.1:{port}",
        *arguments,
    ]
    environment = {**variables, "PATH": os.defpath}
    daemons.start(THEIRS, command, found.layout.pids, log=found.layout.log(THEIRS), env=environment)
    eventually(lambda: http_ok(f"http://127.0.0.1:{port}/healthz"), what=f"ExternalDNS, {found.layout.log(THEIRS)}")
    return f"http://127.0.0.1:{port}/metrics"


def is_peer_idle(metrics_url: str) -> bool:
    """Return True if the events of ExternalDNS's start can cause no further pass, which would give it a head start."""
    page = read_page(metrics_url, 10) or ""
    figures = dict(re.findall(r"^external_dns_controller_(\w+) (\S+)$", page, re.MULTILINE))
    began = float(figures["last_reconcile_timestamp_seconds"])
    ended = float(figures["last_sync_timestamp_seconds"])
    if not 0 < began <= ended:
        return False
    has_had_second_pass = float(figures["no_op_runs_total"]) > 0
    # It would begin five seconds after the first, or at that one's end. ExternalDNS looks at its clock once a second.
    return has_had_second_pass or time.time() > max(began + 5, ended) + 2


def run(records: int, binary: Path | None, arguments: Sequence[str]) -> None:
    """Measure both on one stack; the services of the first end before the second begins."""
    emit(facts())
    with stack({}) as bare:
        found = with_defaults(bare)
        kube = found.kube()
        kube.apply_all([*platform(), zone_of("peer", "peer.example.com")])
        zones = lambda: kube.list(API, "Zone", NAMESPACE)  # noqa: E731 — one expression, used once
        eventually(zones, lambda all_: all(has_condition(one, "Programmed") for one in all_), what="both hosted zones")
        ours, theirs = PROGRAMS
        measure(found, ours, records)
        if binary is None:
            return
        for service in SERVICES:
            daemons.stop_recorded(service.name, found.layout.pids)
        installation.definitions(kube, externaldns.definitions())
        start_peer(found, binary, ["--source=crd", f"--domain-filter={theirs.domain}", *arguments])
        measure(found, theirs, records)


def main() -> None:
    """Read the options and run."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--external-dns", type=peer_binary, help="the binary; without it, only dnsapi is measured")
    parser.add_argument("--arguments", type=shlex.split, default=[], help="further ones of ExternalDNS, in one string")
    parser.add_argument("--records", type=int, default=1000)
    parser.add_argument("--minutes", type=float, default=20, help="after so many, all is ended")
    options = parser.parse_args()
    make_orderly()
    with deadline(60 * options.minutes):
        run(options.records, options.external_dns, options.arguments)


if __name__ == "__main__":
    main()
