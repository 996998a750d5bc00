"""Both listeners of one emulator process, and the file that says where they are."""

import socket
from dataclasses import dataclass, field
from pathlib import Path
from typing import Final

import uvicorn

from e2e.emulators.program import HOST, announce
from e2e.emulators.route53.app import create_app
from e2e.emulators.route53.connection import CuttableProtocol
from e2e.emulators.route53.dns_server import DnsServer
from e2e.emulators.route53.settings import Settings
from e2e.emulators.route53.world import World

BACKLOG: Final = 128


@dataclass(frozen=True, slots=True)
class Options:
    """Where to listen (0: any free port), as which account, where to say so, and how to behave."""

    port: int
    dns_port: int
    port_file: Path | None
    account_id: str
    settings: Settings = field(default_factory=Settings)


class _AnnouncingServer(uvicorn.Server):
    """A server that writes the port file once it serves."""

    def __init__(self, config: uvicorn.Config, port_file: Path | None, addresses: dict[str, str]) -> None:
        """Announce these addresses."""
        super().__init__(config)
        self._port_file = port_file
        self._addresses = addresses

    async def startup(self, sockets: list[socket.socket] | None = None) -> None:
        """Start, then announce."""
        await super().startup(sockets)
        announce(self._addresses, self._port_file)


async def run(options: Options) -> None:
    """Serve until SIGINT or SIGTERM. Raises OSError if a port is taken."""
    if options.port_file is not None:
        options.port_file.unlink(missing_ok=True)
    world = World(options.account_id, options.settings)
    dns_server = DnsServer(lambda: world.state.zones)
    listener = socket.create_server((HOST, options.port), backlog=BACKLOG)
    # asyncio sets this only on sockets made with an explicit protocol number; without it a page waits 40 ms for an ACK.
    listener.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    try:
        await dns_server.start(options.dns_port)
        addresses = {
            "http": f"http://{HOST}:{listener.getsockname()[1]}",
            "dns": f"{HOST}:{dns_server.port}",
        }
        config = uvicorn.Config(
            create_app(world),
            http=CuttableProtocol,
            lifespan="off",
            log_level="warning",
            access_log=False,
            timeout_graceful_shutdown=1,
            timeout_keep_alive=75,
        )
        await _AnnouncingServer(config, options.port_file, addresses).serve([listener])
    finally:
        dns_server.stop()
        listener.close()
