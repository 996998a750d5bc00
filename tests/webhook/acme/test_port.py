"""The solver's port: who may call it, and what it answers."""

import asyncio
import base64
import socket
import ssl
from collections.abc import AsyncIterator
from contextlib import ExitStack
from datetime import timedelta
from pathlib import Path

import aiohttp
import orjson
import pytest
import trustme

from libdnsapi.acme.challenge import API_SERVICE, CHALLENGES
from libdnsapi.api.meta import ObjectKey
from libdnsapi.runtime.clock import SystemClock
from tests.libdnsapi.acme.objects import call, challenge
from tests.libdnsapi.acme.world import AcmeWorld
from tests.sources_controller.world import Document
from tests.webhook.running import Running, fresh_pair, running, until
from webhook.acme.api import MAX_PAYLOAD, PATH
from webhook.acme.callers import AUTHENTICATION, CONFIG_MAPS
from webhook.tls.authority import new_authority
from webhook.tls.trust import API_SERVICES, TrustPublisher

PROXY = trustme.CA().create_child_ca()
OPTIONS = {"acme_address": "127.0.0.1:0", "tls_interval": timedelta(milliseconds=20)}
DISCONNECTED = 0


def authentication(authority: trustme.CA = PROXY, names: str = '["proxy"]') -> Document:
    data = {"requestheader-client-ca-file": authority.cert_pem.bytes().decode(), "requestheader-allowed-names": names}
    return {"metadata": AUTHENTICATION._asdict(), "data": data}


@pytest.fixture
async def webhook(world: AcmeWorld, tmp_path: Path) -> AsyncIterator[Running]:
    world.put(CONFIG_MAPS, authentication())
    world.put(CHALLENGES, challenge(team="team-b"))
    async with running(world.api, tmp_path, **OPTIONS) as found:
        yield found


def client(webhook: Running, authority: trustme.CA = PROXY, name: str = "proxy") -> ssl.SSLContext:
    context = webhook.trust
    authority.issue_cert("client.example", common_name=name).configure_cert(context)
    return context


async def send(webhook: Running, context: ssl.SSLContext, body: object = None) -> tuple[int, Document | None]:
    method, path = ("GET", PATH) if body is None else ("POST", f"{PATH}/recordset")
    url = f"https://127.0.0.1:{webhook.acme_port}{path}"
    try:
        async with webhook.session.request(method, url, data=body, ssl=context) as answer:
            return answer.status, await answer.json()
    except aiohttp.ClientError, ssl.SSLError:
        return DISCONNECTED, None


async def until_admitted(webhook: Running, context: ssl.SSLContext) -> None:
    async def is_admitted() -> bool:
        return (await send(webhook, context))[0] == 200

    await until(is_admitted)


async def test_only_the_api_server_is_answered(webhook: Running) -> None:
    _, listed = await send(webhook, client(webhook))
    assert [(one["name"], one["verbs"], one["namespaced"]) for one in listed["resources"]] == [
        ("recordset", ["create"], False)
    ]
    assert (await send(webhook, client(webhook, name="kubelet")))[0] == 401
    assert (await send(webhook, client(webhook, trustme.CA())))[0] == DISCONNECTED
    assert (await send(webhook, webhook.trust))[0] == DISCONNECTED


async def test_a_new_client_authority_replaces_the_old_one_on_open_connections_too(
    world: AcmeWorld, webhook: Running
) -> None:
    old, new = client(webhook), trustme.CA()
    assert (await send(webhook, old))[0] == 200
    world.put(CONFIG_MAPS, authentication(new, names="[]"))
    await until_admitted(webhook, client(webhook, new, "any-name"))
    assert (await send(webhook, old))[0] == DISCONNECTED


async def test_a_new_server_certificate_is_served_and_clients_are_still_checked(webhook: Running) -> None:
    webhook.authority = new_authority(SystemClock().now())
    webhook.write_pair(fresh_pair(webhook.authority))
    await until_admitted(webhook, client(webhook))
    assert (await send(webhook, webhook.trust))[0] == DISCONNECTED


