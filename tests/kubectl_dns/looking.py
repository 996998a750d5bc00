"""Commands look at an API server in memory, on which real controllers work."""

import re
from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Any
from urllib.parse import parse_qs

import pytest

from kubectl_dns.client.admission import ABSENT
from kubectl_dns.client.cluster import ClusterAnswer
from kubectl_dns.shared.plans import dry_run
from kubectl_dns.terminal.errors import RequestError
from libdnsapi.api.meta import ResourceType
from libdnsapi.testing.kubernetes import FakeKubernetes
from tests.kubectl_dns.memory_cluster import MemoryCluster

_PATH = re.compile(r"/apis?/((?:[^/]+/)?v\w+)(?:/namespaces/([^/]+)(?=/))?(?:/(\w+)(?:/([^/]+))?)?")


class Looking(MemoryCluster):
    """Admits every dry run. With `tenant`, only that namespace may be read."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, api: FakeKubernetes, served: Sequence[ResourceType]) -> None:
        super().__init__(monkeypatch)
        monkeypatch.setattr(dry_run, "Cluster", lambda _: self)
        self.api, self.served, self.tenant = api, served, ""

    def now(self) -> datetime:
        return self.api.clock.now() + timedelta(minutes=1)

    def request(self, method: str, path: str, body: Any = None, content_type: str = "") -> ClusterAnswer:  # noqa: ANN401
        del content_type
        path, _, query = path.partition("?")
        if path == "/apis":
            versions = {one.group: [{"groupVersion": one.api_version}] for one in self.served}
            return ClusterAnswer({"groups": [{"name": name, "versions": own} for name, own in versions.items()]})
        parts = _PATH.fullmatch(path)
        assert parts is not None, path
        version, namespace, plural, name = parts.groups()
        resources = [one for one in self.served if one.api_version == version and plural in (None, one.plural)]
        if plural is None:
            return ClusterAnswer({"resources": [{"name": one.plural} for one in resources]})
        if self.tenant and namespace != self.tenant:
            raise RequestError("forbidden", 403)
        if method == "GET":
            return self._read(resources, namespace, name, "".join(parse_qs(query).get("labelSelector", ())))
        assert "dryRun" in query
        if isinstance(body, dict) and body.get("spec", {}).get("provider") == ABSENT:
            raise RequestError("no such provider", 422)
        return ClusterAnswer({})

    def _read(
        self, resources: list[ResourceType], namespace: str | None, name: str | None, label: str
    ) -> ClusterAnswer:
        found: list[Any] = []
        for resource in resources:
            keys = [key for key in self.api.keys(resource) if namespace in (None, key.namespace)]
            found += (self.api.read(resource, key) for key in keys if name in (None, key.name))
        if name is not None and not found:
            raise RequestError("not found", 404)
        if "=" in label:
            found = [one for one in found if tuple(label.split("=")) in one["metadata"].get("labels", {}).items()]
        return ClusterAnswer({"items": found, "metadata": {}} if name is None else found[0])
