"""Objects with routing policies: who publishes them, how they merge, and that a name changes over without a gap."""

from collections.abc import AsyncIterator

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ObjectKey, ResourceType
from libdnsapi.api.names import CLOUDFLARE_PROVIDER
from libdnsapi.api.reasons import WarningReason
from libdnsapi.sources.kinds.table import KINDS
from tests.libdnsapi.sources.kinds.istio import istio_objects
from tests.libdnsapi.sources.kinds.openshift import openshift_objects
from tests.libdnsapi.sources.kinds.traefik import traefik_objects
from tests.libdnsapi.sources.pipelines.deployments import ingress, warnings
from tests.libdnsapi.sources.records.contents import members, weighted
from tests.sources_controller.one_name import OneName
from tests.sources_controller.services import ELB, endpoint, named, service
from tests.sources_controller.world import (
    DNS_ENDPOINTS,
    GATEWAYS,
    HTTP_ROUTES,
    INGRESSES,
    PREFIX,
    SERVICES,
    Document,
    World,
    gateway,
    http_route,
)

ONE, TWO = "192.0.2.1", "192.0.2.2"
REFUSING = {"aws-routing-policies": "false"}


def primary(identifier: str) -> dict[str, str]:
    return {"set_identifier": identifier, "aws_failover": "PRIMARY"}


def entry(identifier: str, type_: str, target: str, **properties: str) -> Document:
    specific = [
        {"name": name if name == "alias" else f"aws/{name}", "value": text} for name, text in properties.items()
    ]
    return dict(endpoint(type_, target, setIdentifier=identifier, providerSpecific=specific)["spec"]["endpoints"][0])


@pytest.fixture
async def name() -> AsyncIterator[OneName]:
    world = World(source=["service", "crd"])
    world.install(DNS_ENDPOINTS)
    world.zone("example.com")
    world.cluster_provider("main", "example-com")
    await world.start()
    yield OneName(world)
    await world.stop()


async def put(name: OneName, which: str, annotations: dict[str, str], namespace: str = "apps") -> None:
    """Put the Service `one` or the younger `two`."""
    made = service(named(**annotations), {"ip": ONE if which == "one" else TWO})
    created = f"2026-01-0{1 if which == 'one' else 2}T00:00:00Z"
    made["metadata"] |= {"name": which, "namespace": namespace, "creationTimestamp": created}
    name.world.put(SERVICES, made)
    await name.run()


async def put_entries(name: OneName, *entries: Document) -> None:
    name.world.put(DNS_ENDPOINTS, {"metadata": {"name": "e", "namespace": "apps"}, "spec": {"endpoints": [*entries]}})
    await name.run()


async def test_every_kind_of_source_publishes_members() -> None:
    objects: list[tuple[ResourceType, Document]] = [
        (SERVICES, service(named())),
        (INGRESSES, ingress()),
        (HTTP_ROUTES, http_route(hosts=("route.example.com",))),
        (DNS_ENDPOINTS, endpoint("A", ONE)),
        (istio_objects.ISTIO_GATEWAYS, istio_objects.istio_gateway("istio.example.com", target=ONE)),
        (istio_objects.VIRTUAL_SERVICES, istio_objects.virtual_service("istio.example.com", target=ONE)),
        (traefik_objects.HTTP, traefik_objects.route("Host(`traefik.example.com`)", target=ONE)),
        (openshift_objects.ROUTES, openshift_objects.route(openshift_objects.router(host="openshift.example.com"))),
    ]
    world = World(source=list(KINDS))
    world.install(GATEWAYS, *(kind for kind, _ in objects[2:]))
    world.zone("example.com")
    world.cluster_provider("main", "example-com")
    world.put(GATEWAYS, gateway())
    for kind, body in objects:
        own = {PREFIX + "set-identifier": kind.kind, PREFIX + "aws-weight": "7"}
        body["metadata"] |= {"annotations": {**body["metadata"].get("annotations", {}), **own}}
        body["metadata"] |= {"namespace": "infra"} if kind.kind == "VirtualService" else {}
        world.put(kind, body)
    await world.start()
    await world.stop()

    assert {key.split()[1]: weight for key, (_, weight) in members(world).items()} == {
        one.kind: 7 for one, _ in objects
    }
    assert warnings(world) == []


