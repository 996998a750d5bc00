"""Switches on the controller for Challenges and the solver in a running stack, as `helm upgrade` would.

Other stacks run without them: while the webhook is down, its APIService blocks the deletion of every namespace.
"""

import json
from dataclasses import replace

from e2e.conditions import has_condition
from e2e.kube import Document, Kube
from e2e.polling import eventually
from e2e.stack import charts, installation
from e2e.stack.bringup import await_service
from e2e.stack.layout import SYSTEM_NAMESPACE
from e2e.stack.services import ACME, WEBHOOK, Runner, replaced
from e2e.stack.stack import Stack
from e2e.toolchain import daemons
from e2e.toolchain.ports import free_ports

_VALUES = {"sources": {"enabled": False}, "webhook": {"tls": {"mode": "selfSigned"}}}
"""The controller has its fewest rights. As by default, the webhook must set the APIService's caBundle."""
API_SERVICE = ("apiregistration.k8s.io/v1", "APIService", "", "v1alpha1.acme.dns.appthrust.io")


def switched(values: Document, *, on: bool) -> Document:
    """Return these chart values with certificates on or off."""
    return values | {"acme": {"enabled": on}}


def is_enabled(values: Document) -> bool:
    """Return True if these chart values have certificates on."""
    return values == switched(values, on=True)


def enable(stack: Stack, kube: Kube) -> Stack:
    """Return the stack with the controller and an available solver. Raises StackError, ChartError."""
    layout, file = stack.layout, stack.layout.directory / "values.json"
    rendered = charts.render(switched(json.loads(file.read_text()) | _VALUES, on=True), file)
    health, port = free_ports(2)
    stack = replace(stack, runner=_runner(stack.runner, rendered, health, port))
    for service in (WEBHOOK, ACME):
        daemons.stop_recorded(service.name, layout.pids)
    installation.rights(kube, rendered.rights())
    stack.control_plane.kubeconfig_for(SYSTEM_NAMESPACE, rendered.account(ACME.component), layout.kubeconfig(ACME.name))
    kube.apply_all([*rendered.webhooks(f"127.0.0.1:{stack.runner.ports.webhook}"), *rendered.api_service(port)])
    for service in (WEBHOOK, ACME):
        stack.runner.start(service)
    for service in (WEBHOOK, ACME):
        await_service(stack.runner, service)
    installation.admission(kube, [])
    eventually(lambda: kube.get(*API_SERVICE), lambda one: has_condition(one, "Available"), what="an available solver")
    stack.save()
    return stack


def _runner(runner: Runner, rendered: charts.Rendered, health: int, port: int) -> Runner:
    webhook = [
        f"{argument},127.0.0.1" if argument.startswith("--self-signed-names=") else argument
        for argument in replaced(rendered.arguments(WEBHOOK.component), {"--acme-address": f"127.0.0.1:{port}"})
    ]
    arguments = {**runner.chart_arguments, WEBHOOK.name: webhook, ACME.name: rendered.arguments(ACME.component)}
    ports = replace(runner.ports, health={**runner.ports.health, ACME.name: health})
    return replace(runner, ports=ports, chart_arguments=arguments)
