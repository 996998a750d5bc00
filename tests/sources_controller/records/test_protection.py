"""A pipeline's protection reaches its Zones, and core hears of the grace time that a deletion has spent."""

from datetime import timedelta

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS, DNS_PROVIDERS
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import (
    ALLOW_ADOPTION_ANNOTATION,
    ALLOW_MARKER_ADOPTION_ANNOTATION,
    LIST_UNMANAGED_ANNOTATION,
    RECORDSET_FINALIZER,
)
from libdnsapi.api.source_metadata.names import GRACE_SPENT_ANNOTATION
from sources_controller.settings import SourcesSettings
from tests.apiserver.manifests import changed
from tests.core_controller.zoneunit.objects import condition
from tests.libdnsapi.sources.pipelines.accounts.renamed import every, manage, managed, remove
from tests.libdnsapi.sources.pipelines.deployments import ready
from tests.sources_controller.records.zones import edit_zone
from tests.sources_controller.world import SERVICES, World, load_balancer

__all__ = ["managed"]

WEB = load_balancer("www.example.com")
PENDING = WEB | {"status": {"loadBalancer": {}}}
ELSEWHERE = {"include": ["example.org"]}


@pytest.mark.parametrize("spec", [{}, {"domainFilter": ELSEWHERE}])
async def test_a_zone_follows_its_pipeline_even_if_it_is_no_longer_found(managed: World, spec: dict) -> None:
    for protection in ({}, {"deletionDelay": "1h"}, {}, None):
        await manage(managed, "main", protection=protection, **spec)
        assert [one["spec"].get("protection") for one in every(managed, ZONES)] == [protection]


async def test_a_deleted_pipeline_leaves_its_zone_protected_and_says_how_to_go_on(managed: World) -> None:
    await manage(managed, "main", protection={})
    await remove(managed, "main")

    assert [one["spec"]["protection"] for one in every(managed, ZONES)] == [{}]
    assert (len(managed.records()), "Its Zones stay protected" in managed.notes()) == (1, True)


async def test_only_the_owner_lets_a_protected_pipeline_adopt_equal_records(managed: World) -> None:
    await manage(managed, "main", protection={}, adoption="Matching")
    assert read_annotations(managed) == {}

    edit_zone(managed, metadata__annotations={ALLOW_ADOPTION_ANNOTATION: "true"})
    await manage(managed, "main", protection={"deletionDelay": "1h"}, adoption="Matching")
    assert ALLOW_ADOPTION_ANNOTATION in every(managed, ZONES)[0]["metadata"]["annotations"]


def read_annotations(world: World) -> dict[str, str]:
    """Return the Zone's annotations, except the one that each new Zone has."""
    (zone,) = every(world, ZONES)
    annotations = zone["metadata"].get("annotations") or {}
    return {name: value for name, value in annotations.items() if name != LIST_UNMANAGED_ANNOTATION}


async def test_the_permission_of_a_takeover_is_only_for_its_markers_and_ends_with_it(managed: World) -> None:
    await manage(managed, "main", protection={}, takeOver={"txtOwnerId": "old", "txtPrefix": "ed-"})
    assert read_annotations(managed) == {ALLOW_MARKER_ADOPTION_ANNOTATION: '{"txtOwnerId":"old","txtPrefix":"ed-"}'}

    await manage(managed, "main", protection={}, adoption="Matching")
    assert read_annotations(managed) == {}


@pytest.mark.parametrize("end", ["narrowed", "finished", "deleted"])
async def test_a_zone_keeps_the_wide_permission_of_an_earlier_release_until_it_is_ended(
    managed: World, end: str
) -> None:
    narrow = {ALLOW_MARKER_ADOPTION_ANNOTATION: '{"txtOwnerId":"old"}'}
    await manage(managed, "main", takeOver={"txtOwnerId": "old"})
    edit_zone(managed, metadata__annotations={ALLOW_ADOPTION_ANNOTATION: "true"})
    await manage(managed, "main", takeOver={"txtOwnerId": "old"}, protection={})
    assert read_annotations(managed) == narrow | {ALLOW_ADOPTION_ANNOTATION: "true"}

    if end == "narrowed":
        edit_zone(managed, metadata__annotations=narrow)
        await manage(managed, "main", takeOver={"txtOwnerId": "old"})
    elif end == "finished":
        await manage(managed, "main")
    else:
        await remove(managed, "main")

    assert read_annotations(managed) == (narrow if end == "narrowed" else {})


