"""The floor: what a plain client needs to write the RecordSets of a bulk while only the webhook runs."""

import asyncio
import time
from collections.abc import Awaitable, Callable, Iterable
from functools import partial
from pathlib import Path

from benchmarks.rig import in_parallel
from e2e.bulk_objects import NAMESPACE
from e2e.kube import Document
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.runtime.client import KubernetesClient
from libdnsapi.runtime.connection import connect


def time_updates(kubeconfig: Path, names: Iterable[str], address: str) -> float:
    """Give these RecordSets a new address, and return the seconds."""
    patch: JsonObject = {"spec": {"a": {"addresses": [address]}}}
    return _time(kubeconfig, names, lambda client, name: client.merge_patch(RECORD_SETS, _key(name), patch))


def time_creations(kubeconfig: Path, names: Iterable[str], model: Document) -> float:
    """Create RecordSets like one that the sources have made, and return the seconds."""

    def create(client: KubernetesClient, name: str) -> Awaitable[object]:
        metadata = {field: model["metadata"].get(field, {}) for field in ("labels", "annotations")}
        body: JsonObject = {"metadata": metadata | {"name": name}, "spec": model["spec"] | {"name": name}}
        return client.create(RECORD_SETS, NAMESPACE, body)

    return _time(kubeconfig, names, create)


def time_deletions(kubeconfig: Path, names: Iterable[str]) -> float:
    """Delete the RecordSets of `time_creations`, and return the seconds."""
    return _time(kubeconfig, names, lambda client, name: client.delete(RECORD_SETS, _key(name)))


def _key(name: str) -> ObjectKey:
    return ObjectKey(NAMESPACE, name)


def _time(kubeconfig: Path, names: Iterable[str], send: Callable[[KubernetesClient, str], Awaitable[object]]) -> float:
    async def send_all() -> float:
        client = KubernetesClient(await connect(str(kubeconfig)), field_manager="dnsapi-sources")
        started = time.monotonic()
        await in_parallel(partial(send, client, name) for name in names)
        seconds = time.monotonic() - started
        await client.close()
        return seconds

    return asyncio.run(send_all())
