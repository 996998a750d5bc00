"""A pipeline uses a follower only if it names it."""

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.providers.route53.identity import ROUTE53_IDENTITIES
from tests.libdnsapi.sources.pipelines.accounts.managed import (
    discovered,
    managed,  # noqa: F401 — a fixture
)
from tests.libdnsapi.sources.records.child_zones import (
    CHILD,
    SERVERS,
    add_child,
    delegate,
    publish,
    report,
    zones_after,
)
from tests.sources_controller.one_name import OneName
from tests.sources_controller.world import SERVICES, Document, World, load_balancer
from tests.webhook.objects import condition

LEADER, FOLLOWER = "example-com", "second"
ALL = {"selector": {}}
PRIVATE = {"visibility": "Private"}


def refs(*names: str) -> Document:
    return {"refs": [{"namespace": "dns", "name": name} for name in names]}


def follow(world: World, leader: str = LEADER, key: ObjectKey | None = None) -> None:
    zone = world.api.read(ZONES, key or ObjectKey("dns", FOLLOWER))
    zone["spec"] |= {"follows": {"name": leader}, "protection": {}}
    zone["metadata"]["generation"] += 1
    world.put(ZONES, zone)


def ready(world: World, name: str = "main") -> str:
    return world.api.read(CLUSTER_DNS_PROVIDERS, ObjectKey("", name))["status"]["conditions"][0]["message"]


async def started(world: World, zones: Document) -> OneName:
    report(world, LEADER)
    world.cluster_provider("main", LEADER, zones=zones)
    await world.start()
    await publish(name := OneName(world))
    return name


@pytest.mark.parametrize(
    ("domain", "status", "zones", "used"),
    [
        ("example.com", {}, ALL, [LEADER]),
        ("example.com", {"provider": {}}, ALL, [LEADER]),
        ("example.com", PRIVATE, ALL, [LEADER]),
        ("shop.example.com", {}, ALL, [LEADER]),
        ("example.com", {}, refs(FOLLOWER), [FOLLOWER]),
        ("example.com", {}, refs(LEADER, FOLLOWER), [LEADER, FOLLOWER]),
        ("example.com", {}, ALL | refs(FOLLOWER), [LEADER, FOLLOWER]),
        ("example.com", PRIVATE, ALL | refs(FOLLOWER), [LEADER, FOLLOWER]),
    ],
)
@pytest.mark.spec("CORE-FO-012")
async def test_a_follower_gets_record_sets_only_if_it_is_named(
    world: World, domain: str, status: Document, zones: Document, used: list[str]
) -> None:
    world.zone(domain, FOLLOWER)
    report(world, FOLLOWER, **status)
    follow(world)

    assert await zones_after(await started(world, zones)) == used
    assert "AmbiguousZone" not in world.notes()


async def test_a_named_follower_of_a_third_zone_is_ambiguous(world: World) -> None:
    world.zone("example.com", FOLLOWER)
    report(world, FOLLOWER)
    follow(world, "third")

    assert await zones_after(await started(world, refs(LEADER, FOLLOWER))) == []
    assert "AmbiguousZone" in world.notes()


async def test_a_named_follower_at_another_provider_gets_a_cname_for_an_alias(world: World) -> None:
    world.zone("example.com", FOLLOWER, provider="rfc2136.dns.appthrust.io")
    follow(world)
    report(world, LEADER)
    world.cluster_provider("main", LEADER, zones=refs(LEADER, FOLLOWER))
    world.put(SERVICES, load_balancer("www.example.com", hostname="a-1.eu-west-1.elb.amazonaws.com"))
    await world.start()

    made = {(one.zone_key.name, one.spec.type) for one in OneName(world).record_sets()}
    assert made - {(LEADER, "AAAA")} == {(LEADER, "A"), (FOLLOWER, "CNAME")}


async def test_records_stay_and_are_reported_when_their_zone_begins_to_follow(world: World) -> None:
    world.zone("example.com", FOLLOWER)
    report(world, FOLLOWER, **PRIVATE)
    name = await started(world, ALL)

    follow(world)

    assert await zones_after(name, 90) == [LEADER, FOLLOWER]
    assert ("Service/svc", "LeftInFormerZone") in world.events()
    assert "spec.zones.refs names them: dns/second" in ready(world)


