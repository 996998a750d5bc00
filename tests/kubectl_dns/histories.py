"""Histories for `history` and `undo`, and a cluster in memory that has them."""

from datetime import UTC, datetime, timedelta
from typing import Any

import pytest
import yaml

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.undo.notes import Step
from libdnsapi.api.dns.history_pages import history_selector
from libdnsapi.api.dns.zonehistory import ZoneHistorySpec
from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.connection.admission import warn_of_probe
from tests.kubectl_dns.memory_cluster import PUBLIC, MemoryCluster, claim

PROVIDER = PUBLIC["spec"]["provider"]
OLD_ZONE = changed(PUBLIC, metadata__creationTimestamp="2020-01-01T00:00:00Z")
NOW = datetime(2026, 3, 1, 12, tzinfo=UTC)
V6 = {"ttl": 300, "aaaa": {"addresses": ["2001:db8::1"]}}


def at(minute: int) -> str:
    return f"{NOW + timedelta(minutes=minute):%Y-%m-%dT%H:%M:%SZ}"


def a(number: int, **options: object) -> Document:
    return {"ttl": 300, "a": {"addresses": [f"192.0.2.{number}"]}, **({"options": options} if options else {})}


def ref(name: str = "www", generation: int = 1, namespace: str = "team-a", **more: str) -> Document:
    return {"namespace": namespace, "name": name, "generation": generation, **more}


def write(minute: int, old: Document | None, new: Document | None, **fields: object) -> Document:
    cause = "Created" if old is None else "Deleted" if new is None else "Edited"
    entry = {"time": at(minute), "name": "www.example.com", "type": "A", "cause": cause, "recordSet": ref()}
    return {name: value for name, value in (entry | {"old": old, "new": new} | fields).items() if value is not None}


def page(*entries: Document, zone: str = "public", **fields: object) -> Document:
    spec = {"zoneRef": {"name": zone}, "domainName": "example.com", "provider": PROVIDER, "sequence": 1}
    spec |= {"since": at(-60), "until": at(60), "entries": list(entries), **fields}
    ZoneHistorySpec.model_validate(spec)
    label, _, value = history_selector(zone).partition("=")
    metadata = {"namespace": "dns", "name": f"{zone}-{spec['sequence']}", "labels": {label: value}}
    return {"kind": "ZoneHistory", "metadata": metadata, "spec": spec}


def live(content: Document, name: str = "www", type_: str = "A", **changes: object) -> Document:
    """Return a RecordSet of team-a for www with exactly this content."""
    made = claim(name, spec__type=type_)
    made["spec"] = {field: value for field, value in made["spec"].items() if field not in {"ttl", "a"}} | content
    return changed(made, **changes)


def make_namespace(name: str, **metadata: object) -> Document:
    return {"kind": "Namespace", "metadata": {"name": name, **metadata}}


class RecordedCluster(MemoryCluster):
    """Has three namespaces and a webhook that admits everything. Commands only read and try."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, *objects: Document, **traits: Any) -> None:  # noqa: ANN401 — those of Connection
        namespaces = map(make_namespace, ("dns", "team-a", "team-b"))
        super().__init__(monkeypatch, *namespaces, *objects, **{"admit": warn_of_probe, "writable": (), **traits})


WINDOW = f"--since {at(10)}"


def dns(typed: str) -> Ended:
    return called(*typed.split(), "--namespace=team-a")


def contents(ended: Ended) -> list[tuple[str, Document]]:
    made = yaml.safe_load_all(ended.out)
    own = ("zoneRef", "provider", "type", "name")
    return [(one["metadata"]["name"], {k: v for k, v in one["spec"].items() if k not in own}) for one in made]


def steps(ended: Ended) -> set[Step]:
    return {one for one in Step if one.value in ended.err}
