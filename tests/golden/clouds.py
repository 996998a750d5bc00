"""The providers that 0.3.0 added. Their emulators run in a thread, so that tests can write as a stranger."""

import asyncio
import threading
from collections.abc import Iterator
from contextlib import AbstractAsyncContextManager, AsyncExitStack, closing, contextmanager
from copy import deepcopy
from dataclasses import replace
from typing import ClassVar, Self
from urllib.parse import urlsplit

from e2e import releases
from e2e.emulators.azure import app as azure_app
from e2e.emulators.azure import world as azure
from e2e.emulators.bridge import app as bridge_app
from e2e.emulators.bridge import world as bridge
from e2e.emulators.google import app as google_app
from e2e.emulators.google import world as google
from e2e.emulators.google.tokens import key_file
from e2e.emulators.program import HOST
from e2e.kube import Document
from e2e.stack.services import Service
from e2e.stack.stack import Stack
from tests.azure_controller.builders import PROFILE
from tests.golden.backends import Backend, with_options
from tests.golden.cluster import claim


class Google(Backend):
    service, identity_kind = releases.OPTIONAL["google"], "GoogleIdentity"
    specials = (claim("special", ttl=1),)

    @contextmanager
    def running(self) -> Iterator[Self]:
        self.world, self.secret = google.World(), key_file()
        if self.variant == "private":
            self.world.add_zone("inside", self.domain, visibility="private")
            self.zone_adoption = {"managedZone": "inside"}
        with in_a_thread(google_app.serving(self.world)) as url:
            self.port = urlsplit(url).port
            yield self

    def identity(self, port: int) -> Document:
        return {"projectID": google.PROJECT, **_access(self)}

    def connect(self, stack: Stack, port: int) -> Stack:
        options = google_app.controller_options(f"http://{HOST}:{port}").items()
        stack = with_options(stack, self.service, *(f"--{name.replace('_', '-')}={value}" for name, value in options))
        return _with_variables(stack, self.service, GCE_METADATA_HOST=f"{HOST}:{self.port}")

    def put(self, name: str, address: str) -> Document:
        (zone,), fqdn = self.world.zones.values(), f"{name}.{self.domain}."
        zone.record_sets[fqdn, "A"] = {"name": fqdn, "type": "A", "ttl": 300, "rrdatas": [address]}
        zone.changes.append({"id": str(len(zone.changes)), "status": "done"})
        return {"enabled": True}

    def zone(self) -> Document:
        (zone,) = self.world.zones.values()
        return deepcopy({"body": zone.body, "changes": zone.changes, "records": list(zone.record_sets.values())})

    def changes(self) -> int:
        return sum(count for name, count in dict(self.world.calls).items() if name.endswith((".create", ".delete")))

    def reads(self) -> int:
        return self.world.calls["resourceRecordSets.list"]

    @staticmethod
    def is_change(request: bytes) -> bool:
        return request.startswith(b"POST") and b"/changes" in request.partition(b"\r\n")[0]


class PrivateGoogle(Google):
    variant = "private"
    parameters: ClassVar[Document] = {"zoneType": "Private"}


class Azure(Backend):
    service, identity_kind = releases.OPTIONAL["azure"], "AzureIdentity"
    secret = azure.SECRET
    specials = (claim("special", ttl=0, options={"alias": {"resourceID": PROFILE}}),)
    _ttl, _addresses = "TTL", "ARecords"

    @contextmanager
    def running(self) -> Iterator[Self]:
        self.world = azure.World(throttles=False)
        if self.variant == "private":
            self.zone_adoption = {"resourceID": self.world.add_zone(self.domain, private=True).id}
        with in_a_thread(azure_app.serving(self.world)) as self.urls:
            self.port = urlsplit(self.urls.http).port
            yield self

    def identity(self, port: int) -> Document:
        ids = {"tenantID": azure.TENANT, "subscriptionID": azure.SUBSCRIPTION, "clientID": azure.CLIENT}
        return {**ids, "resourceGroup": azure.GROUP, **_access(self)}

    def connect(self, stack: Stack, port: int) -> Stack:
        authority = stack.layout.directory / "azure.pem"
        authority.write_text(self.urls.authority)
        stack = with_options(stack, self.service, f"--api-url=http://{HOST}:{port}", f"--login-url={self.urls.login}")
        return _with_variables(
            stack, self.service, SSL_CERT_FILE=str(authority), AZURE_POD_IDENTITY_AUTHORITY_HOST=self.urls.http
        )

    def put(self, name: str, address: str) -> Document:
        (zone,) = self.world.zones.values()
        zone.store(name, "A", {self._ttl: 300, self._addresses: [{"ipv4Address": address}]})
        return {"enabled": True}

    def zone(self) -> Document:
        (zone,) = self.world.zones.values()
        return deepcopy({"private": zone.private, "tags": zone.tags, "records": list(zone.sets.values())})

    def ttls(self) -> dict[str, int]:
        return {one["name"]: one["properties"].get(self._ttl) for one in self.zone()["records"]}

    def changes(self) -> int:
        return sum(count for name, count in dict(self.world.calls).items() if not name.startswith(("List", "Get")))

    def reads(self) -> int:
        return self.world.calls["ListRecordSets"]

    @staticmethod
    def is_change(request: bytes) -> bool:
        return request.startswith((b"PUT ", b"DELETE "))


