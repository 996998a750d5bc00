"""All requests go through the library's ApiClient, and reach the server as we wrote them."""

import asyncio
import re
import socket
import ssl
import weakref
from collections.abc import AsyncIterator
from contextlib import aclosing, asynccontextmanager, suppress
from datetime import timedelta
from pathlib import Path

import aiohttp
import pytest
import trustme
from aiohttp import test_utils, web

import libdnsapi
from libdnsapi.api.meta import ObjectKey
from libdnsapi.runtime import _api_client, errors, rest
from libdnsapi.runtime._library import import_library
from libdnsapi.runtime.client import KubernetesClient
from libdnsapi.runtime.metrics import Metrics
from libdnsapi.runtime.transport import Endpoint, HttpRequest, Transport
from libdnsapi.testing.clock import settle
from tests.authorities import issued
from tests.libdnsapi.runtime.connections import (
    GET,
    TOKEN,
    WATCH,
    WIDGETS,
    Token,
    answer,
    connected,
    kubeconfig,
    serving,
    trusting,
)
from tests.libdnsapi.runtime.process import Process
from tests.package.project import PROJECT

LIFETIME = timedelta(minutes=5)


class Recorder:
    """A server that keeps each request with its body. It answers with `status`, and names another path."""

    def __init__(self, status: int = 200) -> None:
        self.status = status
        self.received: list[tuple[web.BaseRequest, bytes]] = []

    async def answer(self, request: web.BaseRequest) -> web.Response:
        self.received.append((request, await request.read()))
        return web.Response(status=self.status, text="{}\n", headers={"Location": "/elsewhere"})


@asynccontextmanager
async def sending_to(recorder: Recorder, prefix: str = "") -> AsyncIterator[Transport]:
    async with test_utils.RawTestServer(recorder.answer) as server:
        transport = Transport(Token(f"http://127.0.0.1:{server.port}{prefix}"), user_agent="test", metrics=Metrics())
        async with closing_at_end(transport):
            yield transport


@asynccontextmanager
async def closing_at_end(transport: Transport | KubernetesClient) -> AsyncIterator[None]:
    try:
        yield
    finally:
        await transport.close()


@pytest.fixture
def answers(monkeypatch: pytest.MonkeyPatch) -> list[weakref.ref[aiohttp.ClientResponse]]:
    """The answers that the library returns. It also marks its requests with the header `Sent-By`."""
    returned: list[weakref.ref[aiohttp.ClientResponse]] = []
    api_client = import_library().client.ApiClient
    call_api = api_client.call_api

    async def mark(client: object, *arguments: object, **options: object) -> aiohttp.ClientResponse:
        client.set_default_header("Sent-By", "ApiClient")
        response = await call_api(client, *arguments, **options)
        returned.append(weakref.ref(response))
        return response

    monkeypatch.setattr(api_client, "call_api", mark)
    return returned


@pytest.mark.usefixtures("answers")
async def test_lists_watches_leases_writes_and_events_all_come_from_the_library(tmp_path: Path) -> None:
    senders: dict[str, set[str | None]] = {}
    expected = {"GET widgets", "WATCH widgets", "PATCH widgets", "GET leases", "POST leases", "POST events"}
    all_arrived = asyncio.Event()
    widget = {"metadata": {"name": "one", "namespace": "ns", "resourceVersion": "1"}}

    async def serve(request: web.BaseRequest) -> web.Response:
        verb = "WATCH" if "watch" in request.query else request.method
        (plural,) = {"widgets", "leases", "events"}.intersection(request.path.split("/"))
        senders.setdefault(f"{verb} {plural}", set()).add(request.headers.get("Sent-By"))
        if expected <= set(senders):
            all_arrived.set()
        if verb == "WATCH":
            await asyncio.Event().wait()
        if verb != "GET":
            return web.json_response(await request.json() | widget)
        if plural == "leases":
            return web.json_response({"reason": "NotFound"}, status=404)
        return web.json_response({"metadata": {"resourceVersion": "1"}, "items": [widget]})

    async with test_utils.RawTestServer(serve) as server, asyncio.timeout(60):
        client = KubernetesClient(Token(f"http://127.0.0.1:{server.port}"), field_manager="core")
        async with closing_at_end(client):
            running = Process(client, tmp_path).start()
            await all_arrived.wait()
            running.cancel()
            with suppress(asyncio.CancelledError):
                await running

    assert set.union(*senders.values()) == {"ApiClient"}