@pytest.mark.parametrize(
    ("domain", "servers", "used"),
    [
        ("shop.example.com", [*SERVERS, "ns.example.org"], [CHILD]),
        ("shop.example.com", ["ns.example.org"], [CHILD]),
        ("example.org", ["ns.example.org"], [LEADER, CHILD]),
    ],
)
async def test_a_delegation_may_lead_to_a_follower_of_the_same_domain(
    world: World, domain: str, servers: list[str], used: list[str]
) -> None:
    add_child(world)
    world.zone(domain, FOLLOWER)
    report(world, FOLLOWER, nameServers=["ns.example.org"])
    follow(world, CHILD)
    name = await started(world, ALL)

    delegate(world, servers)

    assert await zones_after(name) == used


@pytest.mark.usefixtures("managed")
@pytest.mark.parametrize(("zone_id", "made"), [("Z1", 0), ("Z9", 1)])
async def test_discovery_makes_no_second_zone_for_a_follower(world: World, zone_id: str, made: int) -> None:
    world.zone("prod.example.com", FOLLOWER)
    report(world, FOLLOWER, provider={"data": {"hostedZoneID": zone_id}})
    follow(world)

    await discovered(world)

    assert sum(key.namespace == "infra" for key in world.api.keys(ZONES)) == len(world.records()) == made


@pytest.mark.usefixtures("managed")
async def test_a_managed_zone_that_begins_to_follow_keeps_its_records(world: World) -> None:
    await discovered(world)
    key = world.api.keys(ZONES)[-1]
    identity = world.api.read(ROUTE53_IDENTITIES, *world.api.keys(ROUTE53_IDENTITIES))
    identity["status"] |= {"observedGeneration": 1, "conditions": [condition("Ready", "True", "Ready", 1)]}
    world.put(ROUTE53_IDENTITIES, identity)

    follow(world, key=key)
    await world.settle(90)

    assert world.records() == {"apps/www A": ["192.0.2.1"]}
    assert ("HTTPRoute/web", "ZoneNotFound") in world.events()
    assert f"names them: {key}" in ready(world, "prod")


@pytest.mark.usefixtures("managed")
async def test_a_managed_pipeline_keeps_its_record_sets_when_it_names_its_zone_and_a_follower(world: World) -> None:
    await discovered(world)
    leader, follower, (before,) = world.api.keys(ZONES)[-1], ObjectKey("infra", FOLLOWER), world.record_sets()
    world.put(ZONES, {"metadata": leader._asdict(), "status": {"provider": {"data": {"hostedZoneID": "Z1"}}}})
    world.zone("prod.example.com", FOLLOWER, "infra", "rfc2136.dns.appthrust.io")
    follow(world, leader.name, follower)

    spec = {"type": "dns-api", "zones": {"refs": [leader._asdict(), follower._asdict()]}}
    world.put(CLUSTER_DNS_PROVIDERS, {"metadata": {"name": "prod", "generation": 2}, "spec": spec})
    await world.settle()

    assert before in world.record_sets()
    assert sorted(one.zone_key for one in OneName(world).record_sets()) == [leader, follower]


async def test_a_named_zone_that_the_type_excludes_is_reported(world: World) -> None:
    world.zone("example.com", FOLLOWER)
    zone = world.api.read(ZONES, ObjectKey("dns", FOLLOWER))
    zone["spec"]["provider"] = {"name": "google.dns.appthrust.io", "version": "v1alpha1"}
    world.put(ZONES, zone)
    world.cluster_provider("main", LEADER, type="aws", zones=refs(LEADER, FOLLOWER))
    await world.start()
    await world.settle(10)

    assert "need spec.type: dns-api: dns/second" in ready(world)


async def test_an_object_hears_that_a_serving_follower_lacks_its_name(world: World) -> None:
    await started(world, refs(LEADER))
    (key,) = world.api.keys(RECORD_SETS)
    claim = world.api.read(RECORD_SETS, key)
    for said in claim["status"]["conditions"]:
        said["observedGeneration"] = 1
    world.put(RECORD_SETS, claim)
    await world.settle()
    claim["status"]["warnings"] = [{"reason": "AnswersDiffer", "message": "Some resolvers ask a follower."}]
    world.put(RECORD_SETS, claim)
    await world.settle(90)

    assert world.events().count(("Service/svc", "AnswersDiffer")) == 1
