"""The calls over HTTP, and servers that answer badly."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import aclosing, asynccontextmanager
from datetime import timedelta

import pytest
from aiohttp import web
from aiohttp.test_utils import TestServer as Server
from prometheus_client import CollectorRegistry

from bridge_controller.metrics import BridgeMetrics
from bridge_controller.transport import HttpTransport
from bridge_controller.webhook import Webhook
from e2e.emulators.bridge.app import serving
from e2e.emulators.bridge.world import World
from e2e.interop.bridge_adapter import adapter, identity
from libdnsapi.engine.adapter import NameChange, RecordKey, RecordSet
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.testing.clock import FakeClock
from tests.bridge_controller.builders import provider_with_zone

Answer = Callable[[web.Request], Awaitable[web.StreamResponse]]


@asynccontextmanager
async def webhook_of(answer: Answer, seconds: float = 60) -> AsyncIterator[Webhook]:
    app = web.Application()
    app.router.add_route("*", "/{path:.*}", answer)
    async with Server(app, host="127.0.0.1") as server:
        transport = HttpTransport(f"http://127.0.0.1:{server.port}", timedelta(seconds=seconds), 1000)
        async with aclosing(transport):
            yield Webhook(transport, FakeClock(), BridgeMetrics(CollectorRegistry()), lambda: None)


def status(code: int, text: str = "hunter2", **headers: str) -> Answer:
    async def answer(_: web.Request) -> web.Response:
        return web.Response(status=code, text=text, headers=headers)

    return answer


async def never(_: web.Request) -> web.Response:
    return await asyncio.Future()


async def cut(request: web.Request) -> web.Response:
    request.transport.abort()
    return web.Response()


@pytest.mark.parametrize(
    ("answer", "of_a_change", "words"),
    [
        (status(500), Failure.BATCH_REFUSED, "status 500"),
        (status(404), Failure.BATCH_REFUSED, "status 404"),
        (status(307, Location="/elsewhere"), Failure.BATCH_REFUSED, "status 307"),
        (status(200, "hunter2" * 200), Failure.UNKNOWN_OUTCOME, "larger than 1000 bytes"),
        (never, Failure.UNKNOWN_OUTCOME, "did not answer within"),
        (cut, Failure.UNKNOWN_OUTCOME, "did not arrive whole"),
    ],
)
async def test_a_bad_answer_is_an_error_without_its_text(answer: Answer, of_a_change: Failure, words: str) -> None:
    async with webhook_of(answer, 0.05 if answer is never else 60) as webhook:
        with pytest.raises(ServiceError, match=words) as reading:
            await webhook.records("me")
        with pytest.raises(ServiceError, match=words) as writing:
            await webhook.apply("me", {})
    assert (reading.value.failure, writing.value.failure) == (Failure.UNAVAILABLE, of_a_change)
    assert not writing.value.wrote_nothing
    assert "hunter2" not in repr((reading.value, writing.value))


async def test_a_change_may_be_answered_with_200() -> None:
    async with webhook_of(status(200, "OK")) as webhook:
        assert await webhook.apply("me", {}) is None


async def test_a_strict_provider_takes_the_calls_and_no_proxy_sees_them(monkeypatch: pytest.MonkeyPatch) -> None:
    world, proxy, key = provider_with_zone(), World(strict_media_type=False), RecordKey("www.example.com", "A")
    async with serving(world) as url, serving(proxy) as proxy_url, aclosing(adapter(None, webhook_url=url)) as ours:
        for name in ("http_proxy", "HTTP_PROXY"):
            monkeypatch.setenv(name, proxy_url)
            monkeypatch.delenv(name.replace("http", "no").replace("HTTP", "NO"), raising=False)
        service, new = ours.service(identity()), RecordSet(key, 60, ("192.0.2.1",))
        await service.submit(service.zone_id("example.com"), [NameChange(key.name, (), (new,))])
    assert ((key.name, "A") in world.records, proxy.calls) == (True, {})


async def test_a_provider_that_is_not_up_is_named_as_the_cause() -> None:
    async with serving(World()) as url:
        ours = adapter(None, webhook_url=url)
    async with aclosing(ours):
        with pytest.raises(ServiceError, match="container does not accept connections") as raised:
            await ours.check(identity())
    assert (raised.value.failure, "may still be starting" in raised.value.advice) == (Failure.UNAVAILABLE, True)
