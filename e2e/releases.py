"""An earlier version of this project, taken out of its history, and a local stack that it starts itself.

It runs with today's control plane programs, but with libraries of its own time: newer ones may not fit it.
"""

import json
import os
import subprocess
import sys
from collections.abc import Callable, Iterator, Mapping
from contextlib import closing, contextmanager
from dataclasses import replace
from pathlib import Path

from uv import find_uv_bin

from e2e.controlplane import find_binaries
from e2e.kube import Document
from e2e.stack import charts, installation
from e2e.stack.bringup import await_service
from e2e.stack.layout import ROOT, SYSTEM_NAMESPACE
from e2e.stack.services import CORE, ROUTE53, SERVICES, WEBHOOK, Service
from e2e.stack.stack import Stack, StackError
from e2e.toolchain import daemons
from e2e.toolchain.cache import cache_root, make_once
from e2e.toolchain.helm import find_helm
from e2e.toolchain.ports import free_ports
from e2e.toolchain.progress import run
from libdnsapi.api.provider_table import BUILT_IN

FIRST = "65311bd1cc4a0df499a124597df850675374bcce"
"""0.1.0, the earliest version whose clusters every later one takes over."""
SECOND = "5a42bef409f9adb91bbe87be016ca023c0151c95"
"""0.2.0, the first version with Cloudflare and DNS servers."""
THIRD = "9310aacc737f9b1f9ebf5d6183e7b9b6f3038a93"
"""0.3.0, the first version with Google, Azure, the bridge, a history, routing, and shared and private zones."""
FOURTH = "1ac4775a2827100f887ff7d1ea20746744ac7074"
"""0.4.0, the first version with protected Zones, restores and ACME tokens."""
FIFTH = "dc81bcef22105322e461d1fa07c281ad55debf89"
"""0.5.0, the first version with signed Zones and followers, and with ZoneGrants on by default."""
SIXTH = "191826bc0f6d03aeda1f268ef081612c946cb1d2"
"""0.6.0, the first version with quotas, active and passive clusters, and inventories."""
SEVENTH = "35d221d0dd72f7f3b5ee9b898e6999a3857b8fda"
"""0.7.0, the first version with pipelines of level 3 and small ledger objects."""
EIGHTH = "a0e57ab494a7019e0d94b4fbc0ba0e5d98db7ed3"
"""0.8.0, the first version with receipts, and the last one in which pipelines have levels."""
NINTH = "c18899d0d9fb8c46a2db7e5bb1f3a0ee96e5e5df"
"""0.9.0, the first version with `except` in rules, and with new records that wait for dependent names."""
BY_VERSION = {
    "0.1.0": FIRST,
    "0.2.0": SECOND,
    "0.3.0": THIRD,
    "0.4.0": FOURTH,
    "0.5.0": FIFTH,
    "0.6.0": SIXTH,
    "0.7.0": SEVENTH,
    "0.8.0": EIGHTH,
    "0.9.0": NINTH,
}
"""Tests have the version in their id, so that `pytest -k 0.5.0` chooses those of one release."""
*_, LAST = BY_VERSION.values()
"""The commit of the last release."""
_BEFORE_EIGHTH = (FIRST, SECOND, THIRD, FOURTH, FIFTH, SIXTH, SEVENTH)
"""They run with the libraries of 0.8.0, so that one environment serves them all."""
OPTIONAL = {one.name: Service(one.name, one.package) for one in BUILT_IN if one.name != ROUTE53.component}
"""The providers' controllers that a stack starts without."""
CLOUDFLARE, RFC2136 = OPTIONAL["cloudflare"], OPTIONAL["rfc2136"]
SOURCES = Service("sources", CORE.module, own_name="sources")


class HistoryMissingError(RuntimeError):
    """The checkout does not hold the version that is asked for; the message says how to get it."""


def is_in_history(version: str) -> bool:
    """Return True if the checkout has the commit of a version."""
    return not _git("cat-file", "-e", version).returncode


def unpack(version: str, folder: Path) -> None:
    """Write the files of a version into a new folder. Raises HistoryMissingError."""
    packed = _git("archive", version)
    if packed.returncode:
        raise HistoryMissingError(
            f"the history of {ROOT} does not reach {version[:7]}: `git fetch --unshallow` brings it, and in a workflow "
            "`fetch-depth: 0` of actions/checkout"
        )
    folder.mkdir(parents=True)
    subprocess.run(["tar", "-x", "-C", str(folder)], input=packed.stdout, check=True)  # noqa: S603, S607 — our own files


def find_python(version: str = LAST) -> str:
    """Return a Python with the libraries that a version has locked. They are installed into the cache once."""
    lock = _git("rev-parse", f"{version}:uv.lock").stdout.decode().strip()  # a name such as HEAD moves
    folder = cache_root() / "libraries" / f"{lock}-{sys.implementation.cache_tag}"
    environment = folder / "environment"

    def install(marker: Path) -> None:  # an environment cannot be moved, so it has no draft
        source = marker.with_name("source")
        unpack(version, source)
        command = [find_uv_bin(), "sync", "--frozen", "--all-extras", "--no-install-project"]
        variables = dict(os.environ) | {"UV_PROJECT_ENVIRONMENT": str(environment), "UV_PYTHON": sys.executable}
        run(f"the libraries of {version[:8]}", command, cwd=source, env=variables, log=folder / "log")
        marker.touch()

    make_once(folder / "installed", install)
    return str(environment / "bin" / "python")


@contextmanager
def stack_of(version: str, directory: Path) -> Iterator[Stack]:
    """Run a stack of a version under `directory`; its runner starts the services of that version.

    Raises HistoryMissingError, and StackError where it does not come up.
    """
    source, running = directory / "source", directory / "stack"
    unpack(version, source)
    python = find_python(EIGHTH if version in _BEFORE_EIGHTH else version)
    try:
        _bring_up(python, source, running, directory / "programs")
        found = Stack.open(running)
        yield replace(found, runner=replace(found.runner, source=source, python=python))
    finally:
        Stack.down(running)


