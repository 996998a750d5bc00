"""The processes of a stack as the pods that Prometheus discovers, and their rolling updates."""

import json
import shutil
import sys
from dataclasses import dataclass, replace
from pathlib import Path

from e2e.monitoring.prometheus import Prometheus
from e2e.stack import Stack, await_service, charts
from e2e.stack.services import Service
from e2e.toolchain import daemons
from e2e.toolchain.ports import free_ports


@dataclass(frozen=True)
class Pods:
    """A pod has the name of its pid file."""

    stack: Stack
    prometheus: Prometheus
    stranger_port: int

    def discover(self) -> None:
        """Have Prometheus scrape the stranger, and each process that runs and has a health port."""
        ports = {"other-operator": self.stranger_port}
        pids = self.stack.layout.pids
        for name in daemons.names(pids):
            for argument in json.loads((pids / f"{name}.pid").read_text())["command"]:
                if argument.startswith("--health-port=") and daemons.running(name, pids):
                    ports[name] = int(argument.partition("=")[2])
        self.prometheus.scrape(ports)

    def start(self, service: Service, name: str, source: Path, *options: str, python: str = sys.executable) -> None:
        """Start another pod of a service, with the code and the chart of a checkout, and the libraries of `python`."""
        layout = self.stack.layout
        values = json.loads((layout.directory / "values.json").read_text())
        rendered = charts.render(values, layout.directory / f"{name}.json", source)
        runner = replace(
            self.stack.runner,
            ports=replace(self.stack.runner.ports, health={name: free_ports(1)[0]}),
            chart_arguments={name: [*rendered.arguments(service.component), *options]},
            source=source,
            python=python,
        )
        shutil.copy(layout.kubeconfig(service.name), layout.kubeconfig(name))
        pod = replace(service, own_name=name)
        runner.start(pod)
        await_service(runner, pod)
        self.discover()

    def stop(self, *names: str) -> None:
        """Delete pods."""
        for name in names:
            daemons.stop_recorded(name, self.stack.layout.pids)
        self.discover()
