"""Credentials, kubeconfigs, and an HTTPS server on loopback to connect to."""

import asyncio
import ssl
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

import yaml
from aiohttp import test_utils, web

from libdnsapi.api.meta import ResourceType
from libdnsapi.runtime.connection import connect
from libdnsapi.runtime.metrics import Metrics
from libdnsapi.runtime.transport import Endpoint, HttpRequest, Transport

WIDGETS = ResourceType("example.org", "v1", "Widget", "widgets")
GET, WATCH, TOKEN = HttpRequest("GET", "/version"), HttpRequest("GET", "/watch"), {"token": "abc"}


class Token:
    """Credentials that change when they are renewed."""

    def __init__(self, url: str) -> None:
        self.endpoint = Endpoint(url)
        self.renewals = 0

    async def authorization(self) -> str:
        return f"Bearer {self.renewals}"

    async def renew(self) -> None:
        self.renewals += 1


def kubeconfig(path: Path, user: dict[str, object], **cluster: object) -> str:
    document = {
        "apiVersion": "v1",
        "kind": "Config",
        "current-context": "one",
        "contexts": [{"name": "one", "context": {"cluster": "one", "user": "one"}}],
        "clusters": [{"name": "one", "cluster": {"server": "https://127.0.0.1:6443/", **cluster}}],
        "users": [{"name": "one", "user": user}],
    }
    file = path / "kubeconfig"
    file.write_text(yaml.safe_dump(document))
    return str(file)


async def answer(request: web.BaseRequest) -> web.StreamResponse:
    """Name the client's certificate. A watch gets one line, and stays open."""
    if request.path == WATCH.path:
        response = web.StreamResponse()
        await response.prepare(request)
        await response.write(b"{}\n")
        await asyncio.Event().wait()
    names = (request.get_extra_info("peercert") or {}).get("subjectAltName", [("", "anybody")])
    return web.Response(text=names[0][1])


@asynccontextmanager
async def serving(context: ssl.SSLContext | None, port: int = 0) -> AsyncIterator[test_utils.RawTestServer]:
    server = test_utils.RawTestServer(answer, port=port)
    await server.start_server(ssl=context)
    try:
        yield server
    finally:
        await server.close()


@asynccontextmanager
async def connected(file: str) -> AsyncIterator[Transport]:
    transport = Transport(await connect(file), user_agent="test", metrics=Metrics())
    try:
        yield transport
    finally:
        await transport.close()


def trusting(folder: Path, server: test_utils.RawTestServer, authority: Path, user: dict = TOKEN) -> str:
    return kubeconfig(folder, user, server=str(server.make_url("")), **{"certificate-authority": str(authority)})