def with_services(stack: Stack, values: Mapping[Service, Document]) -> Stack:
    """Install more services from the chart of the stack's version, and return the stack with them.

    They are not started. Each has its chart values; empty ones leave those that the stack has.
    """
    added = [one for one in values if one not in services_of(stack)]
    rendered = _install(stack, {one.component: values[one] for one in added if values[one]})
    for one in added:
        account = rendered.account(one.component)
        stack.control_plane.kubeconfig_for(SYSTEM_NAMESPACE, account, stack.layout.kubeconfig(one.name))
    runner = stack.runner
    health = {**runner.ports.health, **dict(zip((one.name for one in added), free_ports(len(added)), strict=True))}
    arguments = {**runner.chart_arguments, **{one.name: rendered.arguments(one.component) for one in added}}
    return replace(stack, runner=replace(runner, ports=replace(runner.ports, health=health), chart_arguments=arguments))


def install_today(stack: Stack) -> charts.Rendered:
    """Apply today's definitions, rights and Providers, as Helm does before it replaces the first pod."""
    with closing(stack.kube()) as kube:
        installation.definitions(kube, charts.custom_resource_definitions())
    return _install(_with_todays_code(stack), {})


def hand_over(stack: Stack, before_core: Callable[[], object] | None = None) -> Stack:
    """Have today's services go on with a stack, by its own values and command lines, and return it.

    In the order of an upgrade: definitions, rights and the Providers, then the services. Core starts last. A test
    that counts its writes waits in `before_core` until the providers' controllers have reported on all zones. Core then
    writes new fields and the new reports together, so that the number of writes does not depend on timing.
    As in an upgrade with Helm, it is the earlier webhook that admits today's Providers.
    """
    stop_services(stack)
    today = _with_todays_code(stack)
    with closing(stack.kube()) as kube:
        stack.runner.start(WEBHOOK)
        await_service(stack.runner, WEBHOOK)
        rendered = install_today(stack)
        stop_services(stack)
        start_services(today, but=CORE)
        if before_core is not None:
            before_core()
        start_services(today)
        installation.admission(kube, rendered.webhooks(f"127.0.0.1:{stack.runner.ports.webhook}"))
    return today


def take_back(stack: Stack) -> None:
    """Have the stack's own version go on after `hand_over`. Today's definitions stay, as in a rollback.

    No webhook runs when the earlier Providers return.
    """
    stop_services(stack)
    rendered = _install(stack, {})
    start_services(stack)
    with closing(stack.kube()) as kube:
        installation.admission(kube, rendered.webhooks(f"127.0.0.1:{stack.runner.ports.webhook}"))


def services_of(stack: Stack) -> list[Service]:
    """Return the services that are installed in a stack."""
    return [one for one in (*SERVICES, *OPTIONAL.values(), SOURCES) if one.name in stack.runner.chart_arguments]


def start_services(stack: Stack, but: Service | None = None) -> None:
    """Start the services that do not run, and wait until they are ready. Raises StackError."""
    wanted = [service for service in services_of(stack) if service != but]
    for service in wanted:
        stack.runner.start(service)
    for service in wanted:
        await_service(stack.runner, service)


def stop_services(stack: Stack) -> None:
    """End the services of a stack, as an update of their Deployments does."""
    for service in services_of(stack):
        if running := daemons.running(service.name, stack.layout.pids):
            daemons.ask(running)
    for service in services_of(stack):
        daemons.stop_recorded(service.name, stack.layout.pids)


def _install(stack: Stack, more_values: Document) -> charts.Rendered:
    """Apply the rights and Providers of the chart of the stack's version. The stack keeps the additional values."""
    values = stack.layout.directory / "values.json"
    rendered = charts.render(json.loads(values.read_text()) | more_values, values, stack.runner.source)
    with closing(stack.kube()) as kube:
        installation.rights(kube, rendered.rights())
        kube.apply_all(rendered.providers())
    return rendered


def _with_todays_code(stack: Stack) -> Stack:
    return replace(stack, runner=replace(stack.runner, source=ROOT, python=sys.executable))


def _bring_up(python: str, source: Path, running: Path, programs: Path) -> None:
    found = find_binaries()
    programs.mkdir()
    for name, path in (
        ("etcd", found.etcd),
        ("kube-apiserver", found.apiserver),
        ("kube-controller-manager", found.controller_manager),
    ):
        (programs / name).symlink_to(path)
    environment = dict(os.environ) | {"KUBEBUILDER_ASSETS": str(programs), "HELM": str(find_helm())}
    inherited = os.environ.get("PYTHONPATH", "")
    environment["PYTHONPATH"] = f"{source / 'providers'}{os.pathsep}{inherited}"
    # Since 0.5.0, a stack needs this option to have the sources. Earlier ones do not know it.
    options = ["--for-tests"] if "--for-tests" in (source / "e2e/stack/__main__.py").read_text() else []
    answer = subprocess.run(  # noqa: S603 — our own command
        [python, "-m", "e2e.stack", "up", "--directory", str(running), *options],
        cwd=source,
        env=environment,
        capture_output=True,
        text=True,
        check=False,
    )
    if answer.returncode:
        raise StackError(f"the stack of the earlier version did not come up:\n{answer.stdout}{answer.stderr}")


def _git(*arguments: str) -> subprocess.CompletedProcess[bytes]:
    return subprocess.run(["git", "-C", str(ROOT), *arguments], capture_output=True, check=False)  # noqa: S603, S607 — fixed words