@pytest.mark.parametrize(
    ("config", "provider", "annotations", "reason", "told"),
    [
        (REFUSING, {}, weighted("blue"), "RoutingPolicyNotSupported", "main has aws-routing-policies"),
        ({}, {"provider": CLOUDFLARE_PROVIDER}, weighted("blue"), "RoutingPolicyNotSupported", "only at Route 53"),
        ({}, {}, weighted("blue", "ten"), "InvalidRoutingPolicy", "aws-weight is 'ten'"),
        ({}, {}, {"set_identifier": "blue"}, "InvalidRoutingPolicy", "needs a routing policy"),
    ],
)
@pytest.mark.spec("SRC-EP-015")
async def test_a_member_that_cannot_be_published_changes_no_record_and_makes_none(
    world: World, config: Document, provider: dict[str, str], annotations: dict[str, str], reason: str, told: str
) -> None:
    world.zone("example.com", **provider)
    world.cluster_provider("main", "example-com", config=config)
    world.put(SERVICES, service(named(), {"ip": ONE}))
    await world.start()

    world.put(SERVICES, service(named(hostname="a.example.com,b.example.com", **annotations), {"ip": TWO}))
    await world.settle()

    assert world.records() == {"apps/a A": [ONE]}
    assert set(warnings(world)) == {reason}
    assert told in world.notes()


@pytest.mark.parametrize("config", [{}, REFUSING, {"aws-routing-policies": "true"}])
async def test_a_weight_without_an_identifier_is_ignored_and_freezes_nothing(world: World, config: Document) -> None:
    world.cluster_provider("main", "example-com", config=config)
    world.put(SERVICES, service(named(aws_weight="5"), {"ip": ONE}))
    await world.start()

    world.put(SERVICES, service(named(aws_weight="5"), {"ip": TWO}))
    await world.settle()

    assert (members(world), set(warnings(world))) == ({"A": ([TWO], None)}, {"AnnotationNotSupported"})
    assert "ignored: aws-weight. A routing policy needs set-identifier" in world.notes()


async def test_of_two_pipelines_the_one_that_refuses_members_keeps_its_record(name: OneName) -> None:
    name.world.zone("example.com", "twin")
    name.world.cluster_provider("other", "twin", config=REFUSING)
    await put(name, "one", {"cluster_provider": "main,other"})

    await put(name, "one", weighted("blue", cluster_provider="main,other"))

    found = {(one.zone_key.name, one.spec.set_identifier) for one in name.record_sets()}
    assert found == {("example-com", "blue"), ("twin", None)}


@pytest.mark.parametrize(
    ("second", "published", "told"),
    [
        (weighted("green", "0"), {"A blue": ([ONE], 9), "A green": ([TWO], 0)}, []),
        (weighted("blue", "9"), {"A blue": ([ONE, TWO], 9)}, []),
        (weighted("blue", "1"), {"A blue": ([ONE, TWO], 9)}, ["RoutingPolicyConflict"]),
        (weighted("green", "x"), {"A blue": ([ONE], 9)}, ["InvalidRoutingPolicy"]),
        (weighted("green", target="lb.example.net"), {"A blue": ([ONE], 9)}, ["RoutingPolicyConflict"]),
        ({}, {"A blue": ([ONE], 9)}, ["RoutingPolicyConflict"]),
        (
            weighted("green", target=ELB, dualstack="true"),
            {"A blue": ([ONE], 9), "A green": ([f"alias {ELB}."], 1), "AAAA green": ([f"alias {ELB}."], 1)},
            [],
        ),
    ],
)
async def test_objects_of_one_name_merge_by_identifier(
    name: OneName, second: dict[str, str], published: Document, told: list[str]
) -> None:
    await put(name, "one", weighted("blue", "9"))
    await put(name, "two", second)

    assert (members(name.world), warnings(name.world)) == (published, told)


BOTH_FAMILIES = f"{ONE},2001:db8::1"


@pytest.mark.parametrize(
    ("first", "second", "answering"),
    [
        (weighted("blue"), weighted("green"), {"A blue", "A green"}),
        (weighted("blue"), {}, {"A"}),
        ({}, weighted("green"), {"A"}),
        (weighted("blue", "ten"), weighted("green", "ten"), {"A"}),
        (weighted("blue", "ten"), weighted("green", "0"), {"A"}),
        ({"set_identifier": "blue"}, {"set_identifier": "green"}, {"A"}),
        ({"aws_weight": "0"}, {"aws_weight": "1"}, {"A"}),
        (weighted("blue", target=BOTH_FAMILIES), weighted("green"), {"A blue", "A green", "AAAA blue"}),
    ],
)
async def test_a_published_name_keeps_its_answers_when_its_refused_members_are_allowed(
    name: OneName, first: dict[str, str], second: dict[str, str], answering: set[str]
) -> None:
    name.world.cluster_provider("main", "example-com", config=REFUSING)
    await put(name, "one", {"target": first.get("target", ONE)})
    await put(name, "two", {})
    await put(name, "one", first)
    await put(name, "two", second)
    before = {address for addresses in name.answers.values() for address in addresses}

    name.world.cluster_provider("main", "example-com")
    await name.run()

    assert (set(name.answers), name.gaps) == (answering, 0)
    assert {address for addresses in name.answers.values() for address in addresses} == before


