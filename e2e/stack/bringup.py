"""Bring a stack up from nothing: the steps in order. Slow outside programs start first and are waited for late."""

import json
import os
import shutil
import time
from base64 import b64encode
from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from e2e.controlplane import ControlPlane, ControlPlaneError, find_binaries
from e2e.controlplane.authority import LOCAL_HOSTS, Authority
from e2e.emulators import client
from e2e.emulators.route53.remote import Remote
from e2e.kube import Document, Kube
from e2e.stack import charts, installation, values
from e2e.stack.layout import ACCOUNT_ID, ROOT, SYSTEM_NAMESPACE, Layout
from e2e.stack.services import READY_SECONDS, SERVICES, Ports, Runner, Service, log_tail
from e2e.stack.stack import EMULATOR, Stack, StackError, endpoints, has_emulator
from e2e.toolchain import daemons
from e2e.toolchain.helm import find_helm

Say = Callable[[str], None]

_POLL_SECONDS = 0.05
_ATTEMPTS = 3


def up(directory: Path, say: Say, *, beside: Path | None = None, chosen: Document | None = values.FOR_TESTS) -> Stack:
    """Return the stack that runs in `directory`; start what of it has ended, or a fresh one where there is none.

    `beside` is the directory of a running stack. The new one then uses its emulator: two clusters, one AWS account.
    `chosen` are chart values. Other ones than before restart the services, and None keeps those that the stack has.

    Raises StackError, ControlPlaneError, ChartError, ProgramError.
    """
    layout = Layout(directory)
    home = _emulator_home(layout, beside)
    before = (
        json.loads(layout.chosen_values.read_text()) if layout.env.exists() and layout.chosen_values.exists() else {}
    )
    chosen = before if chosen is None else chosen
    if chosen == before and (found := Stack.find(directory)):
        say("the local stack runs already")
        return found
    if layout.env.exists() and (plane := _survivor(layout, say)):
        cause = "parts of the stack have ended" if chosen == before else "the services have new values"
        say(f"{cause}: they are started again, and all objects stay")
        for service in SERVICES:
            daemons.stop_recorded(service.name, layout.pids)
        return _Bringup(layout, home, say, chosen, plane).run()
    Stack.down(directory)
    for leftover in ("logs", "ports", "pids"):
        shutil.rmtree(directory / leftover, ignore_errors=True)
    try:
        return _Bringup(layout, home, say, chosen).run()
    except BaseException:
        Stack.down(directory)
        raise


def run_services(directory: Path, say: Say, plane: ControlPlane, chosen: Document) -> Stack:
    """Start the emulator and the services for a control plane that runs already. `chosen` are its chart's values.

    Raises the same errors as `up`. `Stack.down` leaves that control plane running.
    """
    layout = Layout(directory)
    return _Bringup(layout, layout, say, chosen, plane).run()


def _emulator_home(layout: Layout, beside: Path | None) -> Layout:
    """Return the stack whose emulator is to be used. A stack keeps its choice until it is taken down."""
    known = layout.emulator_home if layout.env.exists() else None
    home = (known or layout) if beside is None else Layout(beside).emulator_home
    if known not in {None, home}:
        raise StackError(f"the stack in {layout.directory} uses another emulator: take it down first")
    if beside is not None and home == layout:
        raise StackError("a second stack needs a directory of its own: add --directory")
    if home != layout and not has_emulator(home):
        raise StackError(f"no emulator runs in {home.directory}: start that stack first")
    return home


def _survivor(layout: Layout, say: Say) -> ControlPlane | None:
    """Return the control plane of a stack that nobody took down, with its objects, started again where it has ended."""
    try:
        return ControlPlane.revive(layout.control_plane)
    except ControlPlaneError as error:
        say(f"the stack of before cannot be started again, so a new one begins without its objects: {error}")
        return None


