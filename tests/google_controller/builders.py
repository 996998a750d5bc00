"""An emulated Google with our adapter in front of it, and Google's own client as the stranger."""

import asyncio
import base64
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from functools import cached_property
from ssl import SSLContext
from typing import Any

import httplib2
from google.oauth2.credentials import Credentials
from google_auth_httplib2 import AuthorizedHttp
from googleapiclient.discovery import build
from prometheus_client import CollectorRegistry

from e2e.emulators.google.app import controller_options, serving
from e2e.emulators.google.tokens import key_file
from e2e.emulators.google.world import PROJECT, World
from google_controller.identity import GoogleIdentities
from google_controller.service import GoogleService
from google_controller.settings import GoogleSettings
from libdnsapi.api.meta import SECRETS, ObjectKey
from libdnsapi.api.providers.google.identity import GoogleIdentity
from libdnsapi.engine.adapter import RecordKey, RecordSet
from libdnsapi.engine.budget.bucket import RateLimit
from libdnsapi.engine.cluster.secrets import CredentialSecret, IdentitySecrets, secret_trim
from libdnsapi.engine.context import AdapterContext
from libdnsapi.runtime.informer import Informer
from libdnsapi.testing.clock import FakeClock
from libdnsapi.testing.kubernetes import FakeKubernetes

SPEC = {"projectID": PROJECT, "credentials": {"secretRef": {"name": "dns-key", "key": "key.json"}}}
RUNTIME = {"runtime": {}}
PLENTY = 10**6


def identity(**spec: object) -> GoogleIdentity:
    metadata = {"namespace": "platform", "name": "account", "uid": "1", "generation": 1}
    return GoogleIdentity.model_validate({"metadata": metadata, "spec": SPEC | spec})


@dataclass
class Google:
    world: World
    url: str
    clock: FakeClock
    adapter: GoogleIdentities
    doubted: list[ObjectKey]
    _connection: httplib2.Http = field(default_factory=lambda: httplib2.Http(proxy_info=None))

    def service(self, **spec: object) -> GoogleService:
        return self.adapter.service(identity(**spec))

    @cached_property
    def sdk(self) -> Any:  # noqa: ANN401 — it has no types
        http = AuthorizedHttp(Credentials(self.world.issue("stranger")), self._connection)
        return build("dns", "v1", http=http, client_options={"api_endpoint": f"{self.url}/"}, static_discovery=True)

    async def listed(self, zone_id: str, key: RecordKey) -> list[dict[str, Any]]:
        """Return what Google's client finds at a name and type."""
        request = self.sdk.resourceRecordSets().list(project=PROJECT, managedZone=zone_id, name=f"{key.name}.")
        return [each for each in (await asyncio.to_thread(request.execute))["rrsets"] if each["type"] == key.type]

    async def change(self, zone_id: str, **body: object) -> dict[str, Any]:
        request = self.sdk.changes().create(project=PROJECT, managedZone=zone_id, body=body)
        return await asyncio.to_thread(request.execute)

    async def put(self, zone_id: str, record_set: RecordSet) -> None:
        key = record_set.key
        new = {"name": f"{key.name}.", "type": key.type, "ttl": record_set.ttl, "rrdatas": record_set.values}
        await self.change(zone_id, deletions=await self.listed(zone_id, key), additions=[new])

    async def remove(self, zone_id: str, key: RecordKey) -> None:
        await self.change(zone_id, deletions=await self.listed(zone_id, key))

    def close(self) -> None:
        self._connection.close()


@asynccontextmanager
async def google(key: str = "", tls: SSLContext | None = None, **settings: object) -> AsyncIterator[Google]:
    """Serve an emulator. `key` is the content of the identity's Secret. Impersonation needs `tls`."""
    clock, world, doubted = FakeClock(), World(), list[ObjectKey]()
    kubernetes = FakeKubernetes(clock=clock)
    secrets = Informer(kubernetes, SECRETS, CredentialSecret, trim=secret_trim(()))
    data = {"key.json": base64.b64encode((key or key_file()).encode()).decode()}
    secret = {"metadata": {"namespace": "platform", "name": "dns-key"}, "data": data}
    secrets.store.observe(kubernetes.seed(SECRETS, secret))
    known = IdentitySecrets({"platform": secrets}, "Cloud DNS")
    context = AdapterContext(known, clock, CollectorRegistry(), lambda: None, doubted.append)
    async with serving(world) as url, serving(world, tls=tls) as secure:
        options = controller_options(url) | {"impersonation_url": controller_options(secure)["impersonation_url"]}
        adapter = GoogleIdentities(GoogleSettings(**(options | settings)), context)
        adapter.budget(f"{PROJECT} platform", "platform/account", RateLimit(PLENTY, PLENTY))
        found = Google(world, url, clock, adapter, doubted)
        try:
            yield found
        finally:
            found.close()
            await adapter.aclose()