OTHER_SERVERS = {
    "libdnsapi/engine/rest/sessions.py": "DNS providers",
    "libdnsapi/runtime/conversion.py": "the conversion webhooks of Providers",
    "providers/bridge_controller/transport.py": "an ExternalDNS webhook",
    "providers/google_controller/tokens.py": "Google's token service",
    "providers/rfc2136_controller/network.py": "DNS servers",
}
"""The files of the services that open connections without `ApiClient`, and where to."""
OPENS_CONNECTIONS = re.compile(
    r"ClientSession\(|aiohttp\.request\(|(open|create)_(unix_)?connection"
    r"|^\s*(import|from) (http\.client|urllib\.request|urllib3|httpx|requests)\b",
    re.MULTILINE,
)


def test_no_service_has_another_way_to_the_api_server() -> None:
    """The webhook, its ACME service and all providers count. The plugin is no service."""
    root = Path(libdnsapi.__file__).parents[1]
    folders = {"providers", *PROJECT["tool"]["importlinter"]["root_packages"]} - {"kubectl_dns"}
    found = set()
    for folder in folders:
        for file in (root / folder).rglob("*.py"):
            if OPENS_CONNECTIONS.search(file.read_text()):
                found.add(str(file.relative_to(root)))

    assert found == {"libdnsapi/runtime/_api_client.py", *OTHER_SERVERS}


@pytest.mark.parametrize(
    ("method", "content_type", "body"),
    [
        ("POST", rest.JSON, '{ "b": 1.0,  "a": "ü" }'.encode()),
        ("POST", rest.JSON, b"[" * 5000 + b"]" * 5000),
        ("POST", rest.JSON, b""),
        ("PUT", rest.JSON, b'{"a":123456789012345678901234567890}'),
        ("PATCH", rest.MERGE_PATCH, b"{}"),
        ("PATCH", rest.JSON_PATCH, b"[]"),
        ("PATCH", rest.APPLY_PATCH, b"kind: Widget\n"),
        ("PATCH", "application/strategic-merge-patch+json", b'{"a":null}'),
        ("DELETE", rest.JSON, b'{"kind":"DeleteOptions"}'),
    ],
    ids=["spaces", "deep", "empty", "long number", "merge", "JSON patch", "apply", "strategic", "delete"],
)
async def test_a_body_arrives_byte_for_byte_with_its_type(method: str, content_type: str, body: bytes) -> None:
    recorder = Recorder()
    async with sending_to(recorder) as transport:
        await transport.request(HttpRequest(method, "/one", body=body, content_type=content_type))

    ((request, received),) = recorder.received
    assert (request.method, request.headers.getall("Content-Type"), received) == (method, [content_type], body)


@pytest.mark.parametrize(
    ("method", "body", "more"), [("GET", None, set()), ("PUT", b"{}", {"Content-Type", "Content-Length"})]
)
async def test_the_library_adds_no_header(method: str, body: bytes | None, more: set[str]) -> None:
    recorder = Recorder()
    async with sending_to(recorder) as transport:
        await transport.request(HttpRequest(method, "/one", body=body, accept=rest.PARTIAL_LIST))

    ((request, _),) = recorder.received
    ours = {"Accept": rest.PARTIAL_LIST, "Authorization": "Bearer 0", "User-Agent": "test"}
    assert set(request.headers) == {"Host", "Accept-Encoding", *ours, *more}
    assert {name: request.headers[name] for name in ours} == ours


@pytest.mark.parametrize(
    ("name", "sent"),
    [("a/b", "a%2Fb"), ("a?b#c", "a%3Fb%23c"), ("%2F", "%252F"), ("{name}", "%7Bname%7D"), ("ü x", "%C3%BC%20x")],
)
async def test_a_name_is_quoted_once_behind_the_servers_own_path(name: str, sent: str) -> None:
    recorder = Recorder()
    async with sending_to(recorder, prefix="/k8s/clusters/one") as transport:
        await transport.request(HttpRequest("GET", rest.object_path(WIDGETS, ObjectKey("", name))))

    ((request, _),) = recorder.received
    assert request.raw_path == f"/k8s/clusters/one/apis/example.org/v1/widgets/{sent}"


