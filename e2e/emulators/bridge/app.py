"""The provider as aiohttp serves it: the protocol, and /_control for tests."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from http import HTTPStatus

from aiohttp import web

from e2e.emulators.bridge.api import MEDIA_TYPE, answer
from e2e.emulators.bridge.world import World
from e2e.emulators.program import HOST


def create_app(world: World) -> web.Application:
    """Return the application over a world."""

    async def respond(request: web.Request) -> web.Response:
        body = await request.read()
        has_answer = (request.method, request.path) != ("POST", "/records")
        if world.strict_media_type and has_answer and request.headers.get("Accept") != MEDIA_TYPE:
            return web.Response(status=HTTPStatus.NOT_ACCEPTABLE)
        if world.strict_media_type and body and request.headers.get("Content-Type") != MEDIA_TYPE:
            return web.Response(status=HTTPStatus.UNSUPPORTED_MEDIA_TYPE)
        status, content = answer(world, request.method, request.path, body)
        return web.Response(status=status, body=content or None, headers={"Content-Type": MEDIA_TYPE})

    async def state(_: web.Request) -> web.Response:
        records = list(world.records.values())
        return web.json_response({"zones": sorted(world.zones), "records": records, "calls": world.calls})

    async def add_zone(request: web.Request) -> web.Response:
        world.add_zone((await request.json())["domain"])
        return await state(request)

    async def put(request: web.Request) -> web.Response:
        entry = await request.json()
        world.put(entry["dnsName"], entry["recordType"], entry["targets"], entry.get("recordTTL", 300))
        return await state(request)

    app = web.Application(client_max_size=16 * 1024**2)
    app.router.add_get("/_control/state", state)
    app.router.add_post("/_control/zones", add_zone)
    app.router.add_post("/_control/records", put)
    app.router.add_route("*", "/{path:.*}", respond)
    return app


@asynccontextmanager
async def serving(world: World, port: int = 0) -> AsyncIterator[str]:
    """Serve on loopback, on any free port unless one is given. Yield the URL."""
    runner = web.AppRunner(create_app(world), access_log=None)
    await runner.setup()
    try:
        await web.TCPSite(runner, HOST, port).start()
        yield f"http://{HOST}:{runner.addresses[0][1]}"
    finally:
        await runner.cleanup()
