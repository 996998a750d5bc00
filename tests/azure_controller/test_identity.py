"""azure-identity against the emulator's token endpoints, and what people see when credentials fail."""

import base64
import logging
import re
from collections.abc import AsyncIterator
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path
from types import SimpleNamespace

import pytest
from azure.core import AzureClouds
from azure.identity import AzureAuthorityHosts
from azure.mgmt.core.tools import get_arm_endpoints
from prometheus_client import CollectorRegistry, generate_latest
from structlog.testing import capture_logs

from azure_controller import credentials
from azure_controller import identity as identities
from azure_controller.dialect import DIALECT
from azure_controller.identity import AzureIdentities
from azure_controller.main import CONTROLLER
from azure_controller.settings import CLOUDS, AzureSettings
from e2e.emulators.azure.app import serving
from e2e.emulators.azure.world import ASSERTION, CLIENT, GROUP, SECRET, SUBSCRIPTION, TENANT, World
from libdnsapi.api.meta import SECRETS, ObjectKey
from libdnsapi.api.providers.azure.identity import AzureIdentity
from libdnsapi.engine.cluster.secrets import CredentialSecret, IdentitySecrets, secret_trim
from libdnsapi.engine.context import AdapterContext
from libdnsapi.engine.errors import ServiceError
from libdnsapi.engine.identity.plan import failed
from libdnsapi.engine.rest.tokens import AccessToken
from libdnsapi.runtime.informer import Informer
from libdnsapi.testing.clock import FakeClock
from libdnsapi.testing.conformance import ProviderSetup, TestedZone
from libdnsapi.testing.items import DOMAIN, a
from libdnsapi.testing.kubernetes import FakeKubernetes
from tests.azure_controller.builders import PROFILE, PROVIDERS, alias, scope_of
from tests.series import list_series

WITH_SECRET = {"secretRef": {"name": "azure", "key": "clientSecret"}}
WORKLOAD, MANAGED = ({"runtime": {"type": kind}} for kind in ("WorkloadIdentity", "ManagedIdentity"))
STRANGE = "44444444-4444-4444-4444-444444444444"
OTHER_HOSTS = ("IDENTITY_ENDPOINT", "MSI_ENDPOINT", "AZURE_REGIONAL_AUTHORITY_NAME", "HTTP_PROXY", "HTTPS_PROXY")


def identity(namespace: str = "platform", **changes: object) -> AzureIdentity:
    spec = {"tenantID": TENANT, "subscriptionID": SUBSCRIPTION, "resourceGroup": GROUP, "clientID": CLIENT}
    spec |= {"visibility": "Public", "credentials": WITH_SECRET, **changes}
    return AzureIdentity.model_validate({"metadata": {"namespace": namespace, "name": "main"}, "spec": spec})


@dataclass
class Setting:
    world: World
    adapter: AzureIdentities
    registry: CollectorRegistry
    doubted: list[ObjectKey]

    async def condition(self, **changes: object) -> str:
        try:
            ready = (await self.adapter.check(identity(**changes))).ready
        except ServiceError as error:
            ready = failed(error)
        return f"{ready.reason}: {ready.message}"

    async def zone(self) -> TestedZone:
        adoption = {"resourceID": self.world.add_zone(DOMAIN).id}
        return await TestedZone.open(ProviderSetup(DIALECT, self.adapter.service(identity()), adoption=adoption))


