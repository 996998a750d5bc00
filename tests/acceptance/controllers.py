"""Core, the sources and two providers' controllers on one stack, to be killed together."""

from contextlib import closing
from dataclasses import replace

from e2e.stack import CORE, ROUTE53, Service, Stack, await_service, charts
from e2e.stack.layout import ROOT, SYSTEM_NAMESPACE
from e2e.stack.providers import processes, rfc2136
from e2e.stack.sources import ACCOUNT
from e2e.toolchain.ports import free_ports

RFC2136 = Service("rfc2136", "rfc2136_controller")
SOURCES = Service("sources", "core_controller", own_name="sources")
ALL = (CORE, ROUTE53, RFC2136, SOURCES)


class Controllers:
    """They have the chart's rights. Without leader election, none waits for the lease of a killed one."""

    def __init__(self, stack: Stack) -> None:
        with closing(stack.kube()) as kube:
            charted = processes.install(stack, kube, rfc2136.NAME, charts.only(rfc2136.NAME, [rfc2136.NAMESPACE]))
        stack.control_plane.kubeconfig_for(SYSTEM_NAMESPACE, ACCOUNT, stack.layout.kubeconfig(SOURCES.name))
        added = {RFC2136.name: charted, SOURCES.name: ["--controllers=sources", "--source=ingress"]}
        extra = {one.name: ["--no-leader-elect"] for one in ALL}
        extra[ROUTE53.name].append("--requests-per-second=100")
        ports = stack.runner.ports
        self._stack = stack
        self._runner = replace(
            stack.runner,
            ports=replace(ports, health={**ports.health, **dict(zip(added, free_ports(len(added)), strict=True))}),
            chart_arguments={**stack.runner.chart_arguments, **added},
            extra=extra,
            variables={RFC2136.name: {"PYTHONPATH": str(ROOT / "providers")}},
        )
        stack.kill(ROUTE53)
        self._start()

    def kill(self) -> None:
        """Send SIGKILL to all, and wait for their successors."""
        for one in ALL:
            self._stack.kill(one)
        self._start()

    def _start(self) -> None:
        for one in ALL:
            self._runner.start(one)
        for one in ALL:
            await_service(self._runner, one)
