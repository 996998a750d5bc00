"""Two local stacks that share their providers' emulators, and a kubeconfig with a context for each."""

import re
import signal
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, closing, contextmanager
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

import yaml

from e2e.kube import Document
from e2e.stack import CORE, ROUTE53, Service, Stack, await_service, charts, up, values
from e2e.stack.demo import Say
from e2e.stack.layout import ROOT, SYSTEM_NAMESPACE
from e2e.stack.services import replaced
from e2e.switch.reader import Reader
from e2e.toolchain import daemons
from e2e.toolchain.ports import free_ports

BLUE, GREEN = "blue", "green"
SOURCES = Service("sources", CORE.module, own_name="sources")
WITHOUT_LEASE = {"extraArgs": ["--no-leader-elect"]}
"""A lost lease would end a suspended controller before it could write, and delay the successor of a killed one."""


def controller_of(provider: str) -> Service:
    """Return a provider's controller."""
    return ROUTE53 if provider == ROUTE53.component else Service(provider, f"{provider}_controller")


class Cluster:
    """One of the two. Its services have the chart's rights and command lines."""

    def __init__(self, name: str, stack: Stack) -> None:
        """Connect as an administrator."""
        self.name, self.stack, self.kube = name, stack, stack.kube()
        folder, file = stack.layout.directory.parent, stack.layout.directory / "values.json"
        self.shell = Reader(folder / "kubeconfig", folder)
        self._rendered = charts.render(values.read(file), file, stack.runner.source)

    def add(self, service: Service, options: Mapping[str, str] | None = None, **variables: str) -> None:
        """Start a further service of the chart, unless it runs. `options` replace the chart's."""
        runner, name = self.stack.runner, service.name
        if name not in runner.chart_arguments:
            account = self._rendered.account(service.component)
            self.stack.control_plane.kubeconfig_for(SYSTEM_NAMESPACE, account, runner.layout.kubeconfig(name))
            arguments = replaced(self._rendered.arguments(service.component), options or {})
            runner = replace(
                runner,
                ports=replace(runner.ports, health={**runner.ports.health, name: free_ports(1)[0]}),
                chart_arguments={**runner.chart_arguments, name: arguments},
                variables={**runner.variables, name: {"PYTHONPATH": str(ROOT / "providers"), **variables}},
            )
            self.stack = replace(self.stack, runner=runner)
        runner.start(service)
        await_service(runner, service)

    def restart(self, service: Service, cluster_name: str) -> None:
        """Start a controller again, as after an upgrade of the chart with this `global.clusterName`."""
        runner = self.stack.runner
        arguments = replaced(runner.chart_arguments[service.name], {"--cluster-name": cluster_name})
        runner = replace(runner, chart_arguments={**runner.chart_arguments, service.name: arguments})
        self.stack = replace(self.stack, runner=runner)
        daemons.stop_recorded(service.name, self.stack.layout.pids)
        self.add(service)

    @contextmanager
    def suspend(self, services: Sequence[Service]) -> Iterator[None]:
        """Freeze these processes during the block."""
        with ExitStack() as frozen:
            for service in services:
                daemon = daemons.running(service.name, self.stack.layout.pids)
                assert daemon is not None, f"{service.name} does not run"
                daemon.send_signal(signal.SIGSTOP)
                frozen.callback(daemon.send_signal, signal.SIGCONT)
            yield

    def preview_activation(self, *arguments: str) -> str:
        """Return the command that the dry run of `activate` prints."""
        printed = self.shell.run(" ".join(["kubectl dns activate", *arguments, "--context", self.name, "--dry-run"]))
        commands = re.findall(r"kubectl dns activate .*--confirm.*", printed)
        assert commands, printed
        return str(commands[-1])


class Pair(NamedTuple):
    """The emulators and DNS servers belong to the stack of blue."""

    blue: Cluster
    green: Cluster


@contextmanager
def run_pair(directory: Path, say: Say, chosen: Document, *, keep: bool = False) -> Iterator[Pair]:
    """Run two new clusters with these chart values, which may name them. With `keep`, they outlive the block."""
    for name in (BLUE, GREEN):
        Stack.down(directory / name)
    with ExitStack() as started:
        clusters = {}
        for name, beside in ((BLUE, None), (GREEN, directory / BLUE)):
            say(f"starting the cluster {name}")
            if not keep:
                started.callback(Stack.down, directory / name)
            stack = up(directory / name, say, beside=beside, chosen={"global": {"clusterName": name}} | chosen)
            clusters[name] = Cluster(name, stack)
            started.enter_context(closing(clusters[name].kube))
        pair = Pair(**clusters)
        write_kubeconfig(pair)
        yield pair


@contextmanager
def run_beside(first: Cluster, name: str, chosen: Document) -> Iterator[Cluster]:
    """Run a further new cluster that uses the emulators of the first."""
    home = first.stack.layout.directory
    directory = home.parent / name
    try:
        cluster = Cluster(name, up(directory, print, beside=home, chosen=chosen))
        with closing(cluster.kube):
            yield cluster
    finally:
        Stack.down(directory)


def write_kubeconfig(pair: Pair) -> None:
    """Set no current context, so that a command that loses its --context fails."""
    merged: Document = {"apiVersion": "v1", "kind": "Config", "clusters": [], "users": [], "contexts": []}
    for cluster in pair:
        own, name = yaml.safe_load(cluster.kube.kubeconfig.read_text()), cluster.name
        for part in ("clusters", "users"):
            merged[part].append(own[part][0] | {"name": name})
        merged["contexts"].append({"name": name, "context": {"cluster": name, "user": name}})
    file = pair.blue.shell.kubeconfig
    file.touch(mode=0o600)
    file.write_text(yaml.safe_dump(merged))
