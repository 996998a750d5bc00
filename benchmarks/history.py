"""The size of a zone's history after many changes, and how long `kubectl dns history` and `undo` then take.

`python -m benchmarks.history [--changes N]` prints JSON lines. The engine's own code stores the changes at a real API
server, with the default bounds. No provider takes part. The times are those of the whole command.
"""

import argparse
import asyncio
import statistics
import subprocess
import sys
import tempfile
import time
from datetime import UTC, datetime, timedelta
from pathlib import Path

import orjson

from benchmarks.machine import facts
from benchmarks.rig import emit
from e2e.claims import DNS
from e2e.controlplane import ControlPlane, find_binaries
from e2e.kube import Kube
from e2e.stack import charts, installation
from e2e.suite import manifests
from e2e.toolchain.endings import make_orderly
from libdnsapi.api.dns.references import ProviderRef
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.engine.adapter import RecordKey, RecordSet
from libdnsapi.engine.zone.history.journal import Ledger, Note, Write
from libdnsapi.engine.zone.history.limits import MAX_BYTES, HistorySettings
from libdnsapi.engine.zone.history.requests import PageRequests
from libdnsapi.engine.zone.history.zone import StoredHistory
from libdnsapi.runtime.client import KubernetesClient
from libdnsapi.runtime.clock import micro_time
from libdnsapi.runtime.connection import connect
from route53_controller.dialect import Route53Dialect

ZONE, DOMAIN = ObjectKey("default", "zone"), "example.com"
LEDGER = Ledger("uid", DOMAIN, ProviderRef.model_validate(manifests.PROVIDER))
NAMES, BATCH, RUNS = 1000, 100, 5
COMMANDS = {
    "history-name": f"history host7.{DOMAIN}",
    "history-zone-json": "history --zone default/zone -o json",
    "undo-name": f"undo host7.{DOMAIN}",
}


def edit(number: int, moment: datetime) -> Note:
    """Return the change with this number. Each name gets a new address in turn."""
    label = f"host{number % NAMES}"
    fields: JsonObject = {"time": micro_time(moment), "name": f"{label}.{DOMAIN}", "type": "A", "cause": "Edited"}
    fields["recordSet"] = {"namespace": ZONE.namespace, "name": label, "generation": number // NAMES + 2}
    key = RecordKey(f"{label}.{DOMAIN}", "A")
    old, new = (RecordSet(key, 300, (f"10.0.0.{(number // NAMES + step) % 256}",)) for step in (0, 1))
    return Note(moment, LEDGER, Write(fields, old, new))


async def record(kubeconfig: Path, changes: int) -> None:
    """Store the changes in batches."""
    client = KubernetesClient(await connect(str(kubeconfig)), field_manager="benchmark")
    settings, start = HistorySettings(manifests.CONTROLLER), datetime.now(UTC) - timedelta(days=1)
    history = StoredHistory(ZONE, PageRequests(client, settings.controller_name), Route53Dialect(), settings)
    try:
        for first in range(0, changes, BATCH):
            moment = start + timedelta(days=first / changes)
            for number in range(first, min(first + BATCH, changes)):
                history.journal.add(edit(number, moment))
            await history.store(moment)
    finally:
        await client.close()


def seconds(typed: str, kubeconfig: Path) -> float:
    """Return how long a command takes. It must succeed and print an answer."""
    command, start = [sys.executable, "-m", "dnsapi", *typed.split(), f"--kubeconfig={kubeconfig}"], time.monotonic()
    assert subprocess.run(command, capture_output=True, check=True).stdout  # noqa: S603 — this very Python
    return round(time.monotonic() - start, 2)


def measure(kube: Kube, changes: int) -> None:
    """Fill the history, then print its size and the times."""
    installation.definitions(kube, charts.custom_resource_definitions())
    kube.apply(manifests.zone(ZONE.namespace, ZONE.name, DOMAIN))
    asyncio.run(record(kube.kubeconfig, changes))
    pages = kube.list(DNS, "ZoneHistory", ZONE.namespace)
    size, entries = sum(len(orjson.dumps(one)) for one in pages), sum(len(one["spec"]["entries"]) for one in pages)
    row: JsonObject = {"bench": "history", "n": changes}
    emit(row | {"case": "size", "pages": len(pages), "entries": entries, "bytes": size, "limit": MAX_BYTES})
    for case, typed in COMMANDS.items():
        times = [seconds(typed, kube.kubeconfig) for _ in range(RUNS)]
        emit(row | {"case": case, "seconds": statistics.median(times), "worst": max(times)})


def main() -> None:
    """Read the options and run."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--changes", type=int, default=100_000)
    changes = parser.parse_args().changes
    make_orderly()
    with tempfile.TemporaryDirectory() as folder:
        plane = ControlPlane.start(Path(folder) / "plane", find_binaries())
        kube = Kube(plane.kubeconfig)
        try:
            emit(facts())
            measure(kube, changes)
        finally:
            kube.close()
            plane.stop()


if __name__ == "__main__":
    main()
