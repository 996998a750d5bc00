"""The plugin's views of a whole cluster, whose cost must not grow with its namespaces."""

import io
import sys
from collections.abc import Callable, Mapping
from contextlib import redirect_stderr, redirect_stdout
from functools import partial
from pathlib import Path
from unittest import mock

from kubectl_dns.commands.ui import routes
from kubectl_dns.commands.ui.memory import Memory
from kubectl_dns.commands.ui.session import Session
from kubectl_dns.commands.ui.snapshot import Snapshots
from kubectl_dns.start import main as plugin
from tests.kubectl_dns.namespace_cluster import HOME


def run_command(*arguments: str) -> None:
    """Run a command of the plugin in this process, and drop its output."""
    argv = ["kubectl-dns", "--debug", *arguments]
    with mock.patch.object(sys, "argv", argv), redirect_stdout(io.StringIO()), redirect_stderr(io.StringIO()):
        assert plugin.run() == 0


def open_console() -> None:
    """Read the console's snapshot, and render its first page."""
    snapshots = Snapshots(Session(Path("none"), "bench", "admin", HOME))
    assert routes.answer(snapshots, Memory(), "GET", "", {}).status == 200


CASES: Mapping[str, Callable[[], None]] = {
    "problems": partial(run_command, "records", "--problems", "--all-namespaces"),
    "zones": partial(run_command, "zones", "--all-namespaces"),
    "console": open_console,
}
