"""What the stack's commands print for people."""

import json

from rich.console import Console
from rich.table import Table

from e2e.stack.layout import ROOT
from e2e.stack.services import SERVICES
from e2e.stack.stack import EMULATOR, Stack
from e2e.toolchain import daemons

console = Console(highlight=False, soft_wrap=True)


def print_hints(stack: Stack, provider_hints: list[str]) -> None:
    """Say how to look at a running stack."""
    lines = [
        f"source {stack.layout.env}",
        "source .venv/bin/activate               # adds the command kubectl dns",
        "kubectl get dns-platform -A             # or: kubectl explain recordset.spec",
        *provider_hints,
        _ending(stack),
    ]
    console.print("\nThe stack is running. In a shell:")
    for line in lines:
        console.print(f"  {line}", markup=False)


def _ending(stack: Stack) -> str:
    """Return the command that ends this very stack: `make down` ends the one of the default folder."""
    folder = stack.layout.directory
    if folder == ROOT / ".local":
        return "make down                               # ends it"
    return f"python -m e2e.stack down --directory {folder}"


def print_status(stack: Stack) -> None:
    """Print what runs, with addresses and logs."""
    table = Table()
    for column in ("part", "state", "address", "log"):
        table.add_column(column, no_wrap=True)
    logs = stack.layout.control_plane / "logs"
    table.add_row("control plane", "running", stack.control_plane.server, str(logs))
    names = {EMULATOR: stack.emulator.http} | {one.name: stack.runner.metrics_url(one) for one in SERVICES}
    names |= {name: _address(stack, name) for name in daemons.names(stack.layout.pids) if name not in names}
    for name, address in names.items():
        layout = stack.layout.emulator_home if name == EMULATOR else stack.layout
        state = "running" if daemons.running(name, layout.pids) else "down"
        table.add_row(name, state, address, str(layout.log(name)))
    Console(highlight=False, width=1000).print(table)  # a name or path that is cut cannot be copied


def _address(stack: Stack, name: str) -> str:
    """Return the URL of a part that a demo has added, or "" if it has told none."""
    file = stack.layout.ports(name)
    return str(json.loads(file.read_text()).get("http", "")) if file.exists() else ""