async def test_the_ipv6_alias_of_a_member_waits_with_its_ipv4_alias(name: OneName) -> None:
    await put(name, "two", {})
    await put(name, "one", weighted("blue", target=ELB, dualstack="true"))

    assert members(name.world) == {"A": ([TWO], None)}


async def test_entries_have_their_own_policies_and_a_bad_one_delays_no_other(name: OneName) -> None:
    aliases = [entry("lb", type_, ELB, alias="true", weight=weight) for type_, weight in (("A", "3"), ("AAAA", "4"))]
    await put_entries(name, entry("blue", "A", ONE, weight="1"), entry("green", "A", TWO, weight="2"), *aliases)

    text = entry("", "TXT", "text")
    await put_entries(name, entry("blue", "A", TWO, weight="x"), entry("green", "A", TWO, weight="5"), *aliases, text)

    weights = {key: weight for key, (_, weight) in members(name.world).items()}
    assert weights == {"A blue": 1, "A green": 5, "A lb": 3, "AAAA lb": 4, "TXT": None}
    assert name.answers["A blue"] == [ONE]
    assert "aws/weight is 'x'" in name.world.notes()


async def test_an_entry_with_an_identifier_and_no_policy_is_not_published_and_told_so(name: OneName) -> None:
    await put_entries(name, entry("blue", "A", ONE))

    assert (members(name.world), warnings(name.world)) == ({}, ["InvalidRoutingPolicy"])


CHANGES = {
    "simple to member": ({}, weighted("blue"), "A", "A blue"),
    "member to simple": (weighted("blue"), {}, "A blue", "A"),
    "another identifier": (weighted("blue"), weighted("green"), "A blue", "A green"),
    "another primary": (primary("blue"), primary("green"), "A blue", "A green"),
    "a member of another type": (weighted("blue"), weighted("blue", target="lb.example.net"), "A blue", "CNAME blue"),
}
every_change = pytest.mark.parametrize(("before", "after", "old", "new"), CHANGES.values(), ids=CHANGES)


@every_change
async def test_the_old_record_stays_until_its_successor_is_published_and_the_change_can_be_undone(
    name: OneName, before: dict[str, str], after: dict[str, str], old: str, new: str
) -> None:
    await put(name, "one", before)
    name.blocked = set(new.split()) - set(old.split()) or {"A"}
    await put(name, "one", after)
    assert list(name.answers) == [old]
    name.blocked -= {"A"}
    await put(name, "one", before)
    assert (list(name.answers), list(members(name.world))) == ([old], [old])

    name.blocked = set()
    await put(name, "one", after)

    assert (list(name.answers), list(members(name.world)), name.gaps) == ([new], [new], 0)


@pytest.mark.parametrize("policy", ["upsert-only", "create-only"])
@pytest.mark.parametrize("change", list(CHANGES)[:3])
async def test_a_policy_that_deletes_nothing_names_the_record_set_to_delete(
    name: OneName, policy: str, change: str
) -> None:
    before, after, old, new = CHANGES[change]
    name.world.cluster_provider("main", "example-com", policy=policy)
    await put(name, "one", before)
    (key,) = name.world.api.keys(RECORD_SETS)

    await put(name, "one", after)
    assert old in name.answers
    assert f"deletes nothing. Delete RecordSet {key.name}" in name.world.notes()
    await name.world.api.delete(RECORD_SETS, key)
    await name.run()

    assert (list(name.answers), name.gaps) == ([new], 0)


async def test_a_name_of_two_objects_changes_over_when_the_second_one_asks_for_it(name: OneName) -> None:
    await put(name, "one", {})
    await put(name, "two", {})

    await put(name, "one", weighted("blue"))
    assert name.answers == {"A": [ONE, TWO]}
    await put(name, "two", weighted("green"))
    assert name.answers == {"A blue": [ONE], "A green": [TWO]}
    await put(name, "one", {})
    assert name.answers == {"A blue": [ONE], "A green": [TWO]}
    await put(name, "two", {})

    assert (name.answers, name.gaps) == ({"A": [ONE, TWO]}, 0)


