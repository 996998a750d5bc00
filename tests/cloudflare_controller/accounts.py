"""Identities at an emulated Cloudflare, and a zone that is adopted there."""

import base64
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field

from prometheus_client import CollectorRegistry

from cloudflare_controller.identity import CloudflareIdentities
from cloudflare_controller.settings import CloudflareSettings
from e2e.emulators.cloudflare.app import serving
from e2e.emulators.cloudflare.records import Record
from e2e.emulators.cloudflare.world import World
from libdnsapi.api.meta import SECRETS, JsonObject
from libdnsapi.api.providers.cloudflare.identity import CloudflareIdentity, CloudflareIdentityStatus
from libdnsapi.engine.cluster.secrets import CredentialSecret, IdentitySecrets, secret_trim
from libdnsapi.engine.context import AdapterContext
from libdnsapi.engine.identity.adapter import CheckedCredentials
from libdnsapi.runtime.informer import Informer
from libdnsapi.testing.clock import FakeClock
from libdnsapi.testing.conformance import ProviderSetup, TestedZone
from libdnsapi.testing.items import item
from libdnsapi.testing.kubernetes import FakeKubernetes
from tests.cloudflare_controller.builders import ACCOUNT, DIALECT, DOMAIN, TOKEN, Cloudflare, without_sockets

OTHER = "b" * 32


def identity(account: str | None = None, status: CloudflareIdentityStatus | None = None) -> CloudflareIdentity:
    spec = {"accessToken": {"secretRef": {"name": "cloudflare", "key": "api-token"}}}
    found = CloudflareIdentity.model_validate(
        {
            "metadata": {"namespace": "platform", "name": "main", "uid": "1", "generation": 1},
            "spec": spec | ({"accountID": account} if account else {}),
        }
    )
    return found.model_copy(update={"status": status}) if status else found


@dataclass
class Setting:
    world: World
    adapter: CloudflareIdentities
    registry: CollectorRegistry = field(default_factory=CollectorRegistry)

    async def check(self, account: str | None = None) -> CheckedCredentials:
        return await self.adapter.check(identity(account))

    def ends(self) -> float | None:
        labels = {"identity": "platform/main"}
        return self.registry.get_sample_value("cloudflare_token_expiry_timestamp_seconds", labels)


@asynccontextmanager
async def setting() -> AsyncIterator[Setting]:
    clock, world, registry = FakeClock(), World(), CollectorRegistry()
    kubernetes = FakeKubernetes(clock=clock)
    secrets = Informer(kubernetes, SECRETS, CredentialSecret, trim=secret_trim(()))
    data = {"api-token": base64.b64encode(f"{TOKEN}\n".encode()).decode()}
    secrets.store.observe(
        kubernetes.seed(SECRETS, {"metadata": {"namespace": "platform", "name": "cloudflare"}, "data": data})
    )
    context = AdapterContext(
        IdentitySecrets({"platform": secrets}, "Cloudflare"), clock, registry, lambda: None, lambda _: None
    )
    async with serving(world) as url:
        settings = CloudflareSettings(api_url=url, request_burst=100, _cli_parse_args=False)  # type: ignore[call-arg]
        adapter = CloudflareIdentities(settings, context)
        try:
            yield Setting(world, adapter, registry)
        finally:
            await adapter.aclose()


@dataclass
class Adopted:
    """A zone that exists at Cloudflare, and a Zone that adopts it."""

    cf: Cloudflare
    world: TestedZone

    async def publish(self, *items: JsonObject) -> None:
        await self.world.set_items(*items)
        await self.world.run()

    def contents(self) -> list[tuple[str, str]]:
        return sorted((record["type"], record["content"]) for record in self.cf.zone.records.values())


async def adopted(*records: Record, domain: str = DOMAIN) -> Adopted:
    cf = without_sockets()
    cf.world.zones.clear()
    cf.zone = cf.world.add_zone(domain, ACCOUNT)
    for record in records:
        cf.world.put(cf.zone, **{"ttl": 300, **record})
    return Adopted(
        cf, await TestedZone.open(ProviderSetup(DIALECT, cf.service, domain, adoption={"zoneID": cf.zone.id}))
    )


def delegation(name: str, server: str, generation: int = 1) -> JsonObject:
    return item(name, "NS", generation=generation, content={"ttl": 300, "ns": {"nameServers": [server]}})
