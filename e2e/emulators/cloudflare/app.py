"""The HTTP API under /client/v4, as aiohttp serves it."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from aiohttp import web

from e2e.emulators.cloudflare.api import Request, answer
from e2e.emulators.cloudflare.control import add_control
from e2e.emulators.cloudflare.world import World
from e2e.emulators.program import HOST

ROOT = "/client/v4"


def create_app(world: World) -> web.Application:
    """Return the application over a world."""

    async def respond(request: web.Request) -> web.Response:
        body = await request.json() if request.can_read_body else {}
        path, authorization = request.path.removeprefix(ROOT), request.headers.get("Authorization", "")
        given = answer(world, Request(request.method, path, authorization, request.query, body))
        return web.json_response(given.body, status=given.status, headers=given.headers)

    app = web.Application(client_max_size=64 * 1024**2)
    app.router.add_route("*", f"{ROOT}/{{path:.*}}", respond)
    add_control(app, world)
    return app


@asynccontextmanager
async def serving(world: World, port: int = 0) -> AsyncIterator[str]:
    """Serve on loopback, on any free port unless one is given; yield the URL of the API."""
    runner = web.AppRunner(create_app(world), access_log=None)
    await runner.setup()
    try:
        await web.TCPSite(runner, HOST, port).start()
        yield f"http://{HOST}:{runner.addresses[0][1]}{ROOT}"
    finally:
        await runner.cleanup()
