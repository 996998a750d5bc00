"""The HTTP server of every process for /healthz, /readyz and /metrics.

`/healthz` answers as long as the event loop runs. `/readyz` runs the registered checks. With `?verbose`, and after a
failure, it lists each check with its result. Metrics are rendered in a thread, because that may take 100 ms.
"""

import asyncio
from collections.abc import Awaitable, Callable
from pathlib import Path

import orjson
from aiohttp import web
from prometheus_client import CollectorRegistry
from prometheus_client.exposition import CONTENT_TYPE_LATEST, generate_latest

from libdnsapi.runtime.errors import CannotListenError, DnsapiError, cannot_listen
from libdnsapi.runtime.listening import BOTH_FAMILIES, bind_socket

_OPTIONS = "--health-host, --health-port"

Check = Callable[[], str]
"""Returns what is wrong, or "" if everything is fine."""
Answer = Callable[[web.Request], Awaitable[web.Response]]


class PortsFileError(DnsapiError):
    """The file with the ports cannot be written. The text names the file."""


class HealthServer:
    """Serves the health checks and metrics of one process."""

    def __init__(self, registry: CollectorRegistry, host: str = BOTH_FAMILIES, port: int = 0) -> None:
        """Prepare the server. With port 0, the system chooses a free port."""
        self._registry = registry
        self._host = host
        self._wanted = port
        self._checks: dict[str, Check] = {}
        self._pages: dict[str, Answer] = {}
        self._runner: web.AppRunner | None = None
        self.port = 0

    def add_readiness(self, name: str, check: Check) -> None:
        """Add a check for readiness."""
        self._checks[name] = check

    def add_page(self, path: str, answer: Answer) -> None:
        """Add a page. Call this before `start`."""
        self._pages[path] = answer

    async def start(self) -> None:
        """Start to listen. Raises CannotListenError if the port is in use or the host is not valid."""
        app = web.Application()
        app.router.add_get("/healthz", _alive)
        app.router.add_get("/livez", _alive)
        app.router.add_get("/readyz", self._ready)
        app.router.add_get("/metrics", self._metrics)
        for path, answer in self._pages.items():
            app.router.add_get(path, answer)
        self._runner = web.AppRunner(app, access_log=None, shutdown_timeout=1.0)
        await self._runner.setup()
        try:
            await self._listen(self._runner)
        except CannotListenError:
            await self._runner.cleanup()
            raise
        self.port = int(self._runner.addresses[0][1])

    async def _listen(self, runner: web.AppRunner) -> None:
        """Bind in one of two ways, because neither serves all hosts.

        asyncio binds every address of a name such as localhost, which one socket cannot. But it takes `::` for IPv6
        alone, and with a socket for each family, port 0 would give two different ports.
        """
        try:
            if self._host == BOTH_FAMILIES:
                await web.SockSite(runner, bind_socket(self._host, self._wanted, _OPTIONS)).start()
            else:
                await web.TCPSite(runner, self._host, self._wanted).start()
        except (OSError, UnicodeError) as error:
            raise cannot_listen(f"{self._host}:{self._wanted}", _OPTIONS, error) from None

    async def stop(self) -> None:
        """Stop listening."""
        if self._runner is not None:
            await self._runner.cleanup()

    async def _ready(self, request: web.Request) -> web.Response:
        problems = {name: check() for name, check in self._checks.items()}
        failed = any(problems.values())
        lines = [f"[-]{name} failed: {problem}" if problem else f"[+]{name} ok" for name, problem in problems.items()]
        verdict = "not ready" if failed else "ok"
        text = "\n".join([*lines, verdict]) if failed or "verbose" in request.query else verdict
        return web.Response(text=text + "\n", status=503 if failed else 200)

    async def _metrics(self, _: web.Request) -> web.Response:
        body = await asyncio.to_thread(generate_latest, self._registry)
        return web.Response(body=body, headers={"Content-Type": CONTENT_TYPE_LATEST})


async def _alive(_: web.Request) -> web.Response:
    return web.Response(text="ok\n")


def write_ports(path: Path, ports: dict[str, int]) -> None:
    """Write the ports of this process into a file, as a JSON object. Raises PortsFileError.

    The file appears only when it is complete.
    """
    try:
        draft = path.with_name(path.name + ".new")
        draft.write_bytes(orjson.dumps(ports))
        draft.replace(path)
    except OSError as error:
        raise PortsFileError(f"{path} cannot be written, see --ports-file: {error.strerror}") from None
    except ValueError:
        raise PortsFileError(f"{path} names no file, see --ports-file") from None
