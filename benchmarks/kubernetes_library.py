"""Three ways to reach the API server: ours, aiohttp alone, and kubernetes-asyncio's `ApiClient` as it comes.

`python -m benchmarks.kubernetes_library` prints JSON lines. `start`: a process imports a service and sends one request.
The other cases are the client's CPU for one request or object, with HTTPS to a real API server. All three share our
credentials, retries and errors, and lists and watches fill a controller's cache.
"""

import argparse
import asyncio
import os
import ssl
import subprocess
import sys
import tempfile
import time
from collections.abc import Awaitable, Callable
from contextlib import aclosing, closing
from datetime import timedelta
from functools import cache
from pathlib import Path
from typing import Any

import aiohttp
import orjson
from kubernetes_asyncio import config

from benchmarks.machine import facts
from benchmarks.rig import create_all, emit
from benchmarks.runs import summary
from benchmarks.slices import item
from e2e.bulk_objects import NAMESPACE, platform, record
from e2e.controlplane.binaries import find_binaries
from e2e.controlplane.plane import ControlPlane
from e2e.kube import Kube
from e2e.stack import charts, installation
from e2e.toolchain.endings import make_orderly
from libdnsapi.api.dns.recordset import RECORD_SETS, RecordSet
from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.runtime.client import KubernetesClient
from libdnsapi.runtime.connection import connect
from libdnsapi.runtime.launch import ease_collection
from libdnsapi.runtime.store import Store
from libdnsapi.runtime.transport import LONGEST_LINE

RECORDS = 500
KEY = ObjectKey(NAMESPACE, "zone-r0")
LEDGER: JsonObject = {
    "metadata": {"name": "ledger"},
    "spec": {"zoneUnitRef": {"name": "zone"}, "recordSets": [item(index) for index in range(100)]},
}
SERVICES = {
    "core": "core_controller.__main__, core_controller.assembly",
    "sources": "core_controller.__main__, sources_controller.assembly",
    "route53": "route53_controller.__main__",
    "webhook": "webhook.__main__, webhook.main",
}
IMPORTS = {"dnsapi": "", "library": "import kubernetes_asyncio"}
"""After a normal import, our client uses that one."""
_START = """
import asyncio, gc, sys, time
import {modules}
gc.disable()
{library}
from libdnsapi.api.meta import NAMESPACES, ObjectKey
from libdnsapi.runtime.client import KubernetesClient
from libdnsapi.runtime.connection import connect
from libdnsapi.runtime.memory import freeze_caches

async def start():
    client = KubernetesClient(await connect(sys.argv[1]), field_manager="bench")
    await client.get(NAMESPACES, ObjectKey("", "default"))
    seconds = time.process_time()
    freeze_caches()  # as every service does before it is ready
    print(seconds, open("/proc/self/status").read().partition("VmRSS:")[2].split()[0])
    await client.close()

asyncio.run(start())
"""
_parse_once = cache(orjson.loads)
"""The library takes JSON only as objects. A real caller would have them already."""


class AiohttpSender:
    """Sends our transport's requests without the library. This is the least that a request can cost."""

    def __init__(self) -> None:
        """Open a session."""
        self._session = aiohttp.ClientSession(read_bufsize=LONGEST_LINE)
        self._url = ""
        self._options: dict[str, Any] = {}

    async def close(self) -> None:
        """Close the connections."""
        await self._session.close()

    def use_server(self, url: str, *, tls: ssl.SSLContext, server_name: str | None, proxy: str | None) -> None:
        """Set the address and the certificates."""
        self._url = url
        self._options = {"ssl": tls, "server_hostname": server_name, "proxy": proxy}

    async def send(self, method: str, path: str, **request: Any) -> aiohttp.ClientResponse:  # noqa: ANN401 — as `Sender.send`
        """Return the unread answer."""
        return await self._session.request(
            method,
            self._url + path,
            params=request["query"],
            headers=request["headers"],
            data=request["body"],
            timeout=request["limits"],
            **self._options,
        )


class LibrarySender:
    """Sends them through the cheapest public call, `call_api` without models, with the library's own session."""

    def __init__(self, api: Any) -> None:  # noqa: ANN401 — the call has no types
        """Use an ApiClient."""
        self._api = api

    async def close(self) -> None:
        """Close the connections."""
        await self._api.close()

    def use_server(self, _url: str, **_settings: object) -> None:
        """Do nothing, because the library has read the kubeconfig itself."""

    async def send(self, method: str, path: str, **request: Any) -> aiohttp.ClientResponse:  # noqa: ANN401 — as `Sender.send`
        """Return the unread answer."""
        response: aiohttp.ClientResponse = await self._api.call_api(
            path,
            method,
            query_params=request["query"],
            header_params=request["headers"],
            body=request["body"] and _parse_once(request["body"]),
            _preload_content=False,
            _request_timeout=request["limits"],
        )
        return response


