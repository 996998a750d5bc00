"""`python -m e2e.cloudflare.demo [--keep]`: the local stack with the Cloudflare controller, and its example.

Emulator and controller are parts of the stack of `.local`, so that `make down` ends them too.
"""

import argparse
import json
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager

from e2e.claims import is_true
from e2e.emulators import client
from e2e.emulators.cloudflare.remote import Remote
from e2e.kube import Document, Kube
from e2e.polling import eventually
from e2e.stack import Layout, Stack, charts, demo, installation, up
from e2e.stack.layout import ROOT, SYSTEM_NAMESPACE
from e2e.stack.services import http_ok, replaced
from e2e.stack.tables import console, print_result
from e2e.toolchain import daemons, endings
from e2e.toolchain.ports import free_ports

EXAMPLE = ROOT / "examples" / "cloudflare"
EMULATOR, CONTROLLER = "cloudflare-emulator", "cloudflare_controller"
TOKEN = "emulated-api-token"  # noqa: S105 — of the emulator
NAMESPACES = ("tenant-a-platform",)


def main() -> int:
    """Run the example; 0 only if every record is at the emulated Cloudflare."""
    parser = argparse.ArgumentParser(prog="python -m e2e.cloudflare.demo", description=__doc__)
    parser.add_argument("--keep", action="store_true", help="leave the stack running")
    keep = parser.parse_args().keep
    endings.make_orderly()
    directory = ROOT / ".local"
    ran_before = Layout(directory).env.exists()
    stack = up(directory, console.print)
    try:
        with _administrator(stack) as kube:
            remote = start(stack, kube)
            result = run(kube, remote)
        print_result(result, "Cloudflare")
        if keep:
            console.print(f"The emulator's API is at {remote.api}. Its token is {TOKEN}.")
    finally:
        if not (keep or ran_before):
            Stack.down(directory)
    return 1 if result.missing else 0


@contextmanager
def _administrator(stack: Stack) -> Iterator[Kube]:
    kube = stack.kube()
    try:
        yield kube
    finally:
        kube.close()


def start(stack: Stack, kube: Kube, secret_namespaces: Sequence[str] = NAMESPACES) -> Remote:
    """Start emulator and controller where they do not run, with what the chart gives them."""
    layout = stack.layout
    port_file = layout.ports(EMULATOR)
    if not daemons.running(EMULATOR, layout.pids):
        port_file.unlink(missing_ok=True)
        command = client.command("cloudflare", port_file, "--token", TOKEN, "--plan", "pro")
        daemons.start(EMULATOR, command, layout.pids, log=layout.log(EMULATOR), cwd=ROOT)
    eventually(port_file.exists, what="the Cloudflare emulator")
    remote = Remote(json.loads(port_file.read_text())["http"])
    if not daemons.running(CONTROLLER, layout.pids):
        _start_controller(stack, kube, remote, secret_namespaces)
    return remote


@contextmanager
def running(stack: Stack, kube: Kube, secret_namespaces: Sequence[str] = NAMESPACES) -> Iterator[Remote]:
    """Run emulator and controller for a while."""
    try:
        yield start(stack, kube, secret_namespaces)
    finally:
        for name in (CONTROLLER, EMULATOR):
            daemons.stop_recorded(name, stack.layout.pids)


def _start_controller(stack: Stack, kube: Kube, remote: Remote, secret_namespaces: Sequence[str]) -> None:
    layout = stack.layout
    rendered = charts.render(charts.only("cloudflare", secret_namespaces), layout.directory / "cloudflare.json")
    for namespace in secret_namespaces:
        kube.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}})
    installation.rights(kube, rendered.rights())
    kube.apply_all(rendered.providers())
    kubeconfig = layout.kubeconfig(CONTROLLER)
    stack.control_plane.kubeconfig_for(SYSTEM_NAMESPACE, rendered.account("cloudflare"), kubeconfig)
    (port,) = free_ports(1)
    local = {"--health-host": "127.0.0.1", "--health-port": str(port), "--api-url": remote.api}
    command = [sys.executable, "-m", CONTROLLER, *replaced(rendered.arguments("cloudflare"), local)]
    environment = {"PATH": "/usr/bin:/bin", "KUBECONFIG": str(kubeconfig)}
    daemons.start(CONTROLLER, command, layout.pids, log=layout.log(CONTROLLER), env=environment, cwd=ROOT)
    eventually(lambda: http_ok(f"http://127.0.0.1:{port}/readyz"), what="the Cloudflare controller")


def run(kube: Kube, remote: Remote) -> demo.Result:
    """Apply the example anew and wait until all of it is Programmed. Raises DemoError."""
    manifests = demo.documents(EXAMPLE)
    for manifest in manifests:
        if manifest["kind"] == "Secret":
            manifest["stringData"] = {"token": TOKEN}
    demo.remove(kube, [one for one in manifests if one["metadata"]["name"] not in NAMESPACES], console.print)
    before = remote.calls()
    applied, programmed = demo.apply_and_wait(kube, manifests)
    calls = {name: count - before.get(name, 0) for name, count in remote.calls().items()}
    rows, missing = _read_back(kube, remote, {key: programmed[key] - applied[key] for key in programmed})
    return demo.Result(rows, missing, calls, max(programmed.values()) - min(applied.values()))


def _read_back(
    kube: Kube, remote: Remote, seconds: dict[demo.Key, float]
) -> tuple[tuple[demo.Row, ...], tuple[str, ...]]:
    zones = {zone["name"]: zone for zone in remote.zones()}
    rows, missing = [], []
    for (kind, namespace, name), took in sorted(seconds.items(), key=lambda one: one[0][0] != "Zone"):
        claim = kube.get("dns.appthrust.io/v1alpha1", kind, namespace, name)
        assert is_true(claim, "Programmed")
        if kind == "Zone":
            zone = zones[claim["spec"]["domainName"]]
            rows.append(demo.Row(zone["name"], "zone", tuple(zone["name_servers"]), took))
            continue
        identity = (claim["status"]["fqdn"], claim["spec"]["type"])
        records = [one for zone in zones.values() for one in zone["records"] if (one["name"], one["type"]) == identity]
        if records:
            rows.append(demo.Row(*identity, tuple(map(_shown, records)), took))
        else:
            missing.append(" ".join(identity))
    return tuple(rows), tuple(missing)


def _shown(record: Document) -> str:
    priority = f"{record['priority']} " if "priority" in record else ""
    return f"{priority}{record['content']}{' (proxied)' if record['proxied'] else ''}"


if __name__ == "__main__":
    sys.exit(main())