async def test_a_member_goes_with_its_object_although_a_sibling_is_refused(name: OneName) -> None:
    name.blocked = {"green"}
    await put(name, "one", weighted("blue"))
    await put(name, "two", weighted("green"))

    await name.world.delete(SERVICES, "apps", "one")
    await name.run()

    assert list(members(name.world)) == ["A green"]


async def test_both_members_of_a_failover_pair_can_get_new_identifiers_at_once(name: OneName) -> None:
    for first, second in ("ab", "cd"):
        await put_entries(
            name, entry(first, "A", ONE, failover="PRIMARY"), entry(second, "A", TWO, failover="SECONDARY")
        )

    assert (name.answers, name.gaps) == ({"A c": [ONE], "A d": [TWO]}, 0)


async def test_an_object_of_another_namespace_learns_that_it_cannot_join(name: OneName) -> None:
    await put(name, "one", weighted("blue"))
    await put(name, "two", weighted("green"), namespace="default")
    await name.world.settle(11)

    assert {(one.key.namespace, one.spec.set_identifier) for one in name.record_sets()} == {
        ("apps", "blue"),
        ("default", "green"),
    }
    assert ("Service/two", "RecordSetConflict") in name.world.events()


async def test_members_are_previewed_and_taken_over_with_their_ipv6_aliases(name: OneName) -> None:
    world, spec = name.world, {"takeOver": {"txtOwnerId": "old"}}
    world.cluster_provider("main", "example-com", preview=True, **spec)
    await put_entries(name, entry("blue", "CNAME", ELB, weight="1"), entry("green", "CNAME", ELB, weight="2"))
    keys = {one.spec.set_identifier: one.key for one in name.record_sets()}
    assert [one["spec"]["adoption"]["preview"] for one in world.record_sets()] == [True, True]

    world.cluster_provider("main", "example-com", **spec)
    await report_ipv6_alias(world, keys["blue"])

    assert set(keys.values()) < set(world.api.keys(RECORD_SETS))
    assert {key: weight for key, (_, weight) in members(world).items()} == {"A blue": 1, "AAAA blue": 1, "A green": 2}
    assert all(one["spec"]["adoption"].keys() & {"marker", "preview"} == {"marker"} for one in world.record_sets())


async def test_an_ipv6_alias_that_was_taken_over_follows_its_object_into_a_group(name: OneName) -> None:
    name.world.cluster_provider("main", "example-com", takeOver={"txtOwnerId": "old"})
    await put(name, "one", {"target": ELB})
    await report_ipv6_alias(name.world, *name.world.api.keys(RECORD_SETS))
    await name.run()

    await put(name, "one", weighted("blue", target=ELB))

    assert (sorted(name.answers), name.gaps) == (["A blue", "AAAA blue"], 0)


async def report_ipv6_alias(world: World, key: ObjectKey) -> None:
    status: Document = {"warnings": [{"reason": WarningReason.ALIAS_LEFT_BEHIND, "message": "An AAAA alias is left."}]}
    await world.api.merge_patch(RECORD_SETS, key, {"status": status}, subresource="status")
    await world.settle()


@every_change
async def test_a_passive_cluster_follows_a_change_without_a_warning(
    name: OneName, before: dict[str, str], after: dict[str, str], old: str, new: str
) -> None:
    name.passive = {"apps"}
    for annotations, expected in ((before, old), (after, new)):
        await put(name, "one", annotations)
        await name.world.settle(11)
        assert (list(members(name.world)), warnings(name.world)) == ([expected], [])


async def test_the_end_of_a_warning_is_told_in_a_passive_cluster(name: OneName) -> None:
    name.passive = {"apps"}
    for weight in ("1", "x", "1"):
        await put(name, "one", weighted("blue", weight))
        await name.world.settle(11)

    assert name.world.notes().count("This cluster is passive, so it does not publish") == 1


@pytest.mark.parametrize(
    ("old", "new", "left"), [(primary("x"), primary("y"), {"A y"}), (weighted("x"), weighted("y"), {"A x", "A y"})]
)
async def test_a_kept_member_yields_to_a_passive_one_only_if_that_needs_its_place(
    name: OneName, old: dict[str, str], new: dict[str, str], left: set[str]
) -> None:
    name.passive = {"apps"}
    name.world.cluster_provider("main", "example-com", policy="upsert-only")
    await put(name, "one", old)
    await name.world.delete(SERVICES, "apps", "one")
    await put(name, "two", new)

    assert members(name.world).keys() == left
