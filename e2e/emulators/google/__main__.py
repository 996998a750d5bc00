"""`python -m e2e.emulators.google --port N --port-file PATH`: run it on loopback."""

import argparse
import asyncio
import sys

from e2e.emulators import program
from e2e.emulators.google.app import serving
from e2e.emulators.google.world import World


async def run(parsed: argparse.Namespace) -> None:
    """Serve until a signal."""
    async with serving(World(), parsed.port) as url:
        program.announce({"http": url}, parsed.port_file)
        await asyncio.Event().wait()


if __name__ == "__main__":
    sys.exit(program.main("google", run(program.command_line("google", "Cloud DNS emulator for tests").parse_args())))
