"""`python -m e2e.stack up | down | status | demo | run`: the local stack on the command line."""

import os
import subprocess
import sys
from importlib import import_module
from importlib.util import find_spec
from pathlib import Path
from typing import Annotated

import typer

from e2e.controlplane import ControlPlaneError
from e2e.kube import KubeError
from e2e.polling import DeadlineError
from e2e.stack import SERVICES, Stack, StackError, demo, sources, story, up, values
from e2e.stack.charts import ChartError
from e2e.stack.layout import ROOT, Layout
from e2e.stack.providers import route53
from e2e.stack.services import log_tail
from e2e.stack.tables import console, print_hints, print_status
from e2e.toolchain import endings
from e2e.toolchain.progress import ProgramError
from libdnsapi.api.provider_table import BUILT_IN

app = typer.Typer(add_completion=False, no_args_is_help=True, pretty_exceptions_enable=False, help=__doc__)

DirectoryOption = Annotated[Path, typer.Option(help="Everything lives under this directory.")]
BesideOption = Annotated[
    Path | None, typer.Option(help="Use the Route 53 emulator of the stack in this directory, as a second cluster.")
]
ValuesOption = Annotated[
    Path | None, typer.Option("--values", help="Chart values. Of the optional components, only the sources start.")
]
ForTestsOption = Annotated[bool, typer.Option("--for-tests", help="Use the values that the tests in e2e/suite need.")]
DEFAULT = ROOT / ".local"
DEMOS = [row.name for row in BUILT_IN if find_spec(f"e2e.stack.providers.{row.name}")]

EXPECTED_ERRORS = (
    ChartError,
    ControlPlaneError,
    DeadlineError,
    KubeError,
    ProgramError,
    StackError,
    demo.DemoError,
)


def _say(text: str) -> None:
    console.print(text, markup=False)


@app.command("up")
def up_command(
    directory: DirectoryOption = DEFAULT,
    beside: BesideOption = None,
    file: ValuesOption = None,
    *,
    for_tests: ForTestsOption = False,
) -> None:
    """Start the stack with the chart's defaults, or find the one that runs."""
    chosen = values.FOR_TESTS if for_tests else None if file is None else values.read(file)
    stack = up(directory.absolute(), _say, beside=beside and beside.absolute(), chosen=chosen)
    sources.follow_values(stack)
    print_hints(stack, [*route53.hints(stack.emulator), f"dig @127.0.0.1 -p {stack.emulator.dns_port} NAME"])


@app.command("down")
def down_command(directory: DirectoryOption = DEFAULT) -> None:
    """End what was started, and nothing else."""
    ended = Stack.down(directory.absolute())
    _say(f"stopped: {', '.join(ended)}" if ended else "nothing ran")


@app.command("status")
def status_command(directory: DirectoryOption = DEFAULT) -> None:
    """Print what runs."""
    print_status(Stack.open(directory.absolute()))


@app.command("demo")
def demo_command(directory: DirectoryOption = DEFAULT, provider: str = "route53", *, keep: bool = False) -> None:
    """Publish a team's Ingress, refuse another team, and ask DNS. The exit code is 0 only if all that happens."""
    if provider not in DEMOS:
        raise StackError(f"there is no demo for {provider!r}: choose one of {', '.join(DEMOS)}")
    module = import_module(f"e2e.stack.providers.{provider}")
    layout = Layout(directory.absolute())
    ran_before = layout.env.exists()  # what `down` removes
    chosen = values.read(layout.chosen_values) if ran_before else {}
    if chosen.get("sources", {}).get("enabled") is False:  # the demo publishes an Ingress
        chosen["sources"]["enabled"] = True
    stack = up(layout.directory, _say, chosen=chosen)
    kube = stack.kube()
    try:
        sources.start_from_values(stack)
        zone = module.start_with_zone(stack, kube, f"{provider}.example")
        if (added := layout.directory / f"{provider}.json").exists():
            _say(values.changes({provider: values.read(added)[provider]}))
        story.tell(kube, zone, _say)
    except demo.DemoError, DeadlineError:
        _print_logs(stack)
        raise
    finally:
        kube.close()
        if not (keep or ran_before):
            Stack.down(layout.directory)
    if keep or ran_before:
        print_hints(stack, [*zone.hints, story.spell_query(zone)])


@app.command("run", context_settings={"allow_extra_args": True, "ignore_unknown_options": True})
def run_command(context: typer.Context, directory: DirectoryOption = DEFAULT) -> None:
    """Run a command on a fresh stack with the stack's environment; end the stack; exit with the command's code."""
    path = directory.absolute()
    Stack.down(path)
    stack = up(path, _say)
    try:
        environment = dict(os.environ) | stack.environment()
        code = subprocess.run(context.args, env=environment, cwd=ROOT, check=False).returncode  # noqa: S603 — the caller's own command
        if code:
            _print_logs(stack)
    finally:
        Stack.down(path)
    raise typer.Exit(code)


def _print_logs(stack: Stack) -> None:
    for name in (*(service.name for service in SERVICES), sources.NAME):
        _say(log_tail(stack.layout, name, lines=30))


def main() -> int:
    """Run the command line; errors that a person can act on are printed without a traceback."""
    endings.make_orderly()
    try:
        app(standalone_mode=True)
    except EXPECTED_ERRORS as error:
        print(f"error: {error}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
