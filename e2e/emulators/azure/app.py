"""Serves the emulator on loopback: by HTTP, and by HTTPS because azure-identity demands that of Entra ID."""

import ssl
from collections.abc import AsyncIterator
from contextlib import AbstractContextManager, asynccontextmanager
from dataclasses import dataclass
from unittest.mock import patch

import trustme
from aiohttp import web

from e2e.emulators.azure import login
from e2e.emulators.azure.api import Request, answer
from e2e.emulators.azure.world import World
from e2e.emulators.program import HOST


@dataclass(frozen=True)
class Addresses:
    """`http` has the API and the managed identity's endpoint. `authority` is the certificate behind `login`, in PEM."""

    http: str
    login: str
    authority: str

    def trusted(self) -> AbstractContextManager[object]:
        """Have new sessions of this process trust only this emulator for a while."""
        context = ssl.create_default_context(cadata=self.authority)
        return patch("libdnsapi.engine.rest.sessions.system_trust", return_value=context)


def create_app(world: World) -> web.Application:
    """Return the application for a world. Tests look behind the API at /_control."""

    async def api(request: web.Request) -> web.Response:
        body = await request.json() if request.can_read_body else {}
        path, origin = request.rel_url.raw_path, str(request.url.origin())
        given = answer(world, Request(request.method, path, request.headers, request.query, body, origin))
        if given.body is None:
            return web.Response(status=given.status)
        return web.json_response(given.body, status=given.status, headers=given.headers)

    async def entra(request: web.Request) -> web.Response:
        form = {name: str(value) for name, value in (await request.post()).items()}
        status, body = login.entra(world, request.match_info["tenant"], form)
        return web.json_response(body, status=status)

    async def node(request: web.Request) -> web.Response:
        status, body = login.node(world, request.headers, request.query)
        return web.json_response(body, status=status)

    async def state(_: web.Request) -> web.Response:
        zones = [{**zone.body(), "recordSets": list(zone.sets.values())} for zone in world.zones.values()]
        return web.json_response({"zones": zones, "calls": world.calls})

    async def put_address(request: web.Request) -> web.Response:
        """Write an A record into a public zone, as a stranger would."""
        given = await request.json()
        zone = world.zones[given["domain"], False]
        zone.store(given["host"], "A", {"TTL": 60, "ARecords": [{"ipv4Address": given["address"]}]})
        return web.json_response({})

    app = web.Application()
    app.router.add_route("*", "/subscriptions/{path:.*}", api)
    app.router.add_post("/{tenant}/oauth2/v2.0/token", entra)
    app.router.add_get("/metadata/identity/oauth2/token", node)
    app.router.add_get("/_control/state", state)
    app.router.add_post("/_control/addresses", put_address)
    return app


@asynccontextmanager
async def serving(world: World, port: int = 0) -> AsyncIterator[Addresses]:
    """Serve on any free ports, unless the one for HTTP is given."""
    authority, context = trustme.CA(), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    authority.issue_cert(HOST).configure_cert(context)
    runner = web.AppRunner(create_app(world), access_log=None)
    await runner.setup()
    try:
        await web.TCPSite(runner, HOST, port).start()
        await web.TCPSite(runner, HOST, 0, ssl_context=context).start()
        plain, secure = (address[1] for address in runner.addresses)
        yield Addresses(f"http://{HOST}:{plain}", f"https://{HOST}:{secure}", authority.cert_pem.bytes().decode())
    finally:
        await runner.cleanup()
