"""The controllers of the scenarios."""

from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import replace

from e2e.stack import CORE, ROUTE53, Service, Stack, await_service, charts
from e2e.stack.layout import ROOT
from e2e.stack.providers import processes, rfc2136
from e2e.toolchain.ports import free_ports

RFC2136 = Service(rfc2136.NAME, processes.controller_name(rfc2136.NAME))
_ALL = (CORE, ROUTE53, RFC2136)


class Controllers:
    """Core, Route 53's and the DNS servers'. They compare zones every ten minutes, so a missed wake-up fails a test."""

    def __init__(self, stack: Stack) -> None:
        """Add the controller for DNS servers to a stack. Without leader election, none waits for a killed one."""
        with closing(stack.kube()) as kube:
            charted = processes.install(stack, kube, rfc2136.NAME, charts.only(rfc2136.NAME, [rfc2136.NAMESPACE]))
        self.stack, ports = stack, stack.runner.ports
        self._runner = replace(
            stack.runner,
            ports=replace(ports, health={**ports.health, RFC2136.name: free_ports(1)[0]}),
            chart_arguments={**stack.runner.chart_arguments, RFC2136.name: [*charted, "--serial-interval=2s"]},
            extra={one.name: ["--no-leader-elect"] for one in _ALL},
            variables={RFC2136.name: {"PYTHONPATH": str(ROOT / "providers")}},
        )
        self._start()

    @contextmanager
    def killed(self) -> Iterator[None]:
        """Send SIGKILL to all, and start them again after the block."""
        for one in _ALL:
            self.stack.kill(one)
        try:
            yield
        finally:
            self._start()

    def _start(self) -> None:
        for one in _ALL:
            self._runner.start(one)
        for one in _ALL:
            await_service(self._runner, one)