class PrivateAzure(Azure):
    variant, specials = "private", ()
    parameters: ClassVar[Document] = {"zoneType": "Private"}
    _ttl, _addresses = "ttl", "aRecords"


class Bridge(Backend):
    """A webhook provider that raises low TTLs."""

    service, identity_kind, instance = releases.OPTIONAL["bridge"], "BridgeIdentity", "home"
    specials = (claim("special", "TXT", ttl=1, txt={"values": ["v=spf1 -all"]}),)
    stores_refusals = False
    min_ttl = 30

    @property
    def values(self) -> Document:
        webhook = {"image": {"repository": "not-pulled", "tag": "v1"}, "port": self.port}
        return {"enabled": True, "instances": {self.instance: {"identityNamespaces": ["platform"], "webhook": webhook}}}

    @contextmanager
    def running(self) -> Iterator[Self]:
        self.world = bridge.World(min_ttl=self.min_ttl)
        self.world.add_zone(self.domain)
        with in_a_thread(bridge_app.serving(self.world)) as url:
            self.port = urlsplit(url).port
            yield self

    def identity(self, port: int) -> Document:
        witness = {"name": bridge.WITNESS, "type": "TXT"}
        types = ["A", "AAAA", "CNAME", "TXT", "MX", "NS", "SRV"]
        return {"instance": self.instance, "zones": [{"domain": self.domain, "witness": witness}], "types": types}

    def connect(self, stack: Stack, port: int) -> Stack:
        return with_options(stack, self.service, f"--webhook-url=http://{HOST}:{port}")

    def put(self, name: str, address: str) -> Document:
        self.world.put(f"{name}.{self.domain}", "A", [address])
        return {"enabled": True}

    def zone(self) -> Document:
        return deepcopy({"minTTL": self.min_ttl, "records": list(self.world.records.values())})

    def ttls(self) -> dict[str, int]:
        return {one["dnsName"].partition(".")[0]: one["recordTTL"] for one in self.zone()["records"]}

    def changes(self) -> int:
        return self.world.calls["POST /records"]

    def reads(self) -> int:
        return self.world.lists

    @staticmethod
    def is_change(request: bytes) -> bool:
        return request.startswith(b"POST /records")


def _access(backend: Backend) -> Document:
    reference = {"name": backend.name(), "key": "secret"}
    return {"visibility": backend.parameters.get("zoneType", "Public"), "credentials": {"secretRef": reference}}


def _with_variables(stack: Stack, service: Service, **variables: str) -> Stack:
    return replace(stack, runner=replace(stack.runner, variables={**stack.runner.variables, service.name: variables}))


@contextmanager
def in_a_thread[T](serving: AbstractAsyncContextManager[T]) -> Iterator[T]:
    with closing(asyncio.new_event_loop()) as loop:
        served, thread = AsyncExitStack(), threading.Thread(target=loop.run_forever, daemon=True)
        addresses = loop.run_until_complete(served.enter_async_context(serving))
        thread.start()
        try:
            yield addresses
        finally:
            loop.call_soon_threadsafe(loop.stop)
            thread.join()
            loop.run_until_complete(served.aclose())
