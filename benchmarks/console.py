"""CPU time and memory of `kubectl dns ui` with one large Zone, and its refusal of too many records.

`python -m benchmarks.console [--records N]` prints JSON lines. The controllers publish the records on a local stack, so
ledger, history and Events are real. The figures are those of the console's process, without `kubectl proxy`.
"""

import argparse
import asyncio
import json
import os
import statistics
import subprocess
from contextlib import closing
from functools import partial
from pathlib import Path

from benchmarks.cluster import digested
from benchmarks.etcd import etcd_of, key
from benchmarks.machine import facts
from benchmarks.rig import client_of, create_all, emit, stack, until, usage_of
from benchmarks.runs import summary
from benchmarks.trial import shorten
from benchmarks.zone import LIMIT, Watcher
from e2e.browser import console
from e2e.bulk_objects import NAMESPACE, platform, record
from e2e.polling import eventually
from e2e.stack import Stack
from e2e.stack.services import CORE, ROUTE53
from e2e.toolchain import daemons
from e2e.toolchain.endings import make_orderly
from kubectl_dns.commands.ui.clusters import MOST_RECORDS
from libdnsapi.api.dns.recordset import RECORD_SETS, RecordSet
from libdnsapi.api.meta import JsonObject
from libdnsapi.runtime.informer import Informer

RUNS = shorten(3, trial=1)
VISITS = shorten(3, trial=1)
ZONE, NAME = f"{NAMESPACE}/zone", "r7.bench.example.com"
PAGES = {
    "start": ("", ZONE),
    "names": ("names?page=2", "101 to 200"),
    "search_name": (f"names?q={NAME}", "10.0.0.7"),
    "search_network": ("names?q=10.0.0.0/28", NAME),
    "name": (f"name?name={NAME}", "10.0.0.7"),
    "zone": (f"zone?zone={ZONE}", "Name servers"),
    "deletions": ("deletions", "No deletion waits"),
    "history": (f"history?zone={ZONE}", "Created"),
}
"""Paths, each with a text that the page must have."""
COMMAND_PAGES = {
    "confirm": (f"confirm?zone={ZONE}", "Back to the Zone"),
    "undo": (f"undo?name={NAME}&zone={ZONE}", "zone-r7"),
    "export": (f"export?zone={ZONE}&format=bind&download=1", "10.0.0.7"),
}
"""Like a preview, these do not use the snapshot."""
NEW_RECORD = {"name": "new.bench.example.com", "type": "A", "values": "192.0.2.1", "namespace": NAMESPACE}


async def publish(found: Stack, records: int) -> None:
    """Create the Zone and its records. Stop the controllers when all are live."""
    client, watcher = await client_of(found), Watcher()
    informer = Informer(client, RECORD_SETS, RecordSet, namespace=NAMESPACE)
    informer.add_listener(watcher.note)
    following = asyncio.create_task(informer.run())
    try:
        with closing(found.kube()) as kube:
            kube.apply_all(platform())
        await create_all(client, RECORD_SETS, [record(index) for index in range(records)])
        await until(lambda: len(watcher.programmed) == records, LIMIT)
    finally:
        following.cancel()
        await client.close()
    for service in (CORE, ROUTE53):
        daemons.stop_recorded(service.name, found.layout.pids)


def measure(kubeconfig: Path) -> JsonObject:
    """Return the figures of one console. The first page includes its start. Each peak includes the earlier ones."""
    with console.running(kubeconfig, "--no-dns") as running:
        client, used = console.Client(running.address), partial(usage_of, running.process.pid)

        def seconds(path: str, text: str, **form: str) -> float:
            before = used().cpu_seconds
            assert text in client.read(path, **form), f"{path} lacks {text}"
            return round(used().cpu_seconds - before, 2)

        seconds(*PAGES["start"])
        row: JsonObject = {"first_cpu_seconds": used().cpu_seconds, "first_peak_mib": round(used().peak_mib)}
        for name, page in PAGES.items():
            row[f"{name}_cpu_seconds"] = statistics.median(seconds(*page) for _ in range(VISITS))
        row["pages_peak_mib"] = round(used().peak_mib)
        row["refresh_cpu_seconds"] = seconds("?refresh=1", ZONE)
        await_background_refresh(client)
        row["refresh_peak_mib"] = round(used().peak_mib)
        row |= {f"{name}_cpu_seconds": seconds(*page) for name, page in COMMAND_PAGES.items()}
        row["preview_cpu_seconds"] = seconds("preview", "Manifest for Git", **NEW_RECORD)
        return row | {"peak_mib": round(used().peak_mib)}


def await_background_refresh(client: console.Client) -> None:
    """Ask as an open page does, until the data gets younger. The console then had two snapshots at once."""
    ages = [0]

    def is_younger() -> bool:
        ages.append(json.loads(client.read("status"))["age"])
        return ages[-1] < ages[-2]

    eventually(is_younger, within=LIMIT, pause=5, what="a refresh in the background")


async def add_copies(found: Stack, number: int) -> None:
    """Store copies of one RecordSet directly in etcd."""
    async with etcd_of(found.layout.control_plane) as etcd:
        stored = await anext(etcd.objects(RECORD_SETS, NAMESPACE))
        own, names = json.loads(stored)["metadata"]["name"].encode(), (f"copy{index}" for index in range(number))
        await etcd.put((key(RECORD_SETS, NAMESPACE, name), stored.replace(own, name.encode())) for name in names)
    await digested(found)


def refusal(kubeconfig: Path) -> JsonObject:
    """Return the message of a console that has too many records, and its CPU time with that of kubectl."""
    command = [str(console.PROGRAM), "ui", "--no-open", "--no-dns", f"--kubeconfig={kubeconfig}"]
    before = os.times()
    done = subprocess.run(command, capture_output=True, text=True, check=False, timeout=LIMIT)  # noqa: S603 — our own
    after = os.times()
    assert (done.returncode != 0, "--zone" in done.stderr) == (True, True), done.stderr
    spent = after.children_user + after.children_system - before.children_user - before.children_system
    return {"cpu_seconds": round(spent, 2), "message": done.stderr}


def main() -> None:
    """Read the options and run."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--records", type=int, default=10_000, help=f"from 200 to {MOST_RECORDS}")
    records = parser.parse_args().records
    make_orderly()
    emit(facts())
    with stack({}) as found:
        asyncio.run(publish(found, records))
        kubeconfig = found.control_plane.kubeconfig
        emit({"bench": "console", "case": "pages", "n": records, **summary([measure(kubeconfig) for _ in range(RUNS)])})
        asyncio.run(add_copies(found, MOST_RECORDS + 1 - records))
        emit({"bench": "console", "case": "refusal", "n": MOST_RECORDS + 1, **refusal(kubeconfig)})


if __name__ == "__main__":
    main()
