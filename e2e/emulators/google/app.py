"""The emulator as aiohttp serves it: the API under /dns/v1, the token endpoints, and /_control for tests."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from ssl import SSLContext

from aiohttp import web

from e2e.emulators.google.api import Request, answer
from e2e.emulators.google.tokens import add_tokens
from e2e.emulators.google.world import World
from e2e.emulators.program import HOST

ROOT = "/dns/v1"


def create_app(world: World) -> web.Application:
    """Return the application over a world."""

    async def respond(request: web.Request) -> web.Response:
        body = await request.json() if request.can_read_body else {}
        path, authorization = request.path.removeprefix(ROOT), request.headers.get("Authorization", "")
        status, given = answer(world, Request(request.method, path, authorization, request.query, body))
        return web.Response(status=status) if given is None else web.json_response(given, status=status)

    async def state(_: web.Request) -> web.Response:
        zones = [{**zone.body, "rrsets": list(zone.record_sets.values())} for zone in world.zones.values()]
        return web.json_response({"zones": zones, "calls": world.calls})

    async def add_zone(request: web.Request) -> web.Response:
        return web.json_response(world.add_zone(**await request.json()).body)

    async def put_address(request: web.Request) -> web.Response:
        """Write an A record as a stranger would."""
        given = await request.json()
        (zone,) = (zone for zone in world.zones.values() if zone.body["dnsName"] == f"{given['domain']}.")
        name = f"{given['host']}.{given['domain']}."
        zone.record_sets[name, "A"] = {"name": name, "type": "A", "ttl": 60, "rrdatas": [given["address"]]}
        return web.json_response({})

    app = web.Application(client_max_size=16 * 1024**2)
    app.router.add_route("*", f"{ROOT}/{{path:.*}}", respond)
    app.router.add_get("/_control/state", state)
    app.router.add_post("/_control/zones", add_zone)
    app.router.add_post("/_control/addresses", put_address)
    add_tokens(app, world)
    return app


@asynccontextmanager
async def serving(world: World, port: int = 0, tls: SSLContext | None = None) -> AsyncIterator[str]:
    """Serve on loopback, on any free port unless one is given. Yield the URL without a path."""
    runner = web.AppRunner(create_app(world), access_log=None)
    await runner.setup()
    try:
        await web.TCPSite(runner, HOST, port, ssl_context=tls).start()
        yield f"{'https' if tls else 'http'}://{HOST}:{runner.addresses[0][1]}"
    finally:
        for connection in runner.server.connections if tls and runner.server else ():
            if connection.transport:
                connection.transport.abort()  # An orderly end of TLS would wait for an idle client.
        await runner.cleanup()


def controller_options(url: str) -> dict[str, str]:
    """Return the settings that point a controller at the emulator with this URL.

    Impersonation works only with HTTPS, because google-auth demands it.
    """
    return {"api_url": f"{url}{ROOT}", "token_url": f"{url}/token", "impersonation_url": f"{url}/v1"}
