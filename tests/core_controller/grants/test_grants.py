"""ZoneGrants follow Zones and namespaces, and show a namespace only its own rules."""

import pytest
from structlog.testing import capture_logs

from core_controller.grants.plan import grant_name, grant_of, offer_of
from core_controller.grants.reconciler import CLUSTER_ROLES
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.dns.zonegrant import ZONE_GRANTS
from libdnsapi.api.meta import ObjectKey, is_object_name
from tests.apiserver.manifests import Document, changed
from tests.apiserver.program import condition
from tests.core_controller.grants.world import A, B, World, zone

DELETED = "2026-01-01T00:00:00Z"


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


async def test_at_the_limit_no_more_grants_are_created_and_the_log_says_so_once(world: World) -> None:
    world.controller.limit = 3
    for name in "cde":
        world.namespace(name, labels={"team": "a"})
    world.zone(zone(a="api", b="shop"))

    with capture_logs() as logs:
        found = await world.settle()

    assert (len(found), found[B]) == (3, ["shop"])
    assert [(one["log_level"], one["limit"]) for one in logs] == [("warning", 3)]


async def test_the_grants_of_a_follower_name_its_leader(world: World) -> None:
    follower = changed(zone(a="api", b="blog"), spec__follows={"name": "first", "serve": "Standby"})
    world.zone(follower)
    offer = offer_of(Zone.model_validate(follower))

    assert sorted(world.queued) == [A, B]
    assert offer is not None
    assert grant_of(offer.zone, [], None).to_json()["follows"] == {"name": "first"}
