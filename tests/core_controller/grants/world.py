"""Core's controller of ZoneGrants on an API server in memory."""

from typing import Any

import orjson

from core_controller.grants.reconciler import CLUSTER_ROLES, GrantReconciler
from core_controller.grants.watches import WantedGrants
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.dns.zonegrant import ZONE_GRANTS, ZoneGrant
from libdnsapi.api.meta import NAMESPACES, Namespace, ObjectKey
from libdnsapi.runtime.store import Change, Store
from libdnsapi.testing.kubernetes import FakeKubernetes
from tests.apiserver.manifests import ZONE, Document, changed
from tests.apiserver.program import condition

A, B = ObjectKey("a", "dns.z"), ObjectKey("b", "dns.z")
CREATED = "2026-01-01T00:00:00Z"


def zone(**patterns: str) -> Document:
    rules = [
        {
            "namespaces": {"selector": {"matchLabels": {"team": team}}},
            "records": [{"name": {"pattern": one}, "types": ["A"]}],
        }
        for team, one in patterns.items()
    ]
    made = changed(ZONE, metadata__namespace="dns", metadata__name="z", spec__allowedRecordSets=rules)
    return changed(made, status={"conditions": [condition("Accepted", "True", "Accepted")]})


class World:
    """Namespaces of the teams a and b, the Zone's own with the label of a, and the controller."""

    def __init__(self) -> None:
        self.server, self.queued, self.cache = FakeKubernetes(), list[ObjectKey](), Store(ZoneGrant)
        self.wanted = WantedGrants(lambda key, _: self.queued.append(key))
        self.controller = GrantReconciler(self.server, self.wanted, self.cache, "owner")
        self.server.seed(CLUSTER_ROLES, {"metadata": {"name": "owner", "uid": "first"}})
        for name, team in {"a": "a", "b": "b", "dns": "a"}.items():
            self.namespace(name, labels={"team": team})

    def namespace(self, name: str, **metadata: object) -> None:
        document = {"metadata": {"name": name, "uid": name, "creationTimestamp": CREATED, **metadata}}
        self.server.seed(NAMESPACES, document)
        new = Namespace.model_validate(document)
        self.wanted.namespace(Change(new.key, lambda: None, new, None, None))

    def zone(self, document: Document | None) -> None:
        new = None if document is None else Zone.model_validate(document)
        self.wanted.zone(Change(ObjectKey("dns", "z"), lambda: None, new, None, None))

    def read(self, key: ObjectKey) -> Any:  # noqa: ANN401
        return self.server.read(ZONE_GRANTS, key)

    async def settle(self) -> dict[ObjectKey, list[str]]:
        """Work off the queue, and return the patterns of each grant."""
        while self.queued:
            key = self.queued.pop()
            if stored := self.read(key):
                self.cache.observe(orjson.dumps(stored))
            else:
                self.cache.forget(key)
            await self.controller.reconcile(key)
        keys = self.server.keys(ZONE_GRANTS)
        return {key: [one["name"]["pattern"] for one in self.read(key)["spec"]["records"]] for key in keys}
