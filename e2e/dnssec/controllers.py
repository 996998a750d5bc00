"""The controllers of the scenarios. They compare zones every ten minutes, so a missed wake-up fails a test."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import closing, contextmanager
from dataclasses import replace
from threading import Lock

from e2e.dnssec.judges import TTL
from e2e.stack import CORE, ROUTE53, Service, Stack, await_service, charts
from e2e.stack.layout import ROOT
from e2e.stack.providers import processes, rfc2136
from e2e.stack.services import replaced
from e2e.toolchain import daemons
from e2e.toolchain.ports import free_ports


class Controllers:
    """They have the chart's rights. Without leader election, none waits for the lease of a killed one."""

    def __init__(self, stack: Stack) -> None:
        """Take over core and the Route 53 controller, and add the one for DNS servers."""
        self.stack, self._installing = stack, Lock()
        self._runners = {CORE: replace(stack.runner, extra={CORE.name: ["--no-leader-elect"]})}
        stack.kill(ROUTE53)
        self._start(ROUTE53, stack.runner.chart_arguments[ROUTE53.name], TTL, {})
        self.add(rfc2136.NAME, rfc2136.NAMESPACE, {"--serial-interval": "2s"})

    def add(self, provider: str, namespace: str, options: Mapping[str, str], ttl: int = TTL, **variables: str) -> None:
        """Start a provider's controller. It may read the Secrets of `namespace`. `ttl` is that of the zones' apex."""
        with self._installing, closing(self.stack.kube()) as kube:
            charted = processes.install(self.stack, kube, provider, charts.only(provider, [namespace]))
        self._start(Service(provider, processes.controller_name(provider)), replaced(charted, options), ttl, variables)

    def _start(self, service: Service, arguments: Sequence[str], ttl: int, variables: Mapping[str, str]) -> None:
        name, runner = service.name, self.stack.runner
        service = replace(service, module="e2e.dnssec.short_ttls", own_name=name)
        self._runners[service] = replace(
            runner,
            ports=replace(runner.ports, health={name: free_ports(1)[0], **runner.ports.health}),
            chart_arguments={name: [name, str(ttl), *arguments, "--no-leader-elect"]},
            variables={name: {"PYTHONPATH": str(ROOT / "providers"), **variables}},
        )
        self._runners[service].start(service)

    @contextmanager
    def killed(self) -> Iterator[None]:
        """Send SIGKILL to all that run, and start them again after the block."""
        running = {
            one: runner for one, runner in self._runners.items() if daemons.running(one.name, runner.layout.pids)
        }
        for one in running:
            self.stack.kill(one)
        try:
            yield
        finally:
            for one, runner in running.items():
                runner.start(one)
            for one, runner in running.items():
                await_service(runner, one)
