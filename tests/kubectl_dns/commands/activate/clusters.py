"""Zones of an active and a passive cluster, and a controller that answers `activate`."""

import shlex

import pytest

from kubectl_dns.client.cluster import Document
from libdnsapi.api import names
from libdnsapi.api.names import CONFIRM_ADOPTIONS_ANNOTATION as CONFIRM
from libdnsapi.testing.items import a
from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.commands.restore.ledgers import OFFER, ZONE, unit
from tests.kubectl_dns.exported import LIVE
from tests.kubectl_dns.memory_cluster import MemoryCluster, zone

PASSIVE = {"role": "Passive", "active": "blue", "token": "turn-1"}
ACTIVE = {"role": "Active", "active": "green"}


def annotations(document: Document) -> dict[str, str]:
    return document["metadata"].get("annotations") or {}


def unprogrammed(reason: str) -> list[Document]:
    return [LIVE[0], LIVE[1] | {"status": "False", "reason": reason, "message": f"It says {reason}."}]


def entry(name: str, cause: str = "PassiveDiffering", **offer: object) -> Document:
    made = {"recordSetNamespace": "team-a", "recordSetName": name, "conditions": unprogrammed("Passive")}
    offered = {} if cause == "PassiveMissing" else {"adoptable": OFFER | {"token": name} | offer}
    return made | {"waitsFor": {"cause": cause, "needsPerson": True}} | offered


def group(*entries: Document, name: str = "public", role: Document = PASSIVE) -> list[Document]:
    """Return a Zone and its ledger."""
    owners = [{key: one[key] for key in ("recordSetNamespace", "recordSetName")} for one in entries]
    items = [a(owner["recordSetName"]) | owner | {"observedGeneration": 1} for owner in owners]
    status = {"observedGeneration": 1, "recordSets": [*entries], "zone": {"activePassive": role}}
    return [
        changed(zone(name, activePassive=role), spec__activePassive={"group": "prod", "ownNames": "own"}),
        changed(unit(), metadata__name=name, metadata__annotations={}, spec__recordSets=items, status=status),
    ]


class Served(MemoryCluster):
    """Its controller answers comparisons, and calls `obey` for a confirmation."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, *objects: Document) -> None:
        super().__init__(monkeypatch, *objects)
        monkeypatch.setattr("time.sleep", lambda _: None)
        self.settle, self.obey = self._play_controller, switch
        self.confirmed: list[set[str]] = []

    def _play_controller(self) -> None:
        for key, one in self.objects.items():
            if request := annotations(one).get(names.RECONCILE_REQUEST_ANNOTATION):
                one["status"]["handledReconcileRequest"] = request
            if tokens := annotations(one).get(CONFIRM):
                self.confirmed.append(set(tokens.split(",")))
                self.obey(one, self.objects["zoneunits", *key[1:]]["status"])

    @property
    def is_confirmed(self) -> bool:
        return CONFIRM in annotations(self.objects[ZONE])


def switch(confirmed: Document, status: Document) -> None:
    tokens = [None, *annotations(confirmed)[CONFIRM].split(",")]
    assert status["zone"]["activePassive"].get("token") in tokens
    status["zone"]["activePassive"] = ACTIVE
    for one in status["recordSets"]:
        one.update(conditions=unprogrammed("ProviderConflict"), waitsFor=None)
        if one.get("adoptable", {}).get("token") in tokens:
            one["conditions"] = LIVE
            one.pop("adoptable", None)


def printed(*arguments: str) -> list[str]:
    return shlex.split(called("activate", "--dry-run", "--timeout=0", *arguments).err.splitlines()[-1])[2:]


def activate(*arguments: str, timeout: str = "0") -> Ended:
    return called(*printed(*arguments), f"--timeout={timeout}")
