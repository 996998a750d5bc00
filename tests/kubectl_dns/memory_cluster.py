"""A cluster in memory for whole commands, and stored objects for it."""

import contextlib
import re
from copy import deepcopy
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest

from kubectl_dns.client.cluster import Cluster, ClusterAnswer, Document
from kubectl_dns.inputs.options import ConnectionOptions
from kubectl_dns.terminal.errors import RequestError
from tests.apiserver.manifests import RECORD_SET, ZONE, ZONE_CLASS, changed
from tests.kubectl_dns.exported import LIVE

_PATH = re.compile(r"/apis/[^/]+/[^/]+(?:/namespaces/([^/]+))?/(\w+)(?:/([^/?]+))?(\?.*)?")
_RESOURCES = {"Zone": "zones", "RecordSet": "recordsets", "ZoneClass": "zoneclasses", "ZoneGrant": "zonegrants"}
_RESOURCES |= {"ZoneUnit": "zoneunits", "ZoneUnitSlice": "zoneunitslices"}


def zone(name: str, domain: str = "example.com", **status: object) -> Document:
    made = changed(ZONE, metadata__namespace="dns", metadata__name=name, metadata__generation=1)
    return changed(made, spec__domainName=domain, status={"conditions": LIVE, **status})


PUBLIC, PRIVATE = zone("public", nameServers=["ns1.example.net"]), zone("inside", visibility="Private")
SHARED_CLASS = changed(
    ZONE_CLASS, metadata__namespace="dns", spec__parameters={"tags": {"appthrust.io/shared": "true"}}
)


def claim(name: str, in_zone: str = "public", address: str = "192.0.2.1", **changes: object) -> Document:
    """Return a live RecordSet of team-a for www."""
    made = changed(RECORD_SET, metadata__name=name, metadata__generation=1, metadata__uid=name)
    made = changed(made, spec__zoneRef={"namespace": "dns", "name": in_zone}, spec__a__addresses=[address])
    return changed(made, **{"status__conditions": LIVE, "status__fqdn": "www.example.com", **changes})


def member(name: str, address: str = "192.0.2.1", **options: object) -> Document:
    return claim(name, address=address, spec__setIdentifier=name, spec__options=options)


class MemoryCluster(Cluster):
    """Stores objects as they come. `settle` plays the controllers after each write."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, *objects: Document) -> None:
        self.objects = {_key(one): deepcopy(one) for one in objects}
        self.path = Path()
        self.writes: list[str] = []
        self.settle = lambda: None
        monkeypatch.setattr(ConnectionOptions, "open", lambda _: contextlib.nullcontext(self))

    def request(self, method: str, path: str, body: Any = None, content_type: str = "") -> ClusterAnswer:  # noqa: ANN401
        del content_type
        if (parts := _PATH.fullmatch(path)) is None:
            raise RequestError("not found", 404)
        namespace, resource, name, query = parts.groups()
        if "dryRun" in (query or ""):
            return ClusterAnswer(body)
        if method == "GET" and name is None:
            items = [one for key, one in self.objects.items() if key[0] == resource and namespace in (None, key[1])]
            return ClusterAnswer({"items": deepcopy(items), "metadata": {}})
        key = _key(body) if method == "POST" else (resource, namespace, name)
        if method != "POST" and key not in self.objects:
            raise RequestError(f'{resource} "{name}" not found', 404)
        if method == "GET":
            return ClusterAnswer(deepcopy(self.objects[key]))
        self._write(method, key, deepcopy(body))
        return ClusterAnswer({})

    def now(self) -> datetime:
        return datetime.now(UTC)

    def close(self) -> None:
        """There is no connection."""

    def _write(self, method: str, key: tuple[str, str, str], body: Document) -> None:
        self.writes.append(f"{method} {key[1]}/{key[2]}")
        if method == "DELETE":
            del self.objects[key]
        else:
            self.objects[key] = _merged(self.objects.get(key, {"metadata": {"generation": 1}}), body)
        self.settle()


def _key(one: Document) -> tuple[str, str, str]:
    return _RESOURCES[one["kind"]], one["metadata"]["namespace"], one["metadata"]["name"]


def _merged(old: Document, patch: Document) -> Document:
    new = {name: _merged(old.get(name, {}), one) if isinstance(one, dict) else one for name, one in patch.items()}
    return {name: one for name, one in (old | new).items() if one is not None}
