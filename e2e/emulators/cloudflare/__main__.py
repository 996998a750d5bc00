"""`python -m e2e.emulators.cloudflare --port N --port-file PATH --token TEXT --plan pro`: run it on loopback."""

import argparse
import asyncio
import sys

from e2e.emulators import program
from e2e.emulators.cloudflare.app import serving
from e2e.emulators.cloudflare.dnssec import served
from e2e.emulators.cloudflare.records import PLANS
from e2e.emulators.cloudflare.world import World
from e2e.emulators.dns_port import answering

ACCOUNT = "a" * 32


def options(arguments: list[str] | None = None) -> argparse.Namespace:
    """Read the command line."""
    parser = program.command_line("cloudflare", "Cloudflare emulator for tests")
    parser.add_argument("--token", default="emulated", help="API token of the one account")
    parser.add_argument("--plan", choices=list(PLANS), default="free", help="plan of zones that are created")
    parser.add_argument("--respell", action="store_true", help="list values in another spelling")
    parser.add_argument("--apex-ttl", type=int, default=0, help="seconds for NS, SOA and DNSKEY at the apex")
    return parser.parse_args(arguments)


async def run(parsed: argparse.Namespace) -> None:
    """Serve until a signal."""
    world = World(plan=PLANS[parsed.plan], respells=parsed.respell, apex_ttl=parsed.apex_ttl)
    world.add_token(parsed.token, ACCOUNT)
    async with serving(world, parsed.port) as url, answering(lambda: served(world)) as port:
        program.announce({"http": url, "dns": f"{program.HOST}:{port}"}, parsed.port_file)
        await asyncio.Event().wait()


if __name__ == "__main__":
    sys.exit(program.main("cloudflare", run(options())))