@pytest.mark.parametrize(
    ("namespace", "permitted"),
    [("", '[{"txtOwnerId":"old"},{"txtOwnerId":"second"}]'), ("apps", '{"txtOwnerId":"old"}')],
)
async def test_a_zone_permits_the_takeover_of_a_second_pipeline_unless_a_team_wrote_it(
    managed: World, namespace: str, permitted: str
) -> None:
    await manage(managed, "main", takeOver={"txtOwnerId": "old"})
    (zone,) = every(managed, ZONES)
    reference = {"namespace": "infra", "name": zone["metadata"]["name"]}
    spec = {"type": "aws", "zones": {"refs": [reference]}, "takeOver": {"txtOwnerId": "second"}}
    resource = DNS_PROVIDERS if namespace else CLUSTER_DNS_PROVIDERS

    managed.put(resource, {"metadata": {"namespace": namespace, "name": "second"}, "spec": spec})
    await managed.settle()
    assert len(managed.api.read(resource, ObjectKey(namespace, "second"))["status"]["zones"]) == 1
    assert read_annotations(managed) == {ALLOW_MARKER_ADOPTION_ANNOTATION: permitted}

    await managed.delete(resource, namespace, "second")
    await managed.settle()
    assert read_annotations(managed) == {ALLOW_MARKER_ADOPTION_ANNOTATION: '{"txtOwnerId":"old"}'}


async def test_a_pipeline_says_that_its_zone_holds_deletions(world: World) -> None:
    held = {"count": 6, "token": "t", "since": "2026-01-01T00:00:00Z"}
    edit_zone(world, spec__protection={}, status={"heldDeletions": held})
    await world.start()
    assert "kubectl dns confirm dns/example-com" in ready(world, "main")["message"]


@pytest.mark.parametrize(
    ("protection", "steps", "spent"),
    [
        ({}, ["filter"], "300s"),
        ({}, ["no address"], "300s"),
        ({}, ["heir", "delete"], "300s"),
        ({}, ["delete"], None),
        ({}, ["no address", "delete"], None),
        (None, ["filter"], None),
    ],
)
async def test_core_hears_only_of_a_grace_time_that_ran_out(
    world: World, protection: dict | None, steps: list[str], spent: str | None
) -> None:
    edit_zone(world, spec__protection=protection)
    world.settings = SourcesSettings(gateway_address_grace="5m")
    world.put(SERVICES, WEB)
    await world.start()
    world.put(RECORD_SETS, changed(world.record_sets()[0], metadata__finalizers=[RECORDSET_FINALIZER]))
    for step in steps:
        if step == "filter":
            world.cluster_provider("main", "example-com", labelFilter="typo")
        elif step == "delete":
            await world.delete(SERVICES, "apps", "svc")
        else:
            world.put(SERVICES, changed(PENDING, metadata__name="next" if step == "heir" else "svc"))
        await world.settle()
    await world.clock.advance(timedelta(minutes=5))
    await world.settle()

    (metadata,) = (one["metadata"] for one in world.record_sets())
    assert ("deletionTimestamp" in metadata, metadata["annotations"].get(GRACE_SPENT_ANNOTATION)) == (True, spent)


async def test_a_record_set_whose_deletion_failed_gets_the_whole_delay_again(world: World) -> None:
    world.put(SERVICES, WEB)
    await world.start()
    (made,) = world.record_sets()
    annotations = made["metadata"]["annotations"]
    world.put(RECORD_SETS, changed(made, metadata__annotations=annotations | {GRACE_SPENT_ANNOTATION: "300s"}))
    await world.settle()
    assert world.record_sets()[0]["metadata"]["annotations"] == annotations


async def test_the_zones_of_a_pipeline_follow_its_group(managed: World) -> None:
    automatic = {"group": "prod", "activation": "Automatic"}
    for value in ({"group": "prod", "ownNames": "blue"}, automatic, {"group": "prod"}, automatic, None):
        await manage(managed, "main", activePassive=value)
        assert [one["spec"].get("activePassive") for one in every(managed, ZONES)] == [value]


@pytest.mark.parametrize("value", [{"group": "prod"}, {"group": "prod", "activation": "Automatic"}])
async def test_a_new_zone_has_the_group_in_its_first_generation(managed: World, value: dict) -> None:
    await manage(managed, "own", "apps", activePassive=value, credentialsRef={"name": "aws"})
    (zone,) = (one for one in every(managed, ZONES) if one["metadata"]["namespace"] == "apps")
    assert (zone["metadata"]["generation"], zone["spec"]["activePassive"]) == (1, value)


async def test_only_a_new_zone_gets_the_list_of_its_unmanaged_records(managed: World) -> None:
    (zone,) = every(managed, ZONES)
    assert zone["metadata"]["annotations"] == {LIST_UNMANAGED_ANNOTATION: "true"}

    of_earlier_release = changed(zone, metadata__annotations={})
    managed.put(ZONES, of_earlier_release)
    await manage(managed, "main", protection={})

    (zone,) = every(managed, ZONES)
    assert "protection" in zone["spec"]
    assert not zone["metadata"].get("annotations")


async def test_an_unclear_role_is_no_cause_to_advise_deleting_the_zone(managed: World) -> None:
    (zone,) = every(managed, ZONES)
    for role, advises in ((None, True), ({"role": "Unknown"}, False)):
        status = {"conditions": [condition("Programmed", "False", "ProviderConflict")], "activePassive": role}
        managed.put(ZONES, zone | {"status": status})
        await managed.settle(11)
        (ready,) = every(managed, CLUSTER_DNS_PROVIDERS)[0]["status"]["conditions"]
        assert (ready["status"], "delete the RecordSets" in ready["message"]) == ("False", advises)
