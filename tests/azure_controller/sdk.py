"""The emulator on a socket, with Azure's own SDK as its second client."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from typing import Any

import aiohttp
import dns.rdata
from azure.core.pipeline.policies import SansIOHTTPPolicy
from azure.mgmt.dns import models as public_models
from azure.mgmt.dns.aio import DnsManagementClient
from azure.mgmt.privatedns import models as private_models
from azure.mgmt.privatedns.aio import PrivateDnsManagementClient

from e2e.emulators.azure.app import serving
from e2e.emulators.azure.world import GROUP, SUBSCRIPTION, World
from libdnsapi.engine.adapter import RecordKey, RecordSet
from libdnsapi.engine.rest.client import RestClient
from libdnsapi.testing.items import DOMAIN
from tests.azure_controller.builders import Azure, RacingClock, service_with


@dataclass
class Sdk:
    """Azure's own client. It builds requests from its models, and shares no code with the adapter."""

    client: DnsManagementClient | PrivateDnsManagementClient
    private: bool

    def address(self, key: RecordKey) -> dict[str, str]:
        name = key.name.removesuffix(DOMAIN)[:-1] or "@"
        zone = {"private_zone_name" if self.private else "zone_name": DOMAIN}
        return {"resource_group_name": GROUP, **zone, "relative_record_set_name": name, "record_type": key.type}

    def model(self, record_set: RecordSet) -> object:
        models, type_ = private_models if self.private else public_models, record_set.key.type
        kind = getattr(models, f"{type_.title()}Record")
        records = [kind(**_fields(dns.rdata.from_text("IN", type_, text))) for text in record_set.values]
        content = {"cname_record": records[0]} if type_ == "CNAME" else {f"{type_.lower()}_records": records}
        if self.private:
            return models.RecordSet(properties=models.RecordSetProperties(ttl=record_set.ttl, **content))
        return models.RecordSet(ttl=record_set.ttl, **content)

    async def put(self, _zone_id: str, record_set: RecordSet) -> None:
        await self.client.record_sets.create_or_update(
            **self.address(record_set.key), parameters=self.model(record_set)
        )

    async def remove(self, _zone_id: str, key: RecordKey) -> None:
        await self.client.record_sets.delete(**self.address(key))


def _fields(r: Any) -> dict[str, object]:  # noqa: ANN401 — any of dnspython's records
    def name(target: dns.name.Name) -> str:
        return target.to_text(omit_final_dot=True) if len(target) > 1 else "."

    return {
        "A": lambda: {"ipv4_address": r.address},
        "AAAA": lambda: {"ipv6_address": r.address},
        "CAA": lambda: {"flags": r.flags, "tag": r.tag.decode(), "value": r.value.decode()},
        "CNAME": lambda: {"cname": name(r.target)},
        "MX": lambda: {"preference": r.preference, "exchange": name(r.exchange)},
        "NS": lambda: {"nsdname": name(r.target)},
        "PTR": lambda: {"ptrdname": name(r.target)},
        "SRV": lambda: {"priority": r.priority, "weight": r.weight, "port": r.port, "target": name(r.target)},
        "TXT": lambda: {"value": [each.decode() for each in r.strings]},
    }[r.rdtype.name]()


@asynccontextmanager
async def with_sockets(*, private: bool = False) -> AsyncIterator[tuple[Azure, Sdk]]:
    world = World(throttles=False)
    token, kind = world.issue(), PrivateDnsManagementClient if private else DnsManagementClient
    options = {"authentication_policy": SansIOHTTPPolicy(), "headers": {"Authorization": f"Bearer {token}"}}
    async with (
        serving(world) as addresses,
        aiohttp.ClientSession() as session,
        kind(object(), SUBSCRIPTION, base_url=addresses.http, retry_total=0, **options) as client,
    ):
        service = service_with(
            RestClient, RacingClock(), private=private, session=session, url=addresses.http, token=token
        )
        yield Azure(world, world.add_zone(DOMAIN, private=private), service), Sdk(client, private)
