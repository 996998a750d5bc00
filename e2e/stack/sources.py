"""The sources controller beside a local stack: a process of its own with the rights of its own account."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace
from pathlib import Path

from e2e.polling import eventually
from e2e.stack import charts
from e2e.stack.bringup import await_service
from e2e.stack.layout import SYSTEM_NAMESPACE
from e2e.stack.services import ACME, CORE, Service, http_ok
from e2e.stack.stack import Stack, StackError
from e2e.stack.values import FOR_TESTS
from e2e.toolchain import daemons
from e2e.toolchain.ports import free_ports

ACCOUNT = "dnsapi-sources"
NAME = "sources"


@dataclass(frozen=True)
class Sources:
    """The running process."""

    daemon: daemons.Daemon
    health: str
    log: Path

    def tail(self, characters: int = 2000) -> str:
        """Return the end of its log."""
        return self.log.read_text(errors="replace")[-characters:]


@contextmanager
def sources(stack: Stack, folder: Path, *options: str, module: str = "core_controller") -> Iterator[Sources]:
    """Run the sources controller; its files go into `folder`, `options` are added to its command line.

    It is stopped as a pod is, so that the next one does not wait for its lease. Raises StackError where it ended by
    itself. `module` is its entry point.
    """
    kubeconfig = stack.control_plane.kubeconfig_for(SYSTEM_NAMESPACE, ACCOUNT, folder / "kubeconfig")
    (port,) = free_ports(1)
    command = [stack.runner.python, "-m", module, "--controllers", "sources", "--kubeconfig", str(kubeconfig)]
    command += ["--lease-namespace", SYSTEM_NAMESPACE, "--health-host", "127.0.0.1", "--health-port", str(port)]
    environment = {"PATH": "/usr/bin:/bin"}
    log = folder / "log"
    daemon = daemons.start(NAME, [*command, *options], folder, log=log, env=environment, cwd=stack.runner.source)
    running = Sources(daemon, f"http://127.0.0.1:{port}", log)
    try:
        eventually(lambda: not daemon.alive or http_ok(f"{running.health}/readyz"), what="sources that are ready")
        yield running
        if not daemon.alive:
            raise StackError(f"the sources controller ended by itself:\n{running.tail()}")
    finally:
        daemons.stop_recorded(NAME, folder)


def follow_values(stack: Stack) -> None:
    """Start or stop the sources as the stack's values say, unless somebody else runs them. Raises StackError."""
    if ACME.name in stack.runner.chart_arguments or json.loads(stack.layout.chosen_values.read_text()) == FOR_TESTS:
        return  # the demo of certificates and the tests start the sources themselves
    start_from_values(stack)


def start_from_values(stack: Stack) -> None:
    """Run the sources with the chart's command line if the stack's values turn them on. Raises StackError."""
    layout = stack.layout
    service = Service(NAME, CORE.module, own_name=NAME)
    daemons.stop_recorded(NAME, layout.pids)
    file = layout.directory / "values.json"
    rendered = charts.render(json.loads(file.read_text()), file)
    if rendered.runs(NAME):
        stack.control_plane.kubeconfig_for(SYSTEM_NAMESPACE, ACCOUNT, layout.kubeconfig(NAME))
        ports = replace(stack.runner.ports, health={NAME: free_ports(1)[0]})
        runner = replace(stack.runner, ports=ports, chart_arguments={NAME: rendered.arguments(NAME)})
        runner.start(service)
        await_service(runner, service)
