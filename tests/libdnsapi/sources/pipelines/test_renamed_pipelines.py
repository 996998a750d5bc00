"""A pipeline inherits what a deleted one of its tenant left, if it would have made the same."""

from datetime import timedelta

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS, DNS_PROVIDERS
from libdnsapi.api.meta import ObjectKey, ResourceType
from libdnsapi.api.providers.route53.identity import ROUTE53_IDENTITIES
from libdnsapi.api.source_metadata.names import ORPHANED_LABEL, PIPELINE_ANNOTATION, PIPELINE_LABEL
from tests.core_controller.zoneunit.objects import condition
from tests.libdnsapi.sources.pipelines.accounts.renamed import every, manage, managed, remove
from tests.libdnsapi.sources.pipelines.deployments import ready
from tests.sources_controller.one_name import OneName
from tests.sources_controller.services import named, service
from tests.sources_controller.world import SERVICES, Document, World

__all__ = ["managed"]

NEW = service(named(), {"ip": "192.0.2.8"})


def owners(world: World) -> list[str]:
    metadata = (one["metadata"] for one in world.record_sets())
    names = (
        "orphan" if ORPHANED_LABEL in one["labels"] else one["annotations"][PIPELINE_ANNOTATION] for one in metadata
    )
    return sorted(name.rpartition("/")[2] for name in names)


@pytest.fixture
async def name(world: World) -> OneName:
    world.put(SERVICES, service(named()))
    await world.start()
    made = OneName(world)
    await made.run()
    return made


@pytest.mark.parametrize(("policy", "last"), [("sync", 8), ("upsert-only", 8), ("create-only", 7)])
async def test_a_renamed_pipeline_goes_on_with_the_same_record_set(name: OneName, policy: str, last: int) -> None:
    world, keys = name.world, name.world.api.keys(RECORD_SETS)
    await remove(world, "main")

    world.cluster_provider("second", "example-com", policy=policy)
    world.put(SERVICES, NEW)
    await name.run()
    assert (owners(world), world.api.keys(RECORD_SETS), name.answers) == (["second"], keys, {"A": [f"192.0.2.{last}"]})

    await world.delete(SERVICES, "apps", "svc")
    await name.run()
    assert bool(name.answers) == (policy != "sync")


@pytest.mark.parametrize("policy", ["sync", "create-only"])
async def test_a_refused_twin_is_counted_and_goes_when_the_record_is_inherited(name: OneName, policy: str) -> None:
    world, keys = name.world, name.world.api.keys(RECORD_SETS)
    world.cluster_provider("second", "example-com", policy=policy)
    world.put(SERVICES, service(named(cluster_provider="main,second")))
    await name.run()
    assert every(world, CLUSTER_DNS_PROVIDERS)[1]["status"]["refusedRecords"] == 1
    assert "1 RecordSet is refused" in ready(world, "second")["message"]

    await remove(world, "main")
    await name.run()

    assert (owners(world), world.api.keys(RECORD_SETS), name.gaps) == (["second"], keys, 0)
    assert "refusedRecords" not in every(world, CLUSTER_DNS_PROVIDERS)[0]["status"]


@pytest.mark.parametrize("spec", [{"labelFilter": "other"}, {"preview": True, "adoption": "Matching"}])
async def test_a_pipeline_that_would_not_publish_a_record_does_not_inherit_it(name: OneName, spec: Document) -> None:
    await remove(name.world, "main")

    name.world.cluster_provider("second", "example-com", **spec)
    await name.run()

    assert "orphan" in owners(name.world)


async def test_a_tenants_pipeline_inherits_no_record_set_of_the_clusters(managed: World) -> None:
    await remove(managed, "main")

    managed.provider("apps", "own", "", zones={"selector": {}})
    await managed.settle()

    assert owners(managed) == ["orphan", "own"]


@pytest.mark.parametrize("prunes_first", [False, True])
async def test_a_renamed_managed_pipeline_inherits_the_zone_and_its_class(
    managed: World, *, prunes_first: bool
) -> None:
    keys = managed.api.keys(RECORD_SETS)
    for old, new in (("main", "second"), ("second", "third"), ("third", "main")):
        await (remove(managed, old) if prunes_first else manage(managed, new))
        await (manage(managed, new) if prunes_first else remove(managed, old))

        (zone,) = every(managed, ZONES)
        zone_class = managed.api.read(ZONE_CLASSES, ObjectKey("infra", zone["spec"]["zoneClassRef"]["name"]))
        assert zone_class["spec"]["identityRef"]["name"] == f"{new}-{zone['metadata']['labels'][PIPELINE_LABEL][:8]}"
        assert (owners(managed), managed.api.keys(RECORD_SETS), ready(managed, new)["status"]) == ([new], keys, "True")


async def test_a_pipeline_that_is_stuck_with_a_second_zone_returns_to_the_first(managed: World) -> None:
    (first,), keys = every(managed, ZONES), managed.api.keys(RECORD_SETS)
    await remove(managed, "main")
    await managed.delete(ZONES, "infra", first["metadata"]["name"])
    await manage(managed, "second")
    (second,) = every(managed, ZONES)

    managed.put(ZONES, second | {"status": {"conditions": [condition("Programmed", "False", "ProviderConflict")]}})
    managed.put(ZONES, first)
    await managed.settle()

    assert (owners(managed), managed.api.keys(RECORD_SETS)) == (["second"], keys)
    assert f"delete Zone infra/{second['metadata']['name']}" in ready(managed, "second")["message"]


@pytest.mark.parametrize(
    ("namespace", "spec"), [("infra", {}), ("apps", {}), ("", {"config": {"aws-account-id": "999999999999"}})]
)
async def test_another_tenant_or_account_inherits_no_zone(managed: World, namespace: str, spec: Document) -> None:
    (zone,) = every(managed, ZONES)
    await remove(managed, "main")

    await manage(managed, "second", namespace, **spec)

    assert (zone in every(managed, ZONES), len(every(managed, ZONES))) == (True, 2)


async def test_a_pipeline_that_selects_the_zones_of_a_renamed_one_keeps_them(managed: World) -> None:
    (zone,) = every(managed, ZONES)
    managed.provider("apps", "own", "", zones={"selector": {"matchLabels": zone["metadata"]["labels"]}})
    await remove(managed, "main")

    await manage(managed, "second")

    assert ready(managed, "own", "apps")["status"] == "True"


@pytest.mark.parametrize("kind", [CLUSTER_DNS_PROVIDERS, DNS_PROVIDERS])
async def test_removing_the_kind_of_a_pipeline_deletes_nothing(managed: World, kind: ResourceType) -> None:
    await manage(managed, "own", "apps")
    managed.put(SERVICES, service(named(provider="own", cluster_provider="main")))
    await managed.settle()
    made = {one: managed.api.keys(one) for one in (RECORD_SETS, ZONES, ZONE_CLASSES, ROUTE53_IDENTITIES)}

    await managed.api.delete(kind, *managed.api.keys(kind))
    managed.api.missing.add(kind)
    await managed.settle()
    await managed.stop()
    await managed.start()
    await managed.clock.advance(timedelta(minutes=6))
    await managed.settle()

    assert ({one: managed.api.keys(one) for one in made}, owners(managed).count("orphan")) == (made, 1)
    assert not any(found["metadata"].get("ownerReferences") for one in made for found in every(managed, one))
