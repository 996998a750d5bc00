"""Starts the webhook's process from its settings."""

import asyncio
from collections.abc import Sequence
from dataclasses import dataclass

import structlog

from libdnsapi.acme.challenge import API_SERVICE
from libdnsapi.contract.cel.engine import Environment
from libdnsapi.contract.cel.interpreter import InterpretingEngine
from libdnsapi.contract.versions import compile_contract
from libdnsapi.runtime.health import write_ports
from libdnsapi.runtime.launch import launch
from libdnsapi.runtime.listening import bind_socket
from libdnsapi.runtime.manager import Manager
from libdnsapi.runtime.options import run_with
from webhook.acme.server import SolverServer
from webhook.acme.solver import Solver
from webhook.dispatch import Dispatcher
from webhook.lookup.caches import Caches, caches
from webhook.lookup.contracts import Contracts
from webhook.lookup.gather import ClusterLookup
from webhook.metrics import Measures
from webhook.server import HttpsServer, application
from webhook.settings import WebhookSettings
from webhook.tls.files import FileSource
from webhook.tls.keeper import Keeper
from webhook.tls.pair import PairSource
from webhook.tls.selfmade import SelfMadeSource
from webhook.tls.trust import TrustPublisher

NAME = "dnsapi-webhook"

log = structlog.get_logger(__name__)


def main(arguments: Sequence[str]) -> int:
    """Serve until a signal and return the exit status. A wrong option ends the process with a usage message."""
    return run_with(WebhookSettings, arguments, run)


def run(settings: WebhookSettings) -> int:
    """Serve until a signal; return the exit status."""
    without_ports_file = settings.model_copy(update={"ports_file": None})
    return launch(NAME, without_ports_file, lambda manager: assemble(settings, manager))


def assemble(settings: WebhookSettings, manager: Manager) -> None:
    """Add caches, server and certificate to the manager. Raises CannotListenError if the address is in use."""
    measures = Measures(manager.metrics.registry)
    found = caches(manager)
    dispatcher = Dispatcher(_lookup(settings, manager, found), measures)
    keeper = Keeper(_source(settings, manager), manager.clock, measures, settings.tls_interval)
    listener = bind_socket(*settings.host_and_port, option="--address")
    server = HttpsServer(application(dispatcher, settings.max_body_bytes), listener, keeper.context, settings.drain)
    acme = None
    if settings.acme_address:
        acme = SolverServer(settings, manager, Solver(manager, found.policies, found.record_sets), keeper, measures)
        manager.runnable("solver", acme.run)
    manager.runnable("https", lambda: _serve(settings, manager, server, acme, _Needs(found, keeper)))
    manager.runnable("certificate", keeper.run)
    manager.health.add_readiness("https", lambda: "" if server.is_serving else "not serving")
    manager.health.add_readiness("certificate", keeper.describe_problem)


@dataclass(frozen=True, slots=True)
class _Needs:
    """What must be ready before the first request is accepted."""

    caches: Caches
    keeper: Keeper

    async def ready(self) -> None:
        """Wait for a certificate and complete caches.

        Until then no connection is accepted, because answers could be wrong.
        """
        await self.keeper.start()
        await self.caches.complete()


async def _serve(
    settings: WebhookSettings, manager: Manager, server: HttpsServer, acme: SolverServer | None, needs: _Needs
) -> None:
    """Start to serve when everything is ready. The ports file appears after that."""
    await needs.ready()
    ports = {"health": manager.health.port, "webhook": server.port}
    if acme is not None:
        await acme.start()
        ports["acme"] = acme.port
    log.info("serving", port=server.port)
    if settings.ports_file is not None:
        await asyncio.to_thread(write_ports, settings.ports_file, ports)
    await server.run()


def loaded_engine() -> InterpretingEngine:
    """Return a CEL engine after loading its parser and RE2, so that no admission waits for them."""
    engine = InterpretingEngine()
    engine.compile("'a'.matches('a')", Environment(()))
    return engine


def _lookup(settings: WebhookSettings, manager: Manager, found: Caches) -> ClusterLookup:
    engine = loaded_engine()
    contracts = Contracts(manager.client, found.providers, lambda provider: compile_contract(provider, engine))
    return ClusterLookup(
        manager.client,
        found,
        contracts,
        manager.clock,
        controllers=settings.controller_names,
        ledger_writers=settings.ledger_writer_names,
    )


def _source(settings: WebhookSettings, manager: Manager) -> PairSource:
    if settings.tls_cert_file is not None and settings.tls_key_file is not None:
        return FileSource(settings.tls_cert_file, settings.tls_key_file)
    trust = TrustPublisher(manager.client, settings.webhook_configuration, API_SERVICE if settings.acme_address else "")
    return SelfMadeSource(manager.client, settings.certificate_secret, settings.certificate_names, trust, manager.clock)