@pytest.mark.parametrize("data", [None, {}, {"requestheader-client-ca-file": "?"}, authentication(names="?")["data"]])
async def test_without_known_callers_the_webhook_is_ready_and_the_solver_admits_nobody(
    world: AcmeWorld, tmp_path: Path, data: Document | None
) -> None:
    if data is not None:
        world.put(CONFIG_MAPS, authentication() | {"data": data})
    async with running(world.api, tmp_path, **OPTIONS) as webhook:
        assert (await send(webhook, client(webhook)))[0] == DISCONNECTED
        world.put(CONFIG_MAPS, authentication())
        await until_admitted(webhook, client(webhook))


async def test_the_payload_comes_back_with_a_response(webhook: Running) -> None:
    status, answer = await send(webhook, client(webhook), orjson.dumps({"request": call()}))
    assert (status, answer["kind"], answer["request"]) == (201, "ChallengePayload", call())
    assert answer["response"]["success"] is False
    assert "does not allow namespace team-b" in answer["response"]["status"]["message"]
    _, answer = await send(webhook, client(webhook), orjson.dumps({"request": {"action": "CleanUp"}}))
    assert answer["response"] == {"uid": "", "success": True}
    assert 'dnsapi_acme_requests_total{action="Present",result="refused"} 1.0' in (await webhook.health("/metrics"))[1]


async def test_malformed_and_oversized_requests_are_refused(webhook: Running) -> None:
    async def unannounced() -> AsyncIterator[bytes]:
        yield b" " * (MAX_PAYLOAD + 1)

    wrong = (orjson.dumps({"request": one}) for one in (None, call("Delete"), call(key=1)))
    for body in (b"", b"{", b"[]", b"\xff", b"[" * 50_000, *wrong):
        assert (await send(webhook, client(webhook), body))[0] == 400
    for body in (b" " * (MAX_PAYLOAD + 1), unannounced()):
        assert (await send(webhook, client(webhook), body))[0] == 413


async def test_the_api_service_gets_the_authority_once_and_may_be_missing(world: AcmeWorld) -> None:
    trust = TrustPublisher(world.api, "dnsapi-webhook", API_SERVICE)
    await trust.publish(b"pem")
    world.put(API_SERVICES, {"metadata": {"name": API_SERVICE}, "spec": {"version": "v1alpha1"}})
    await trust.publish(b"pem")
    await trust.publish(b"pem")
    spec = world.api.read(API_SERVICES, ObjectKey("", API_SERVICE))["spec"]
    assert spec == {"version": "v1alpha1", "caBundle": base64.b64encode(b"pem").decode()}
    assert world.api.writes().total() == 1


async def test_a_resumed_tls_session_is_not_trusted(webhook: Running) -> None:
    context = client(webhook)
    context.maximum_version = ssl.TLSVersion.TLSv1_2

    def ask(stack: ExitStack, session: ssl.SSLSession | None = None) -> tuple[bytes, ssl.SSLSocket]:
        plain = socket.create_connection(("127.0.0.1", webhook.acme_port))
        tls = stack.enter_context(context.wrap_socket(plain, server_hostname="127.0.0.1", session=session))
        tls.sendall(f"GET {PATH} HTTP/1.1\r\nHost: localhost\r\n\r\n".encode())
        return tls.recv().split()[1], tls

    with ExitStack() as stack:
        first, tls = await asyncio.to_thread(ask, stack)
        second, tls = await asyncio.to_thread(ask, stack, tls.session)
        assert (first, tls.session_reused, second) == (b"200", True, b"401")


@pytest.mark.parametrize("version", ["v2", "v3"])
async def test_the_api_server_gets_an_openapi_document(webhook: Running, version: str) -> None:
    url = f"https://127.0.0.1:{webhook.acme_port}/openapi/{version}"
    async with webhook.session.get(url, ssl=client(webhook)) as answer:
        assert (answer.status, (await answer.json())["paths"]) == (200, {})
