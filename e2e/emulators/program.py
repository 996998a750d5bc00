"""The inside of an emulator's process: common options, the port file, the exit status."""

import argparse
import asyncio
import contextlib
import json
import sys
from collections.abc import Coroutine, Mapping
from pathlib import Path
from typing import Final

HOST: Final = "127.0.0.1"


def command_line(name: str, description: str) -> argparse.ArgumentParser:
    """Return a parser with the options that every emulator has."""
    parser = argparse.ArgumentParser(prog=f"python -m e2e.emulators.{name}", description=description)
    parser.add_argument("--port", type=int, default=0, help="HTTP port, 0 for any free one")
    parser.add_argument("--port-file", type=Path, default=None, help="where to write the addresses as JSON")
    return parser


def announce(addresses: Mapping[str, str], port_file: Path | None) -> None:
    """Print the addresses and write them as JSON. Readers see the whole file or none."""
    print(" ".join(f"{name}={address}" for name, address in addresses.items()), flush=True)
    if port_file is not None:
        partial = port_file.with_name(f".{port_file.name}.partial")
        partial.write_text(json.dumps(addresses) + "\n")
        partial.replace(port_file)


def main(name: str, serving: Coroutine[None, None, None]) -> int:
    """Serve until a signal, and return the exit status: 1 if a port is taken."""
    try:
        with contextlib.suppress(KeyboardInterrupt):
            asyncio.run(serving)
    except OSError as error:
        print(f"{name} emulator: cannot listen: {error}", file=sys.stderr)
        return 1
    return 0
