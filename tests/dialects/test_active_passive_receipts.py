"""Each cloud's emulator keeps a full page of receipts. A rebuilt cluster finds the zone by its domain or by its id."""

from dataclasses import replace
from pathlib import Path

import pytest

from azure_controller.dialect import DIALECT as AZURE
from azure_controller.dialect import AzureDialect
from e2e.emulators.route53.launch import emulator
from google_controller.dialect import DIALECT as GOOGLE
from libdnsapi.testing.conformance import ProviderSetup
from route53_controller.dialect import ROUTE53
from route53_controller.service import Route53Service
from tests.azure_controller import builders as azure
from tests.cloudflare_controller import builders as cloudflare
from tests.dialects.active_passive_receipts import check_full_page, count_pages_of_rebuild
from tests.google_controller.builders import google
from tests.route53_controller.aws.adapter import Adapter

pytestmark = pytest.mark.slow


async def test_route53_keeps_a_full_page(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    with emulator(tmp_path) as remote:
        remote.settings(insyncDelaySeconds=0, respellValues=True)
        for service in ("ROUTE_53", "STS"):
            monkeypatch.setenv(f"AWS_ENDPOINT_URL_{service}", remote.http)
        monkeypatch.setenv("AWS_EC2_METADATA_DISABLED", "true")
        adapter = Adapter(remote)
        try:
            setup = ProviderSetup(ROUTE53, Route53Service(adapter.client()))
            await check_full_page(setup, lambda zone_id: {"hostedZoneId": zone_id})
        finally:
            await adapter.connections.aclose()


async def test_cloudflare_keeps_a_full_page() -> None:
    emulated = cloudflare.without_sockets()
    emulated.world.zones.clear()
    emulated.world.respells = True
    await check_full_page(ProviderSetup(cloudflare.DIALECT, emulated.service), lambda zone_id: {"zoneID": zone_id})


async def test_google_keeps_a_full_page() -> None:
    async with google() as emulated:

        def adopt_by_name(_zone_id: str) -> dict[str, str]:
            (zone,) = emulated.world.zones.values()
            return {"managedZone": zone.body["name"]}

        # A takeover is pending here when its receipt is written. Until it ends, the old receipt fills the first page.
        await check_full_page(ProviderSetup(GOOGLE, emulated.service()), adopt_by_name, rebuilt_pages=2)


async def test_azure_keeps_a_full_page_and_ignores_the_case_of_the_id() -> None:
    emulated = azure.without_sockets()
    emulated.world.zones.clear()
    adoption = {"resourceID": emulated.zone.id.replace("dnszones", "dnsZones").replace("example.com", "Example.com")}
    await check_full_page(ProviderSetup(AZURE, emulated.service), lambda _: adoption, size=40)


async def test_the_pages_fit_the_national_clouds_of_azure() -> None:
    emulated = azure.without_sockets()
    emulated.world.zones.clear()
    emulated.world.is_national = True
    setup = ProviderSetup(AZURE, emulated.service)
    assert await count_pages_of_rebuild(setup, setup, 42) == (2, 2)


class DialectWithLongPages(AzureDialect):
    """As in 0.8.0."""

    traits = replace(AZURE.traits, longest_text=2048)


async def test_a_long_page_of_an_earlier_release_still_opens_at_azure() -> None:
    emulated = azure.without_sockets()
    emulated.world.zones.clear()
    released, present = (ProviderSetup(dialect, emulated.service) for dialect in (DialectWithLongPages(), AZURE))
    assert await count_pages_of_rebuild(released, present, 80) == (1, 2)