@pytest.mark.parametrize(
    ("value", "sent"),
    [
        ("example.org/a in (b,c),!d", "example.org/a+in+(b,c),!d"),
        ("ab+/c==", "ab%2B/c%3D%3D"),
        ("a&b=c;d#e", "a%26b%3Dc%3Bd%23e"),
        ("%2F ü", "%252F+%C3%BC"),
        ("", ""),
    ],
)
async def test_a_query_is_quoted_once(value: str, sent: str) -> None:
    recorder = Recorder()
    async with sending_to(recorder) as transport:
        await transport.request(HttpRequest("GET", "/all", {"z": value, "a": "1"}))

    ((request, _),) = recorder.received
    assert request.raw_path == f"/all?z={sent}&a=1"
    assert request.query["z"] == value


@pytest.mark.parametrize("status", [301, 302, 303, 307, 308])
async def test_no_read_write_or_watch_follows_a_redirect(status: int) -> None:
    recorder = Recorder(status)
    async with sending_to(recorder) as transport:
        with pytest.raises(errors.KubernetesError):
            await transport.request(GET)
        with pytest.raises(errors.KubernetesError):
            await transport.request(HttpRequest("POST", "/all", body=b"{}"))
        with pytest.raises(errors.KubernetesError):
            await anext(transport.stream(WATCH, LIFETIME))

    assert [request.path for request, _ in recorder.received] == [GET.path, "/all", WATCH.path]


async def test_the_last_answer_is_not_kept(answers: list[weakref.ref[aiohttp.ClientResponse]]) -> None:
    async with sending_to(Recorder()) as transport:
        await transport.request(GET)
        await settle()  # the event loop may still hold the answer

        assert [reference() for reference in answers] == [None]


async def test_requests_and_watches_reach_a_unix_socket(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)  # the path of a socket must be short
    credentials = Token("")
    credentials.endpoint = Endpoint("http://localhost", unix_socket="api")
    transport = Transport(credentials, user_agent="test", metrics=Metrics())
    server = await asyncio.get_running_loop().create_unix_server(web.Server(Recorder().answer), "api")
    async with server, closing_at_end(transport):
        assert await transport.request(GET) == b"{}\n"
        assert [line async for line in transport.stream(WATCH, LIFETIME)] == [b"{}\n"]


async def test_the_certificate_is_checked_for_the_tls_server_name(tmp_path: Path) -> None:
    made = issued(tmp_path, host="kubernetes")
    cluster = {"certificate-authority": str(made.authority), "tls-server-name": "kubernetes"}
    async with serving(made.server) as server:
        file = kubeconfig(tmp_path, TOKEN, server=str(server.make_url("")), **cluster)
        async with connected(file) as transport:
            assert await transport.request(GET) == b"anybody"


async def test_requests_share_a_connection_that_notices_a_dead_peer(monkeypatch: pytest.MonkeyPatch) -> None:
    opened: list[socket.socket] = []
    open_socket = _api_client._open_socket

    def keep(address: aiohttp.AddrInfoType) -> socket.socket:
        opened.append(open_socket(address))
        return opened[-1]

    monkeypatch.setattr(_api_client, "_open_socket", keep)
    async with sending_to(Recorder()) as transport:
        await transport.request(GET)
        await transport.request(GET)

        (connection,) = opened
        assert connection.getsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE)


async def test_a_watch_outlives_its_certificate_and_then_its_connection_is_closed(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(_api_client, "IDLE_SECONDS", 0.01)
    made, clients = issued(tmp_path), trustme.CA()
    made.server.verify_mode = ssl.CERT_REQUIRED
    clients.configure_trust(made.server)
    pair = tmp_path / "pair"
    clients.issue_cert("first").private_key_and_cert_chain_pem.write_to_path(pair)
    user = {"client-certificate": str(pair), "client-key": str(pair)}
    rotated = asyncio.Event()
    watch_connections: list[asyncio.Task[None]] = []

    async def serve(request: web.BaseRequest) -> web.StreamResponse:
        if request.path != WATCH.path:
            return await answer(request)
        watch_connections.append(request.task)
        response = web.StreamResponse()
        await response.prepare(request)
        await response.write(b"before\n")
        await rotated.wait()
        await response.write(b"after\n")
        return response

    server = test_utils.RawTestServer(serve)
    await server.start_server(ssl=made.server)
    async with server, connected(trusting(tmp_path, server, made.authority, user)) as transport, asyncio.timeout(10):
        async with aclosing(transport.stream(WATCH, LIFETIME)) as watch:
            assert await anext(watch) == b"before\n"
            clients.issue_cert("second").private_key_and_cert_chain_pem.write_to_path(pair)
            assert await transport.request(GET) == b"second"
            rotated.set()
            assert [line async for line in watch] == [b"after\n"]

        await asyncio.wait(watch_connections)
