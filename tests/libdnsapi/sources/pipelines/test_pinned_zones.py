"""The annotation aws-hosted-zone-id narrows the Zones of a name, and deletes nothing."""

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from libdnsapi.api.meta import ObjectKey
from tests.libdnsapi.sources.pipelines.deployments import warnings
from tests.libdnsapi.sources.pipelines.zones import HOST, put_zone, used
from tests.libdnsapi.sources.records.addresses import after, held
from tests.sources_controller.services import endpoint, service
from tests.sources_controller.world import DNS_ENDPOINTS, SERVICES, Document, World

BOTH = "public-parent private-parent"


def pinned(pin: str, address: str = "10.1.2.3") -> Document:
    return service({"hostname": HOST, "aws-hosted-zone-id": pin}, {"ip": address})


def select(world: World, zones: str = BOTH, name: str = "main", **spec: object) -> None:
    for one in zones.split():
        put_zone(world, one)
    world.cluster_provider(
        name, "", zones={"refs": [{"namespace": "dns", "name": one} for one in zones.split()]}, **spec
    )


def addresses(world: World) -> dict[str, list[str]]:
    return {one["spec"]["zoneRef"]["name"]: one["spec"]["a"]["addresses"] for one in world.record_sets()}


@pytest.mark.parametrize(
    ("zones", "pin", "published", "told"),
    [
        (BOTH, "Z2", "private-parent", []),
        (BOTH, "/hostedzone/Z1", "public-parent", []),
        (BOTH, " ", BOTH, []),
        (BOTH, "Z3", "", ["PinnedZoneNotFound"]),
        (BOTH, "2", "", ["PinnedZoneNotFound"]),
        ("public-parent", "Z2", "", ["PinnedZoneNotFound"]),
        ("unknown-parent", "Z2", "", ["PinnedZoneNotFound"]),
    ],
)
async def test_only_the_pinned_zone_gets_a_new_name(
    world: World, zones: str, pin: str, published: str, told: list[str]
) -> None:
    put_zone(world, "private-parent")
    select(world, zones)
    world.put(SERVICES, pinned(pin))
    await world.start()
    await after(world, minutes=1)
    assert (used(world), warnings(world), held(world)) == (set(published.split()), told, 0)


async def test_an_entry_of_a_dns_endpoint_is_pinned_by_its_property(world: World) -> None:
    select(world)
    world.install(DNS_ENDPOINTS)
    world.put(DNS_ENDPOINTS, endpoint("TXT", "x", providerSpecific=[{"name": "aws/hosted-zone-id", "value": "Z2"}]))
    await world.start()
    assert (used(world), warnings(world)) == ({"private-parent"}, [])


async def test_a_pipeline_without_the_zone_is_silent_if_another_has_it(world: World) -> None:
    select(world, "public-parent", sources=["service"], namespaces=["apps"])
    select(world, "private-parent", "inside", namespaces=["apps"])
    world.put(SERVICES, pinned("Z2"))
    await world.start()
    await after(world, minutes=1)
    assert (used(world), warnings(world)) == ({"private-parent"}, [])


async def test_a_pinned_name_gets_no_copy_in_a_parent_zone(world: World) -> None:
    select(world, "public-parent public-child")
    status = {"provider": {"data": {"hostedZoneID": "Z9"}}, "childZones": [{"domainName": "in.example.com"}]}
    world.put(ZONES, {"metadata": {"name": "public-parent", "namespace": "dns"}, "status": status})
    world.put(SERVICES, pinned("Z1"))
    await world.start()
    assert used(world) == {"public-child"}
    await after(world, (SERVICES, pinned("")), minutes=0)
    assert used(world) == {"public-child", "public-parent"}


@pytest.mark.parametrize(("pin", "private"), [("Z2", "10.9.9.9"), ("Z3", "10.1.2.3")])
@pytest.mark.spec("SRC-EP-058")
async def test_published_records_stay_with_a_warning_until_they_are_deleted(
    world: World, pin: str, private: str
) -> None:
    select(world)
    world.put(SERVICES, pinned(""))
    await world.start()
    await after(world, (SERVICES, pinned(pin, "10.9.9.9")))

    assert (addresses(world), held(world)) == ({"public-parent": ["10.1.2.3"], "private-parent": [private]}, 1)
    (public,) = (one["metadata"] for one in world.record_sets() if one["spec"]["zoneRef"]["name"] == "public-parent")
    assert f"RecordSet {public['name']} stays published" in world.notes()

    await world.delete(RECORD_SETS, "apps", public["name"])
    await after(world, minutes=0)
    assert (used(world), held(world)) == ({"private-parent"}, pin == "Z3")


async def test_a_preview_follows_a_new_pin_and_names_an_unknown_one(world: World) -> None:
    select(world, preview=True, adoption="Matching")
    world.put(SERVICES, pinned(""))
    await world.start()
    await after(world, (SERVICES, pinned("Z2")), minutes=0)
    assert (used(world), warnings(world)) == ({"private-parent"}, [])

    await after(world, (SERVICES, pinned("Z3")), minutes=0)
    omitted = world.api.read(CLUSTER_DNS_PROVIDERS, ObjectKey("", "main"))["status"]["omitted"]
    assert (used(world), [one["cause"] for one in omitted]) == (set(), ["PinnedZoneNotFound"])
