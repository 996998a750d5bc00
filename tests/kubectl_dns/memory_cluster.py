"""A cluster in memory for whole commands, and stored objects for it."""

from typing import Any

import pytest

from kubectl_dns.client.cluster import Document
from tests.apiserver.manifests import RECORD_SET, ZONE, ZONE_CLASS, changed
from tests.kubectl_dns.connection.connection import Connection
from tests.kubectl_dns.connection.requests import Key
from tests.kubectl_dns.connection.stores import DictionaryStore
from tests.kubectl_dns.exported import LIVE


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


class MemoryCluster(Connection):
    """The connection of all commands in a test, to a cluster with these objects. `Connection` explains the traits."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, *objects: Document, **traits: Any) -> None:  # noqa: ANN401 — see there
        self._dictionary = DictionaryStore(*objects)
        super().__init__(self._dictionary, **traits)
        self.serve_commands(monkeypatch)

    @property
    def objects(self) -> dict[Key, Document]:
        """The stored objects. A test may edit or replace them."""
        return self._dictionary.objects

    @objects.setter
    def objects(self, objects: dict[Key, Document]) -> None:
        self._dictionary.objects = objects

    def add(self, *objects: Document) -> None:
        self.objects.update(DictionaryStore(*objects).objects)
