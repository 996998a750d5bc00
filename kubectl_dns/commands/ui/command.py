"""`kubectl dns ui`: serves the console on loopback until it is interrupted."""

import gc
import signal
from contextlib import suppress
from functools import partial

import click

from kubectl_dns.commands.ui import browser, session
from kubectl_dns.commands.ui.server import Console
from kubectl_dns.inputs.options import ZONE, ConnectionOptions, connected, name_servers
from kubectl_dns.start.help_layout import CommandWithExamples
from kubectl_dns.terminal import output


@click.command(cls=CommandWithExamples)
@click.option("--zone", default="", type=ZONE, metavar="[NAMESPACE/]ZONE", help="Show only this Zone.")
@click.option("--allow-changes", is_flag=True, help="Offer to confirm deletions, pause, resume and reconcile.")
@click.option(
    "--port", type=click.IntRange(1024, 65535), metavar="PORT", help="Port on 127.0.0.1. Default: a free one."
)
@click.option("--open/--no-open", "opens", default=True, show_default=True, help="Start a browser.")
@click.option("--dns/--no-dns", "ask", default=True, show_default=True, help="Offer to query DNS for a name.")
@name_servers
@partial(connected, namespace_help="Show only this namespace. Default: all, or else that of the kubeconfig context.")
def command(  # noqa: PLR0913 — one argument an option
    connection: ConnectionOptions,
    *,
    zone: str,
    allow_changes: bool,
    port: int | None,
    opens: bool,
    ask: bool,
    servers: tuple[str, ...],
) -> None:
    """Open a console in your browser: problems, names, Zones, waiting deletions and previews.

    It runs on this machine with your own RBAC permissions, and installs nothing in the cluster. The printed address
    works once. From a remote shell, choose a --port, and forward the same port with `ssh -L`. Press Ctrl-C to stop.

    Exit status: 0 stopped; 2 an error.
    """
    gc.enable()  # unlike other commands, this one runs for hours
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    with connection.open() as cluster:
        begun = session.begin(cluster, connection, zone, servers if ask else None, allow_changes=allow_changes)
        with Console(begun, port or 0) as console, suppress(KeyboardInterrupt):
            output.say(f"Reading the records as {begun.user}...")
            console.snapshots.get()
            output.line(console.guard.new_address())
            mode = "can confirm, pause, resume and reconcile" if allow_changes else "is read-only"
            output.say(f"This address works once. The console {mode}. Press Ctrl-C to stop.")
            if opens and browser.is_available():
                browser.show(console.guard.new_address(), cluster.path.parent)
            console.serve_forever()
