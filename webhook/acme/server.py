"""The solver's port. It uses aiohttp, because uvicorn does not tell an application who the client is."""

import asyncio

import structlog
from aiohttp import web

from libdnsapi.runtime.errors import DnsapiError, describe
from libdnsapi.runtime.listening import bind_socket
from libdnsapi.runtime.manager import Manager
from webhook.acme.api import solver_application
from webhook.acme.callers import Callers, read_callers
from webhook.acme.solver import Solver
from webhook.metrics import Measures
from webhook.settings import WebhookSettings, split_address
from webhook.tls.keeper import Keeper
from webhook.tls.pair import Pair, install, server_context

log = structlog.get_logger(__name__)


class SolverServer:
    """Serves with the webhook's certificate, and follows changes of it and of the API server's client authorities."""

    def __init__(
        self, settings: WebhookSettings, manager: Manager, solver: Solver, keeper: Keeper, measures: Measures
    ) -> None:
        """Reserve the port. Raises CannotListenError if it is in use."""
        self._settings = settings
        self._manager = manager
        self._keeper = keeper
        self._listener = bind_socket(*split_address(settings.acme_address), option="--acme-address")
        self.port: int = self._listener.getsockname()[1]
        self._callers = Callers()
        self._served: Pair | None = None
        self._context = server_context(self._callers.authorities)
        app = solver_application(solver, self._allows, measures)
        self._runner = web.AppRunner(app, access_log=None, shutdown_timeout=1, handler_cancellation=True)
        self._started = asyncio.Event()

    async def start(self) -> None:
        """Accept connections. While the client authorities are unknown, every handshake fails."""
        await self._runner.setup()
        await self._refresh()
        await web.SockSite(self._runner, self._listener, ssl_context=self._context).start()
        self._started.set()

    async def run(self) -> None:
        """Follow the certificates until cancelled. Then serve for the time of `drain`, like the admission port."""
        await self._started.wait()
        try:
            while True:
                await self._manager.clock.sleep(self._settings.tls_interval)
                await self._refresh()
        finally:
            await self._manager.clock.sleep(self._settings.drain)
            await self._runner.cleanup()

    def _allows(self, common_name: str) -> bool:
        return self._callers.allows(common_name)

    async def _refresh(self) -> None:
        try:
            self._use(self._callers)  # A new certificate must be served even if the next request fails.
            self._use(await read_callers(self._manager.client))
        except DnsapiError as error:
            log.warning("the solver cannot read who may call it", error=describe(error))

    def _use(self, callers: Callers) -> None:
        pair, is_new = self._keeper.served, callers.authorities != self._callers.authorities
        if pair is not None and (is_new or pair is not self._served):
            install(self._context, pair, callers.authorities)
        self._callers, self._served = callers, pair
        if is_new and self._runner.server is not None:
            for connection in self._runner.server.connections:  # They were verified with the old authorities.
                connection.force_close()
