"""A cluster as a team sees it, with the objects of mistakes.yaml."""

import re
from copy import deepcopy
from datetime import UTC, datetime
from functools import cache
from pathlib import Path
from typing import Any
from urllib.parse import parse_qs

import pytest
import yaml

from kubectl_dns.client.admission import ABSENT
from kubectl_dns.client.cluster import ClusterAnswer, Document
from kubectl_dns.terminal.errors import RequestError
from libdnsapi.api.externaldns.names import HOSTNAME_ANNOTATION, MANAGED_BY, MANAGED_BY_LABEL
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.memory_cluster import MemoryCluster

_PATH = re.compile(r"/apis?/.+?(?:/namespaces/([^/]+))?/(\w+)(?:/([^/?]+))?")
SERVED = {
    "gateway.networking.k8s.io/v1": ["httproutes", "gateways"],
    "externaldns.k8s.io/v1alpha1": ["dnsendpoints", "dnsproviders", "clusterdnsproviders"],
    "cert-manager.io/v1": ["certificates"],
    "acme.cert-manager.io/v1": ["challenges"],
}


@cache
def _recorded() -> list[Document]:
    """Return the objects, with the fields that the file leaves out because all RecordSets have them."""
    documents = list(yaml.safe_load_all(Path(__file__).with_name("mistakes.yaml").read_text()))
    for record_set in (one for one in documents if one["kind"] == "RecordSet"):
        for condition in record_set["status"]["conditions"]:
            condition.setdefault("lastTransitionTime", "2026-12-31T23:00:00Z")
        if HOSTNAME_ANNOTATION in record_set["metadata"].get("annotations", ()):
            record_set["metadata"]["labels"] = {MANAGED_BY_LABEL: MANAGED_BY}
    return documents


class Team(MemoryCluster):
    """Forbids everything outside the namespaces web and new, and the resources in `forbidden`."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch) -> None:
        super().__init__(monkeypatch)
        self.served, self.forbidden, self.paths = deepcopy(SERVED), {"zoneunits", "zoneunitslices"}, list[str]()
        self.is_admin = False
        self.add(*_recorded())

    def add(self, *objects: Document) -> None:
        for one in deepcopy(objects):
            resource = one["kind"].lower() + ("es" if one["kind"].endswith("s") else "s")
            self.objects[resource, one["metadata"]["namespace"], one["metadata"]["name"]] = one

    def drop(self, resource: str) -> None:
        self.objects = {key: one for key, one in self.objects.items() if key[0] != resource}

    def now(self) -> datetime:
        return datetime(2027, 1, 1, tzinfo=UTC)

    def request(self, method: str, path: str, body: Any = None, content_type: str = "") -> ClusterAnswer:  # noqa: ANN401
        self.paths.append(path)
        path, _, query = path.partition("?")
        if path == "/apis":
            groups = [{"name": one.partition("/")[0], "versions": [{"groupVersion": one}]} for one in self.served]
            return ClusterAnswer({"groups": groups})
        if resources := self.served.get(path.removeprefix("/apis/")):
            return ClusterAnswer({"resources": [{"name": one} for one in resources]})
        parts = _PATH.fullmatch(re.sub(r"^/apis/[^/]+", "/api", path))
        assert parts is not None, path
        namespace, resource, name = parts.groups()
        if not self.is_admin and (namespace not in {"web", "new"} or resource in self.forbidden):
            raise RequestError(f"{resource} is forbidden", 403)
        if method != "GET":
            assert "dryRun" in query
            return ClusterAnswer(body, ("no such provider",) * (body["spec"]["provider"] == ABSENT))
        return self._read(resource, namespace, name, "".join(parse_qs(query).get("fieldSelector", ())))

    def _read(self, resource: str, namespace: str | None, name: str | None, selector: str) -> ClusterAnswer:
        found = [one for key, one in self.objects.items() if key[0] == resource and namespace in (None, key[1])]
        if name is None:
            return ClusterAnswer({"items": [one for one in found if _selects(selector, one)], "metadata": {}})
        if (resource, namespace, name) not in self.objects:
            raise RequestError("not found", 404)
        return ClusterAnswer(self.objects[resource, namespace, name])


def _selects(selector: str, event: Document) -> bool:
    return not selector or selector in (
        f"involvedObject.uid={event['involvedObject']['uid']}",
        f"reportingComponent={event['reportingComponent']}",
    )


def explain(typed: str) -> Ended:
    """Run the command in namespace web, unless another is given."""
    return called("explain", "--no-dns", "--namespace=web", *typed.split())