@pytest.fixture
async def here(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> AsyncIterator[Setting]:
    clock, world, registry, doubted = FakeClock(), World(throttles=False), CollectorRegistry(), []
    kubernetes = FakeKubernetes(clock=clock)
    secrets = Informer(kubernetes, SECRETS, CredentialSecret, trim=secret_trim(()))
    data = {"clientSecret": base64.b64encode(f"{SECRET}\n".encode()).decode()}
    secrets.store.observe(
        kubernetes.seed(SECRETS, {"metadata": {"namespace": "platform", "name": "azure"}, "data": data})
    )
    context = AdapterContext(
        IdentitySecrets({"platform": secrets}, "Azure"), clock, registry, lambda: None, doubted.append
    )
    (tmp_path / "token").write_text(ASSERTION)
    async with serving(world) as addresses:
        for name in OTHER_HOSTS:
            monkeypatch.delenv(name, raising=False)
        monkeypatch.setenv("AZURE_POD_IDENTITY_AUTHORITY_HOST", addresses.http)
        for name, value in {"FEDERATED_TOKEN_FILE": str(tmp_path / "token"), "TENANT_ID": TENANT}.items():
            monkeypatch.setenv(f"AZURE_{name}", value)
        monkeypatch.setenv("AZURE_AUTHORITY_HOST", addresses.login)
        settings = AzureSettings(
            api_url=addresses.http,
            login_url=addresses.login,
            runtime_identity_namespaces=("platform",),
            allowed_principals=(CLIENT, "self"),
            _cli_parse_args=False,
        )
        adapter = AzureIdentities(settings.model_copy(update={"zone_limit_percent": 10**6}), context)
        with addresses.trusted():
            yield Setting(world, adapter, registry, doubted)
        await adapter.aclose()


@pytest.mark.parametrize(
    ("changes", "sent"),
    [
        ({}, {"client_secret": SECRET, "scope": "https://management.azure.com/.default"}),
        ({"credentials": WORKLOAD}, {"client_assertion": ASSERTION, "client_id": CLIENT}),
        ({"credentials": MANAGED}, {"resource": "https://management.azure.com", "client_id": CLIENT}),
        ({"credentials": MANAGED, "clientID": None, "tenantID": None}, {"resource": "https://management.azure.com"}),
    ],
)
async def test_each_kind_of_credentials_gets_one_token(here: Setting, changes: dict, sent: dict) -> None:
    assert await here.condition(**changes) == await here.condition(**changes) == "Ready: The credentials work"
    (login,) = here.world.logins
    assert login.items() >= sent.items()


@pytest.mark.parametrize(
    ("changes", "revoked", "begins"),
    [
        ({}, True, "ProviderAccessDenied: The client secret is wrong or was revoked (AADSTS7000215); put"),
        ({"credentials": WORKLOAD}, True, "ProviderAccessDenied: No federated credential matches"),
        ({"credentials": MANAGED}, True, "CredentialUnavailable: The node has no such managed identity"),
        ({"tenantID": STRANGE}, False, "ProviderAccessDenied: The tenant does not exist"),
        ({"clientID": STRANGE}, False, "ProviderAccessDenied: The tenant has no such application"),
        ({"subscriptionID": STRANGE}, False, "ProviderAccessDenied: Azure does not know the subscription"),
        ({"resourceGroup": "grüppe(1)"}, False, "ProviderAccessDenied: The resource group does not exist"),
    ],
)
async def test_the_condition_names_the_cause(here: Setting, changes: dict, begins: str, *, revoked: bool) -> None:
    here.world.revoked = revoked
    assert (await here.condition(**changes)).startswith(begins)


async def test_a_pod_without_workload_identity_says_which_label_it_needs(
    here: Setting, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.delenv("AZURE_FEDERATED_TOKEN_FILE")
    assert "azure.workload.identity/use" in await here.condition(credentials=WORKLOAD)


async def test_roles_on_single_zones_are_enough(here: Setting) -> None:
    here.world.may_list_zones = False
    assert (await here.condition()).startswith("Ready: The credentials work but may not list zones")


async def test_a_denied_discovery_names_the_permission(here: Setting) -> None:
    here.world.may_list_zones = False
    checked = await here.adapter.check(identity(zoneDiscovery={"enabled": True}))
    assert "perform action 'Microsoft.Network/dnsZones/read' over scope …" in checked.listing_error.message


@pytest.mark.parametrize(
    ("refused", "reason"),
    [
        (identity("tenant", credentials=WORKLOAD), "DeniedByPolicy"),
        (identity(credentials=MANAGED, clientID=STRANGE), "DeniedByPolicy"),
        (identity(credentials={}), "InvalidCredentialSource"),
        (identity(tenantID=None), "InvalidCredentialSource"),
    ],
)
async def test_a_refused_identity_gets_no_service_even_to_clean_up(
    here: Setting, refused: AzureIdentity, reason: str
) -> None:
    assert here.adapter.refusal(refused).reason == reason
    with pytest.raises(ServiceError, match="not accepted"):
        here.adapter.service(refused, cleanup=True)


async def test_discovery_lists_the_zones_of_one_visibility(here: Setting, monkeypatch: pytest.MonkeyPatch) -> None:
    for number in range(120):
        here.world.add_zone(f"z{number:03}.example.org", private=True)
    here.world.add_zone(DOMAIN, private=True)
    here.world.add_zone("a.example.org")
    monkeypatch.setattr(identities, "MAX_DISCOVERED", 110)
    wanted = identity(visibility="Private", zoneDiscovery={"enabled": True, "domains": ["example.org"]})
    status = (await here.adapter.check(wanted)).status

    assert [zone.id for zone in status.zones] == [
        scope_of(private=True).zone_id(f"z{n:03}.example.org") for n in range(110)
    ]
    assert status.zones_truncated


@pytest.mark.parametrize(
    ("name", "cloud", "login"),
    [
        ("Public", AzureClouds.AZURE_PUBLIC_CLOUD, AzureAuthorityHosts.AZURE_PUBLIC_CLOUD),
        ("USGovernment", AzureClouds.AZURE_US_GOVERNMENT, AzureAuthorityHosts.AZURE_GOVERNMENT),
        ("China", AzureClouds.AZURE_CHINA_CLOUD, AzureAuthorityHosts.AZURE_CHINA),
    ],
)
def test_each_cloud_has_the_addresses_of_azures_sdk(name: str, cloud: AzureClouds, login: str) -> None:
    ours, theirs = AzureSettings(_cli_parse_args=False).cloud(name), get_arm_endpoints(cloud)
    assert ours == CLOUDS[name]
    assert (ours.login, ours.api) == (f"https://{login}", theirs["resource_manager"].rstrip("/"))
    assert [f"{ours.audience}/.default"] == theirs["credential_scopes"]


async def test_a_token_that_expires_during_a_bulk_shows_no_failure(here: Setting) -> None:
    world, items = await here.zone(), [a(f"n{number}") for number in range(30)]
    # The first token ends with the tenth record set.
    here.world.tokens = dict.fromkeys(here.world.tokens, 10)
    here.world.monotonic = lambda: here.world.calls["CreateRecordSet"]
    await world.set_items(*items)
    await world.run()

    world.check_programmed(*items)
    assert (here.world.statuses[401], len(here.world.logins), here.doubted) == (1, 2, [])
    assert [event.reason for event in world.events if event.type == "Warning"] == []
    assert b"AccessDenied" not in generate_latest(here.registry)


async def test_failures_say_what_happened_and_show_no_secret_or_id(
    here: Setting, caplog: pytest.LogCaptureFixture
) -> None:
    caplog.set_level(logging.DEBUG)
    shown: list[object] = []
    with capture_logs() as logs:
        world = await here.zone()
        await world.stranger_puts(alias("taken"))

        async def said(item: dict) -> str:
            world.claim(item["recordSetName"])
            await world.set_items(item)
            for _ in range(3):
                world.clock.jump(min(await world.step(), world.settings.retry_first))
            shown.append(world.unit.status.to_json())
            return f"{world.programmed(item['recordSetName'])}: {world.message(item['recordSetName'])}"

        assert "already has A (value not shown)" in await said(a("taken"))
        assert "alias to trafficmanagerprofiles/shop" in world.offered("taken")
        assert "The referenced resource '…' was not found" in await said(
            alias("a", f"{PROVIDERS}/dnszones/{DOMAIN}/A/no")
        )
        for generation, target in enumerate((PROFILE, f"{PROFILE}2"), 1):
            await said({**alias("edited", target), "observedGeneration": generation})
        assert "trafficmanagerprofiles/shop2" in str(world.events)
        here.world.may_write = False
        assert re.search("ProviderAccessDenied: Azure denies.*dnsZones/write.*; assign the role", await said(a("b")))
        secrets = [SECRET, SUBSCRIPTION, TENANT, CLIENT, *here.world.tokens]
        here.world.revoked, here.world.tokens = True, {}
        assert "ProviderAccessDenied: The client secret is wrong or was revoked" in await said(a("c"))

    assert ObjectKey("platform", "main") in here.doubted
    text = str([shown, world.events, logs, caplog.text, generate_latest(here.registry), world.provider.service])
    assert [secret for secret in secrets if secret in text] == []


async def test_the_series_of_an_identity_end_with_it(here: Setting) -> None:
    await here.adapter.check(identity())
    assert {"azure_api_calls", "azure_budget_wait_seconds"} <= list_series(here.registry, "platform/")
    here.adapter.release(identity().key)
    assert list_series(here.registry, "platform/") == set()


@pytest.mark.parametrize(("kind", "hours"), [(MANAGED, 5), (MANAGED, -5), (WORKLOAD, 5), (WITH_SECRET, 5)])
async def test_the_lifetime_of_a_token_does_not_depend_on_the_date_of_the_node(
    here: Setting, monkeypatch: pytest.MonkeyPatch, kind: dict[str, object], hours: int
) -> None:
    true_date = datetime.now(UTC) + timedelta(hours=hours)
    monkeypatch.setattr("e2e.emulators.azure.login.time", SimpleNamespace(time=true_date.timestamp))
    monkeypatch.setattr(credentials, "_TRUE_DATE", SimpleNamespace())  # so that other tests get the original back
    CONTROLLER.use_date(lambda: true_date)
    fetch, lifetimes = credentials.Login.fetch, []

    async def note_lifetime(login: credentials.Login) -> AccessToken:
        token = await fetch(login)
        lifetimes.append(token.lifetime.total_seconds())
        return token

    monkeypatch.setattr(credentials.Login, "fetch", note_lifetime)
    await here.condition(credentials=kind)
    assert lifetimes == [pytest.approx(here.world.token_seconds, abs=60)]
