"""Opens connections, only to allowed servers. A slow server does not delay the others."""

import asyncio
import socket
from collections.abc import Hashable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass, field
from functools import partial
from weakref import WeakValueDictionary

from libdnsapi.provider import Failure, ServiceError
from rfc2136_controller.allowed import AllowedServers, as_address

CONNECT_SECONDS = 5.0
ASK_FOR_IT = "ask the platform team to add it to --allowed-servers"
_LOOKUPS = ThreadPoolExecutor(max_workers=1024, thread_name_prefix="lookup")
"""A separate thread pool for lookups. They block and cannot be cancelled, so they could fill the event loop's pool."""

Streams = tuple[asyncio.StreamReader, asyncio.StreamWriter]


@dataclass(frozen=True, slots=True)
class Network:
    """Opens the connections to all servers."""

    allowed: AllowedServers = field(default_factory=AllowedServers)
    connections: int = 32
    """How many connections one key may have to one server."""
    _limits: WeakValueDictionary[Hashable, asyncio.Semaphore] = field(default_factory=WeakValueDictionary)

    def limit(self, account: Hashable) -> asyncio.Semaphore:
        """Return the semaphore that each connection of this server and key must hold."""
        return self._limits.setdefault(account, asyncio.Semaphore(self.connections))

    async def open(self, host: str, port: int, ahead: int) -> Streams:
        """Connect to a server. Up to `ahead` octets are received before they are read.

        Raises ServiceError: UNAVAILABLE, or ACCESS_DENIED if the server is not allowed.
        """
        try:
            async with asyncio.timeout(CONNECT_SECONDS):
                return await _first(await self._addresses(host, port), port, ahead)
        except (OSError, UnicodeError) as error:  # TimeoutError is an OSError
            reason = "does not answer" if isinstance(error, TimeoutError) else "cannot be reached"
            raise ServiceError(Failure.UNAVAILABLE, f"the DNS server {reason}") from None

    async def _addresses(self, host: str, port: int) -> list[str]:
        """Return the allowed addresses. Connections go to exactly these: a second lookup could give others."""
        found = await _look_up(host, port) if self.allowed.may_allow(host, port) else []
        if not self.allowed.allows(host, port):
            found = [address for address in found if self.allowed.allows(address, port)]
        if not found:
            message = "the controller may not connect to the address of server or transferFrom"
            raise ServiceError(Failure.ACCESS_DENIED, message, advice=ASK_FOR_IT)
        return found


async def _look_up(host: str, port: int) -> list[str]:
    if as_address(host) is not None:
        return [host]
    look_up = partial(socket.getaddrinfo, host, port, type=socket.SOCK_STREAM)
    return [str(found[4][0]) for found in await asyncio.get_running_loop().run_in_executor(_LOOKUPS, look_up)]


async def _first(addresses: list[str], port: int, ahead: int) -> Streams:
    connect = partial(asyncio.open_connection, port=port, limit=ahead // 2 + 1)  # a stream buffers twice its limit
    for address in addresses[:-1]:
        with suppress(OSError):
            return await connect(address)
    return await connect(addresses[-1])
