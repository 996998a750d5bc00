"""`python -m e2e.emulators.azure --port N --port-file PATH --private-zone NAME`: run it on loopback."""

import argparse
import asyncio
import sys

from e2e.emulators import program
from e2e.emulators.azure.answers import served
from e2e.emulators.azure.app import serving
from e2e.emulators.azure.world import World
from e2e.emulators.dns_port import answering


def options() -> argparse.Namespace:
    """Read the command line."""
    parser = program.command_line("azure", "Azure DNS emulator for tests")
    parser.add_argument("--zone", action="append", default=[], help="a public zone that exists")
    parser.add_argument("--private-zone", action="append", default=[], help="a private zone that exists")
    return parser.parse_args()


async def run(parsed: argparse.Namespace) -> None:
    """Serve until a signal. The certificate authority is written beside the port file."""
    world = World()
    for private, names in ((False, parsed.zone), (True, parsed.private_zone)):
        for name in names:
            world.add_zone(name, private=private)
    async with serving(world, parsed.port) as addresses, answering(lambda: served(world)) as port:
        if parsed.port_file is not None:
            parsed.port_file.with_suffix(".pem").write_text(addresses.authority)
        program.announce(
            {"http": addresses.http, "login": addresses.login, "dns": f"{program.HOST}:{port}"}, parsed.port_file
        )
        await asyncio.Event().wait()


if __name__ == "__main__":
    sys.exit(program.main("azure", run(options())))