class _Bringup:
    def __init__(
        self, layout: Layout, home: Layout, say: Say, chosen: Document, plane: ControlPlane | None = None
    ) -> None:
        self._layout = layout
        self._chosen = chosen
        self._home = home
        self._say = say
        self._plane = plane
        self._started = time.monotonic()

    def run(self) -> Stack:
        find_helm()  # before the thread: one download at a time
        audit = os.environ.get("DNSAPI_AUDIT") == "1"
        changed = self._values()
        self._say(values.changes(changed))
        with ThreadPoolExecutor(1) as beside:
            rendering = beside.submit(charts.render, changed, self._layout.directory / "values.json")
            if self._home != self._layout:
                self._join_emulator()
            elif not daemons.running(EMULATOR, self._layout.pids):
                self._start_emulator()
            plane = self._plane or ControlPlane.start(self._layout.control_plane, find_binaries(), audit=audit)
            rendered = rendering.result()
        kube = Kube(plane.kubeconfig)
        try:
            self._step(f"Kubernetes {kube.request('GET', '/version')['gitVersion']} on {plane.server}")
            self._install(kube, rendered)
            stack = self._start_services(plane, rendered, self._emulator())
            installation.admission(kube, rendered.webhooks(f"127.0.0.1:{stack.runner.ports.webhook}"))
        finally:
            kube.close()
        self._step("admission webhook in force")
        self._layout.chosen_values.write_text(json.dumps(self._chosen))
        stack.save()
        return stack

    def _step(self, text: str) -> None:
        self._say(f"{time.monotonic() - self._started:5.1f} s  {text}")

    def _values(self) -> Document:
        """Issue the webhook's certificate, and return all values that differ from the chart's defaults."""
        authority = Authority(self._layout.tls, "dnsapi local webhook")
        pair = authority.issue("webhook", "dnsapi-webhook", hosts=LOCAL_HOSTS)
        served = self._layout.tls / "webhook"
        served.mkdir(exist_ok=True)
        shutil.copy(pair.certificate, served / "tls.crt")
        shutil.copy(pair.key, served / "tls.key")
        return values.merged(values.local(b64encode(authority.bundle).decode()), self._chosen)

    def _start_emulator(self) -> None:
        self._layout.emulator_ports.parent.mkdir(parents=True, exist_ok=True)
        self._layout.emulator_ports.unlink(missing_ok=True)
        if self._layout.env.exists():
            self._say("the Route 53 emulator had ended, and its hosted zones are gone: each Zone says what to do")
        command = client.command("route53", self._layout.emulator_ports, "--account-id", ACCOUNT_ID)
        daemons.start(EMULATOR, command, self._layout.pids, log=self._layout.log(EMULATOR), cwd=ROOT)

    def _join_emulator(self) -> None:
        self._layout.beside.parent.mkdir(parents=True, exist_ok=True)
        self._layout.beside.unlink(missing_ok=True)
        self._layout.beside.symlink_to(self._home.directory)
        shutil.copy(self._home.emulator_ports, self._layout.emulator_ports)

    def _emulator(self) -> Remote:
        await_daemon(self._home, EMULATOR, self._layout.emulator_ports.exists)
        addresses = json.loads(self._layout.emulator_ports.read_text())
        self._step(f"Route 53 emulator on {addresses['http']}, DNS on {addresses['dns']}")
        return Remote(addresses["http"], addresses["dns"])

    def _install(self, kube: Kube, rendered: charts.Rendered) -> None:
        definitions = [*charts.custom_resource_definitions(), *rendered.definitions()]
        installation.definitions(kube, definitions)
        for namespace in sorted({one["metadata"].get("namespace", SYSTEM_NAMESPACE) for one in rendered.rights()}):
            kube.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}})
        installation.rights(kube, rendered.rights())
        kube.apply_all(rendered.providers())
        self._step(f"{len(definitions)} CRDs, access rights, the built-in Provider")

    def _start_services(self, plane: ControlPlane, rendered: charts.Rendered, emulator: Remote) -> Stack:
        arguments = {service.name: rendered.arguments(service.component) for service in SERVICES}
        for service in SERVICES:
            account = rendered.account(service.component)
            plane.kubeconfig_for(SYSTEM_NAMESPACE, account, self._layout.kubeconfig(service.name))
        runner = self._ready_runner(arguments, endpoints(emulator.http))
        self._step(f"{', '.join(service.name for service in SERVICES)} ready")
        return Stack(self._layout, plane, emulator, runner)

    def _ready_runner(self, arguments: Mapping[str, Sequence[str]], found: Mapping[str, str]) -> Runner:
        """Start the services at free ports, at others where somebody took one meanwhile."""
        for attempt in range(1, _ATTEMPTS + 1):
            runner = Runner(self._layout, Ports.pick(), arguments, found)
            try:
                start_all(runner)
            except StackError as error:
                if attempt == _ATTEMPTS or "address already in use" not in str(error):
                    raise
                for service in SERVICES:
                    daemons.stop_recorded(service.name, self._layout.pids)
                    self._layout.log(service.name).unlink(missing_ok=True)
            else:
                return runner
        raise AssertionError("unreachable")


def start_all(runner: Runner) -> None:
    """Start all services and wait until they are ready. Raises StackError."""
    for service in SERVICES:
        runner.start(service)
    for service in SERVICES:
        await_service(runner, service)


def await_service(runner: Runner, service: Service) -> None:
    """Wait until a service is ready. Raises StackError where it ends, or takes too long."""
    await_daemon(runner.layout, service.name, lambda: runner.is_ready(service))


def await_daemon(layout: Layout, name: str, ready: Callable[[], bool]) -> None:
    """Wait until `ready`. Raises StackError where the program ends, or takes too long."""
    deadline = time.monotonic() + READY_SECONDS
    while not ready():
        alive = daemons.running(name, layout.pids)
        if not alive or time.monotonic() > deadline:
            verdict = f"is not ready after {READY_SECONDS:g} s" if alive else "ended"
            raise StackError(f"{name} {verdict}:\n{log_tail(layout, name)}")
        time.sleep(_POLL_SECONDS)
