"""`python -m e2e.emulators.google --port N --port-file PATH`: run it on loopback."""

import argparse
import asyncio
import sys

from e2e.emulators import program
from e2e.emulators.dns_port import answering
from e2e.emulators.google.app import serving
from e2e.emulators.google.dnssec import served
from e2e.emulators.google.world import World


async def run(parsed: argparse.Namespace) -> None:
    """Serve until a signal."""
    world = World(apex_ttl=parsed.apex_ttl)
    async with serving(world, parsed.port) as url, answering(lambda: served(world)) as port:
        program.announce({"http": url, "dns": f"{program.HOST}:{port}"}, parsed.port_file)
        await asyncio.Event().wait()


if __name__ == "__main__":
    parser = program.command_line("google", "Cloud DNS emulator for tests")
    parser.add_argument("--apex-ttl", type=int, default=0, help="seconds for NS, SOA and DNSKEY at the apex")
    sys.exit(program.main("google", run(parser.parse_args())))
