"""ZoneGrants follow Zones and namespaces, and show a namespace only its own rules."""

from typing import Any

import orjson
import pytest

from core_controller.grants.plan import grant_name
from core_controller.grants.reconciler import CLUSTER_ROLES, GrantReconciler
from core_controller.grants.watches import WantedGrants
from libdnsapi.api.dns._zonegrant import ZONE_GRANTS, ZoneGrant
from libdnsapi.api.dns.references import is_object_name
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.meta import Namespace, ObjectKey
from libdnsapi.runtime.store import Change, Store
from libdnsapi.testing.kubernetes import FakeKubernetes
from tests.apiserver.manifests import ZONE, Document, changed
from tests.apiserver.program import condition

A, B = ObjectKey("a", "dns.z"), ObjectKey("b", "dns.z")
DELETED = "2026-01-01T00:00:00Z"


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
        self.wanted = WantedGrants(self.queued.append)
        self.server.seed(CLUSTER_ROLES, {"metadata": {"name": "owner", "uid": "first"}})
        for name, team in {"a": "a", "b": "b", "dns": "a"}.items():
            self.namespace(name, labels={"team": team})

    def namespace(self, name: str, **metadata: object) -> None:
        new = Namespace.model_validate({"metadata": {"name": name, **metadata}})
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
            await GrantReconciler(self.server, self.wanted, self.cache, "owner").reconcile(key)
        keys = self.server.keys(ZONE_GRANTS)
        return {key: [one["name"]["pattern"] for one in self.read(key)["spec"]["records"]] for key in keys}


@pytest.fixture
async def world() -> World:
    made = World()
    made.zone(zone(a="api", b="blog"))
    await made.settle()
    return made


async def test_each_other_namespace_sees_only_its_own_rules(world: World) -> None:
    assert await world.settle() == {A: ["api"], B: ["blog"]}


async def test_a_changed_rule_touches_only_its_namespaces(world: World) -> None:
    world.zone(zone(a="api", b="shop"))

    assert world.queued == [B]
    assert await world.settle() == {A: ["api"], B: ["shop"]}


async def test_other_changes_queue_nothing_and_a_settled_grant_costs_no_request(world: World) -> None:
    world.zone(changed(zone(a="api", b="blog"), status__observedGeneration=7))
    world.namespace("a", labels={"team": "a", "more": "x"})
    assert world.queued == []

    world.server.requests.clear()
    world.queued.extend([A, B])
    await world.settle()

    assert world.server.requests == []


@pytest.mark.parametrize(
    "document",
    [
        None,
        zone(),
        changed(zone(a="api"), metadata__deletionTimestamp=DELETED),
        changed(zone(a="api"), status__conditions=[condition("Accepted", "False", "ZoneClassNotAllowed")]),
    ],
)
async def test_a_zone_that_takes_no_record_sets_has_no_grants(world: World, document: Document | None) -> None:
    world.zone(document)

    assert await world.settle() == {}


@pytest.mark.parametrize("metadata", [{}, {"labels": {"team": "a"}, "deletionTimestamp": DELETED}])
async def test_a_namespace_loses_its_grant_with_its_label_or_its_deletion(world: World, metadata: Document) -> None:
    world.namespace("a", **metadata)

    assert await world.settle() == {B: ["blog"]}


async def test_a_deleted_grant_comes_back_and_belongs_to_the_present_role(world: World) -> None:
    await world.server.delete(CLUSTER_ROLES, ObjectKey("", "owner"))
    world.server.seed(CLUSTER_ROLES, {"metadata": {"name": "owner", "uid": "second"}})
    await world.server.delete(ZONE_GRANTS, A)
    world.queued.append(A)

    await world.settle()

    assert [(one["kind"], one["uid"]) for one in world.read(A)["metadata"]["ownerReferences"]] == [
        ("ClusterRole", "second")
    ]


def test_zones_with_the_longest_names_get_different_valid_names() -> None:
    names = {grant_name(ObjectKey("dns", "z" * 252 + last)) for last in "ab"}

    assert [is_object_name(name) for name in names] == [True, True]
