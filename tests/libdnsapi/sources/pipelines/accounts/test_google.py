"""Managed pipelines at Google Cloud DNS."""

import pytest

from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS, DNS_PROVIDERS
from libdnsapi.api.providers.google.identity import GOOGLE_IDENTITIES
from tests.sources_controller.world import World

ACCOUNT = "dns@acme-dns-prod.iam.gserviceaccount.com"


@pytest.mark.parametrize(
    ("config", "fields", "parameters"),
    [
        ({}, {"visibility": "Public"}, {}),
        (
            {"google-zone-visibility": "private", "google-impersonate-service-account": ACCOUNT},
            {"visibility": "Private", "impersonate": {"serviceAccount": ACCOUNT}},
            {"zoneType": "Private"},
        ),
    ],
)
async def test_the_zones_of_a_project_are_only_adopted(
    world: World, config: dict[str, str], fields: dict[str, object], parameters: dict[str, str]
) -> None:
    await world.delete(CLUSTER_DNS_PROVIDERS, "", "main")
    await world.start()
    spec = {"type": "google", "credentialsRef": {"name": "mine"}, "config": {"google-project": "acme-dns", **config}}
    world.put(DNS_PROVIDERS, {"metadata": {"namespace": "apps", "name": "foo"}, "spec": spec})
    await world.settle()
    (identity,) = (world.api.read(GOOGLE_IDENTITIES, key) for key in world.api.keys(GOOGLE_IDENTITIES))
    found = {"id": "42", "name": "foo.example.org", "managedZone": "foo"}
    world.put(GOOGLE_IDENTITIES, {**identity, "status": {"zones": [found]}})
    await world.settle()

    (zone_class,), (zone,) = (
        [world.api.read(resource, key)["spec"] for key in world.api.keys(resource) if key.namespace == "apps"]
        for resource in (ZONE_CLASSES, ZONES)
    )
    assert identity["spec"] == {
        "projectID": "acme-dns",
        "credentials": {"secretRef": {"name": "mine", "key": "key.json"}},
        "zoneDiscovery": {"enabled": True},
        **fields,
    }
    assert zone_class["parameters"] == {"zoneCreationPolicy": "Deny", "zoneDeletionPolicy": "Retain", **parameters}
    assert zone["adoption"] == {"managedZoneID": "42"}


@pytest.mark.parametrize(
    ("entry", "adoptions"),
    [
        ("corp-blue", [{"managedZone": "corp-blue"}]),
        ("blue", [{"managedZone": "corp-blue"}]),
        ("42", [{"managedZoneID": "42"}]),
    ],
)
async def test_the_zone_id_filter_takes_names_and_numbers(world: World, entry: str, adoptions: list[object]) -> None:
    await world.delete(CLUSTER_DNS_PROVIDERS, "", "main")
    await world.start()
    spec = {"type": "google", "credentialsRef": {"name": "mine"}, "config": {"google-project": "acme-dns"}}
    metadata = {"namespace": "apps", "name": "foo"}
    world.put(DNS_PROVIDERS, {"metadata": metadata, "spec": {**spec, "zoneIDFilter": [entry]}})
    await world.settle()
    (identity,) = (world.api.read(GOOGLE_IDENTITIES, key) for key in world.api.keys(GOOGLE_IDENTITIES))
    names = {"41": "corp-green", "42": "corp-blue"}
    found = [{"id": id_, "name": "foo.example.org", "managedZone": name} for id_, name in names.items()]
    world.put(GOOGLE_IDENTITIES, {**identity, "status": {"zones": found}})
    await world.settle()

    zones = [world.api.read(ZONES, key) for key in world.api.keys(ZONES) if key.namespace == "apps"]
    assert [one["spec"]["adoption"] for one in zones] == adoptions
