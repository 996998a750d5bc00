"""The controller's adapter with one Secret, and servers on the loopback address that misbehave."""

import asyncio
from base64 import b64encode
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager, suppress

from prometheus_client import CollectorRegistry

from libdnsapi.api.meta import SECRETS
from libdnsapi.api.providers.rfc2136.identity import Rfc2136Identity
from libdnsapi.engine.cluster.secrets import CredentialSecret, IdentitySecrets
from libdnsapi.engine.context import AdapterContext
from libdnsapi.runtime.informer import Informer
from libdnsapi.testing.clock import FakeClock
from libdnsapi.testing.kubernetes import FakeKubernetes
from rfc2136_controller.identity import Accounts
from rfc2136_controller.settings import Rfc2136Settings

SECRET = "c2VjcmV0"  # noqa: S105 — of tests
Behaviour = Callable[[asyncio.StreamReader, asyncio.StreamWriter], Awaitable[None]]


def accounts(secret: str = SECRET, **settings: object) -> Accounts:
    """Return the adapter. Every identity of `identity` has this secret."""
    kubernetes = FakeKubernetes(FakeClock())
    secrets = Informer(kubernetes, SECRETS, CredentialSecret)
    body = {"metadata": {"namespace": "dns", "name": "key"}, "data": {"secret": b64encode(secret.encode()).decode()}}
    secrets.store.observe(kubernetes.seed(SECRETS, body))  # type: ignore[arg-type]
    context = AdapterContext(
        IdentitySecrets({"dns": secrets}, "the DNS server"), FakeClock(), CollectorRegistry(), lambda: None, print
    )
    return Accounts(Rfc2136Settings(**settings), context)  # type: ignore[arg-type]


def identity(server: str, key_name: str = "dnsapi", **spec: str) -> Rfc2136Identity:
    """Return an identity that is named after its key."""
    tsig = {"keyName": key_name, "secretRef": {"name": "key", "key": "secret"}}
    metadata = {"namespace": "dns", "name": key_name}
    return Rfc2136Identity.model_validate({"metadata": metadata, "spec": {"server": server, "tsig": tsig, **spec}})


async def silent(reader: asyncio.StreamReader, _: asyncio.StreamWriter) -> None:
    """Read everything and never answer."""
    await reader.read()


@asynccontextmanager
async def listening(behaviour: Behaviour) -> AsyncIterator[tuple[int, list[asyncio.StreamWriter]]]:
    """Run a server. Yields its port and the list of all connections that it gets."""
    connections: list[asyncio.StreamWriter] = []
    tasks: list[asyncio.Task[None]] = []

    async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with suppress(OSError, EOFError):
            await behaviour(reader, writer)
        writer.transport.abort()

    def accept(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        connections.append(writer)
        tasks.append(asyncio.create_task(serve(reader, writer)))

    async with await asyncio.start_server(accept, "127.0.0.1", backlog=512) as server:
        try:
            yield server.sockets[0].getsockname()[1], connections
        finally:
            for writer in connections:
                writer.transport.abort()
            await asyncio.gather(*tasks)
