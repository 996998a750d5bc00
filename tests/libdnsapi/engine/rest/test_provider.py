"""The REST parts with a provider unlike Cloudflare: no batches, one call for each record, values as in zone files."""

import json
import ssl
from collections import defaultdict
from collections.abc import AsyncIterator
from dataclasses import replace
from functools import partial
from itertools import count

import aiohttp
import pytest
import trustme
from aiohttp import test_utils, web
from prometheus_client import CollectorRegistry

from libdnsapi.engine.adapter import (
    Guard,
    NameChange,
    Page,
    Priority,
    ProviderZone,
    RecordKey,
    RecordSet,
    Terms,
    Traits,
)
from libdnsapi.engine.budget.bucket import RateLimit
from libdnsapi.engine.dialect import ZoneFileDialect
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.records import RecordChange, RecordOperation, record_changes, send_in_order
from libdnsapi.engine.rest.budget import WINDOW, TokenBudget
from libdnsapi.engine.rest.client import ApiRequest, RestClient
from libdnsapi.engine.rest.identities import RestMetrics
from libdnsapi.engine.rest.service import RestService
from libdnsapi.testing.clock import FakeClock
from libdnsapi.testing.conformance import *  # noqa: F403
from libdnsapi.testing.conformance import ProviderSetup
from libdnsapi.testing.items import DOMAIN

pytestmark = pytest.mark.slow

METHODS = {RecordOperation.DELETE: "DELETE", RecordOperation.UPDATE: "PUT", RecordOperation.CREATE: "POST"}


class ShopDialect(ZoneFileDialect):
    words = Terms(provider="Shop", zone="zone", event="Shop")
    traits = Traits(guard=Guard.PRESENCE, grants_zones=True)

    def record_set_data(self, record_set: RecordSet) -> dict:
        return {"ids": list(record_set.handles)}


class ShopService(RestService):
    async def zone(self, zone_id: str, *, priority: Priority = Priority.USER) -> ProviderZone:
        if zone_id != DOMAIN:
            raise ServiceError(Failure.NO_SUCH_ZONE, "there is no such zone")
        return ProviderZone(DOMAIN, DOMAIN, name_servers=("ns.example.net",))

    async def zones_of(self, domain: str) -> tuple[ProviderZone, ...]:
        return (await self.zone(domain),) if domain == DOMAIN else ()

    async def page(self, zone_id: str, start: object = None, *, priority: Priority = Priority.USER) -> Page:
        listed = await self.api.call(ApiRequest("List", "GET", "/records/", zone=zone_id, priority=priority), read)
        found, ttls = defaultdict(dict), {}
        for handle, record in listed.items():
            key = RecordKey(record["name"], record["type"])
            found[key][handle], ttls[key] = record["value"], record["ttl"]
        return Page(tuple(RecordSet(k, ttls[k], tuple(v.values()), handles=tuple(v)) for k, v in found.items()))

    async def submit(self, zone_id: str, batch: list[NameChange]) -> str:
        changes = (each for name in batch for each in record_changes(name, ShopDialect()))
        await send_in_order(changes, partial(self.send, zone_id))
        return ""

    async def send(self, zone_id: str, change: RecordChange) -> None:
        record, path = change.record, f"/records/{change.handle}"
        body = {"name": record.key.name, "type": record.key.type, "ttl": record.ttl, "value": record.values[0]}
        await self.api.call(ApiRequest("Change", METHODS[change.operation], path, body=body, zone=zone_id), read)


def read(status: int, content: bytes) -> dict:
    if status == 404:
        raise ServiceError(Failure.BATCH_REFUSED, "the record does not exist")
    return json.loads(content)


def shop() -> web.Application:
    records, ids = {}, count()

    async def answer(request: web.Request) -> web.Response:
        handle = request.match_info["id"]
        if handle and handle not in records:
            raise web.HTTPNotFound
        if request.method == "DELETE":
            del records[handle]
        elif request.method != "GET":
            records[handle or str(next(ids))] = await request.json()
        return web.json_response(records if request.method == "GET" else {})

    async def proxy_page(request: web.Request) -> web.Response:
        return web.Response(text=f"<html>{request.headers['Authorization']}")

    app = web.Application()
    app.add_routes([web.route("*", "/records/{id:.*}", answer), web.route("*", "/proxy", proxy_page)])
    return app


@pytest.fixture
async def provider() -> AsyncIterator[ProviderSetup]:
    metrics = RestMetrics(CollectorRegistry(), "shop", "Shop")
    budget = TokenBudget(
        "Shop",
        RateLimit(10_000, 10_000),
        FakeClock(),
        metrics.budgets.of("platform/main"),
        rest=WINDOW,
        scope="of this user",
    )
    async with test_utils.TestServer(shop()) as server, aiohttp.ClientSession() as session:
        url = str(server.make_url(""))
        client = RestClient("Shop", "platform/main", session, url, "token", budget, metrics.calls, lambda: None)
        yield ProviderSetup(ShopDialect(), ShopService(client, "main"))


@pytest.mark.parametrize(
    ("method", "failure", "message"),
    [
        ("GET", Failure.UNAVAILABLE, "Shop's answer to Any is unexpected: it cannot be read"),
        ("POST", Failure.UNKNOWN_OUTCOME, "Shop's answer to Any is unexpected: it cannot be read"),
    ],
)
async def test_an_unreadable_answer_counts_as_lost_and_is_not_shown(
    provider: ProviderSetup, method: str, failure: Failure, message: str
) -> None:
    with pytest.raises(ServiceError) as raised:
        await provider.service.api.call(ApiRequest("Any", method, "/proxy"), read)
    assert (raised.value.failure, raised.value.message) == (failure, message)


async def test_an_untrusted_certificate_is_named(provider: ProviderSetup) -> None:
    tls, server = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER), test_utils.TestServer(shop())
    trustme.CA().issue_cert("127.0.0.1").configure_cert(tls)
    await server.start_server(ssl=tls)
    async with server:
        client = replace(provider.service.api, url=str(server.make_url("")))
        with pytest.raises(ServiceError, match="its TLS certificate is not trusted"):
            await client.call(ApiRequest("Any", "GET", "/proxy"), read)


async def test_a_read_leaves_the_reservation_to_the_write(provider: ProviderSetup) -> None:
    service, budget = provider.service, provider.service.api.budget
    full = budget.tokens()
    assert service.reserve(DOMAIN, 1)
    await service.page(DOMAIN)
    assert budget.tokens() == full - 2
    await service.api.call(ApiRequest("Change", "POST", "/records/", body={}, zone=DOMAIN), read)
    service.give_back(DOMAIN)
    assert budget.tokens() == full - 2