async def client_with(sender: AiohttpSender | LibrarySender, kubeconfig: str) -> KubernetesClient:
    """Return our client with another sender below its transport."""
    client = KubernetesClient(await connect(kubeconfig), field_manager="bench")
    await client.close()
    transport = vars(client)["_transport"]
    vars(transport)["_sender"] = sender
    return client


async def read_record(client: KubernetesClient) -> None:
    """Read one RecordSet."""
    RecordSet.model_validate_json(await client.get(RECORD_SETS, KEY))


async def write_record(client: KubernetesClient) -> None:
    """Send one RecordSet."""
    await client.create(RECORD_SETS, NAMESPACE, record(RECORDS), dry_run=True)


async def write_ledger(client: KubernetesClient) -> None:
    """Send a ledger object of 100 items."""
    await client.create(ZONE_UNIT_SLICES, NAMESPACE, LEDGER, dry_run=True)


async def list_records(client: KubernetesClient) -> None:
    """Fill a cache from a list."""
    page = await client.list_page(RECORD_SETS, limit=RECORDS)
    await _cache().replace(page.items, int(page.resource_version))


async def watch_records(client: KubernetesClient) -> None:
    """Fill a cache from a watch, which begins after the creation of the first RecordSet."""
    store, version = _cache(), orjson.loads(await client.get(RECORD_SETS, KEY))["metadata"]["resourceVersion"]
    async with aclosing(client.watch(RECORD_SETS, resource_version=version, lifetime=timedelta(minutes=1))) as events:
        while len(store) < RECORDS - 1:
            store.update((await anext(events)).object)


def _cache() -> Store[RecordSet]:
    return Store(RecordSet, indexers={"name": lambda record_set: [record_set.spec.name]})


CASES: tuple[tuple[Callable[[KubernetesClient], Awaitable[None]], int, int], ...] = (
    (read_record, 100, 1),
    (write_record, 50, 1),
    (write_ledger, 10, 1),
    (list_records, 2, RECORDS),
    (watch_records, 2, RECORDS),
)
"""Each case, its calls in one run, and its objects in one call."""


async def measure_requests(kubeconfig: str, runs: int) -> None:
    """Print the CPU of each case. The clients take turns, so that the machine's load affects both alike."""
    api = await config.new_client_from_config(kubeconfig, persist_config=False)
    clients = {
        "dnsapi": KubernetesClient(await connect(kubeconfig), field_manager="bench"),
        "aiohttp": await client_with(AiohttpSender(), kubeconfig),
        "library": await client_with(LibrarySender(api), kubeconfig),
    }
    await clients["dnsapi"].create(RECORD_SETS, NAMESPACE, record(0))
    await create_all(clients["dnsapi"], RECORD_SETS, [record(index) for index in range(1, RECORDS)])
    for case, calls, objects in CASES:
        rows: dict[str, list[JsonObject]] = {name: [] for name in clients}
        for name, client in [*clients.items()] * (runs + 1):
            started = time.process_time()
            for _ in range(calls):
                await case(client)
            rows[name].append({"cpu_us": round((time.process_time() - started) / calls / objects * 1e6)})
        _emit_medians(case.__name__, rows)
    for client in clients.values():
        await client.close()


def measure_starts(kubeconfig: str, runs: int) -> None:
    """Print the CPU and memory of each service's start, with bytecode as in the images."""
    environment = os.environ | {"PYTHONDONTWRITEBYTECODE": ""}
    for service, modules in SERVICES.items():
        rows: dict[str, list[JsonObject]] = {name: [] for name in IMPORTS}
        for name, library in [*IMPORTS.items()] * (runs + 1):
            command = [sys.executable, "-c", _START.format(modules=modules, library=library), kubeconfig]
            seconds, kib = subprocess.check_output(command, env=environment).split()  # noqa: S603 — our own program
            rows[name].append({"cpu_seconds": round(float(seconds), 2), "rss_mib": round(int(kib) / 1024, 1)})
        _emit_medians(f"start-{service}", rows)


def _emit_medians(case: str, rows: dict[str, list[JsonObject]]) -> None:
    """Print a row for each client, without its first run, which fills caches."""
    for name, measured in rows.items():
        row: JsonObject = {"bench": "kubernetes-asyncio", "case": case, "client": name}
        emit(row | summary(measured[1:]))


def main() -> None:
    """Read the options and run."""
    parser = argparse.ArgumentParser(prog="python -m benchmarks.kubernetes_library", description=__doc__)
    parser.add_argument("--runs", type=int, default=5, help="of each measurement")
    runs = parser.parse_args().runs
    make_orderly()
    ease_collection()
    emit(facts())
    with tempfile.TemporaryDirectory(prefix="dnsapi-bench-") as folder:
        plane = ControlPlane.start(Path(folder), find_binaries())
        try:
            with closing(Kube(plane.kubeconfig)) as kube:
                installation.definitions(kube, charts.custom_resource_definitions())
                kube.create(platform()[0])
            asyncio.run(measure_requests(str(plane.kubeconfig), runs))
            measure_starts(str(plane.kubeconfig), runs)
        finally:
            plane.stop()


if __name__ == "__main__":
    main()
