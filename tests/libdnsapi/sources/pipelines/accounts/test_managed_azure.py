"""Managed pipelines of the types azure and azure-private-dns."""

import pytest

from e2e.emulators.azure.world import CLIENT, GROUP, SUBSCRIPTION, TENANT
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES
from libdnsapi.api.externaldns.dnsprovider import ClusterDNSProviderSpec
from libdnsapi.api.externaldns.pipeline_types.azure import TYPES
from libdnsapi.api.providers.azure.identity import AZURE_IDENTITIES
from libdnsapi.api.providers.azure.resources import ZoneScope
from libdnsapi.sources.pipelines.accounts.azure import ACCOUNT
from tests.libdnsapi.sources.pipelines.accounts.managed import (
    apply,
    specs,
    started,  # noqa: F401 — a fixture
)
from tests.sources_controller.world import World

DOMAIN = "foo.example.org"
PLACE = {"azure-subscription-id": SUBSCRIPTION, "azure-resource-group": GROUP}
CONFIG = {**PLACE, "azure-tenant-id": TENANT, "azure-client-id": CLIENT}
MANAGED = {"azure-use-managed-identity": "true"}


@pytest.mark.parametrize(
    ("type_", "visibility", "kind"),
    [("azure", "Public", "dnszones"), ("azure-private-dns", "Private", "privateDnsZones")],
)
async def test_the_zones_of_the_resource_group_are_adopted_and_published_into(
    started: World,  # noqa: F811 — the fixture
    type_: str,
    visibility: str,
    kind: str,
) -> None:
    await apply(started, {"type": type_, "config": CONFIG, "zoneIDFilter": [f"/{kind}/{DOMAIN}", "/moved.example"]})
    (key,) = started.api.keys(AZURE_IDENTITIES)
    identity = started.api.read(AZURE_IDENTITIES, key)
    groups = {DOMAIN: GROUP, "filtered.example": GROUP, "moved.example": "earlier"}
    zones = [
        {"id": ZoneScope(SUBSCRIPTION, group, visibility == "Private").zone_id(name), "name": name}
        for name, group in groups.items()
    ]
    started.put(AZURE_IDENTITIES, {**identity, "status": {"zones": zones}})
    await started.settle()

    assert identity["spec"]["visibility"] == visibility
    assert identity["spec"]["credentials"] == {"secretRef": {"name": "mine", "key": "clientSecret"}}
    (zone_class,) = specs(started, ZONE_CLASSES)
    assert zone_class["parameters"].get("zoneType", "Public") == visibility
    assert zone_class["parameters"]["zoneCreationPolicy"] == "Deny"
    wanted = f"/subscriptions/{SUBSCRIPTION}/resourceGroups/{GROUP}/providers/Microsoft.Network/{kind}/{DOMAIN}"
    assert [zone["adoption"] for zone in specs(started, ZONES)] == [{"resourceID": wanted}]
    assert started.records() == {"apps/www A": ["192.0.2.1"]}


@pytest.mark.parametrize(("config", "runtime"), [(CONFIG, "WorkloadIdentity"), (PLACE | MANAGED, "ManagedIdentity")])
def test_without_a_secret_the_controller_uses_its_own_credentials(config: dict[str, str], runtime: str) -> None:
    spec = ClusterDNSProviderSpec.model_validate({"type": "azure", "config": config})
    assert ACCOUNT.identity(spec)["credentials"] == {"runtime": {"type": runtime}}
    assert list(TYPES["azure"].managed_problems(config, has_secret=False)) == []


@pytest.mark.parametrize(
    ("config", "keys"), [(PLACE, ["azure-tenant-id", "azure-client-id"]), (CONFIG | MANAGED, list(MANAGED))]
)
def test_a_secret_needs_tenant_and_client_and_no_managed_identity(config: dict[str, str], keys: list[str]) -> None:
    assert [key for key, _ in TYPES["azure"].managed_problems(config, has_secret=True)] == keys
