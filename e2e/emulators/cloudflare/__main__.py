"""`python -m e2e.emulators.cloudflare --port N --port-file PATH --token TEXT --plan pro`: run it on loopback."""

import argparse
import asyncio
import contextlib
import json
import sys
from pathlib import Path
from urllib.parse import urlsplit

from e2e.emulators.cloudflare.app import serving
from e2e.emulators.cloudflare.records import PLANS
from e2e.emulators.cloudflare.world import World

ACCOUNT = "a" * 32


def options(arguments: list[str] | None = None) -> argparse.Namespace:
    """Read the command line."""
    parser = argparse.ArgumentParser(
        prog="python -m e2e.emulators.cloudflare", description="Cloudflare emulator for tests"
    )
    parser.add_argument("--port", type=int, default=0, help="HTTP port, 0 for any free one")
    parser.add_argument("--port-file", type=Path, default=None, help="where to write the address as JSON")
    parser.add_argument("--token", default="emulated", help="API token of the one account")
    parser.add_argument("--plan", choices=list(PLANS), default="free", help="plan of zones that are created")
    return parser.parse_args(arguments)


async def run(parsed: argparse.Namespace) -> None:
    """Serve until a signal."""
    world = World(plan=PLANS[parsed.plan])
    world.add_token(parsed.token, ACCOUNT)
    async with serving(world, parsed.port) as url:
        print(f"http={url}", flush=True)
        if parsed.port_file is not None:
            partial = parsed.port_file.with_name(f".{parsed.port_file.name}.partial")
            partial.write_text(json.dumps({"http": url, "port": urlsplit(url).port}) + "\n")
            partial.replace(parsed.port_file)
        await asyncio.Event().wait()


def main() -> int:
    """Run until a signal; 1 if the port is taken."""
    try:
        with contextlib.suppress(KeyboardInterrupt):
            asyncio.run(run(options()))
    except OSError as error:
        print(f"cloudflare emulator: cannot listen: {error}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
