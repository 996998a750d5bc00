"""`python -m e2e.google.demo [--keep]`: the local stack with the controller for Google Cloud DNS, and its example.

Emulator and controller are parts of the stack of `.local`, so that `make down` ends them too.
"""

import argparse
import json
import sys
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager

from e2e.emulators import client
from e2e.emulators.google.app import controller_options
from e2e.emulators.google.tokens import key_file
from e2e.emulators.google.world import PROJECT
from e2e.kube import Document, Kube
from e2e.polling import eventually
from e2e.stack import Layout, Stack, charts, demo, installation, up
from e2e.stack.layout import ROOT, SYSTEM_NAMESPACE
from e2e.stack.services import http_ok, replaced
from e2e.stack.tables import console, print_result
from e2e.toolchain import daemons, endings
from e2e.toolchain.ports import free_ports

EXAMPLE = ROOT / "examples" / "google"
EMULATOR, CONTROLLER = "google-emulator", "google_controller"
NAMESPACE = "google-platform"


def main() -> int:
    """Run the example. Return 0 only if every record is at the emulated Cloud DNS."""
    parser = argparse.ArgumentParser(prog="python -m e2e.google.demo", description=__doc__)
    parser.add_argument("--keep", action="store_true", help="leave the stack running")
    keep = parser.parse_args().keep
    endings.make_orderly()
    directory = ROOT / ".local"
    ran_before = Layout(directory).env.exists()
    stack = up(directory, console.print)
    try:
        with closing(stack.kube()) as kube:
            url = start(stack, kube)
            result = run(kube, url)
        print_result(result, "Cloud DNS")
        if keep:
            console.print(f"The emulator shows its zones at {url}/_control/state.")
    finally:
        if not (keep or ran_before):
            Stack.down(directory)
    return 1 if result.missing else 0


def start(stack: Stack, kube: Kube, secret_namespaces: Sequence[str] = (NAMESPACE,)) -> str:
    """Start emulator and controller unless they run, with what the chart gives them. Return the emulator's URL."""
    layout = stack.layout
    port_file = layout.ports(EMULATOR)
    if not daemons.running(EMULATOR, layout.pids):
        port_file.unlink(missing_ok=True)
        daemons.start(EMULATOR, client.command("google", port_file), layout.pids, log=layout.log(EMULATOR), cwd=ROOT)
    eventually(port_file.exists, what="the emulator of Cloud DNS")
    url: str = json.loads(port_file.read_text())["http"]
    if not daemons.running(CONTROLLER, layout.pids):
        _start_controller(stack, kube, url, secret_namespaces)
    return url


@contextmanager
def running(stack: Stack, kube: Kube, secret_namespaces: Sequence[str] = (NAMESPACE,)) -> Iterator[str]:
    """Run emulator and controller for a while."""
    try:
        yield start(stack, kube, secret_namespaces)
    finally:
        for name in (CONTROLLER, EMULATOR):
            daemons.stop_recorded(name, stack.layout.pids)


def _start_controller(stack: Stack, kube: Kube, url: str, secret_namespaces: Sequence[str]) -> None:
    layout = stack.layout
    rendered = charts.render(charts.only("google", secret_namespaces), layout.directory / "google.json")
    for namespace in secret_namespaces:
        kube.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}})
    installation.rights(kube, rendered.rights())
    kube.apply_all(rendered.providers())
    kubeconfig = layout.kubeconfig(CONTROLLER)
    stack.control_plane.kubeconfig_for(SYSTEM_NAMESPACE, rendered.account("google"), kubeconfig)
    (port,) = free_ports(1)
    local = {f"--{name.replace('_', '-')}": value for name, value in controller_options(url).items()}
    local |= {"--health-host": "127.0.0.1", "--health-port": str(port)}
    command = [sys.executable, "-m", CONTROLLER, *replaced(rendered.arguments("google"), local)]
    environment = {
        "PATH": "/usr/bin:/bin",
        "PYTHONPATH": str(ROOT / "providers"),
        "KUBECONFIG": str(kubeconfig),
        "GCE_METADATA_HOST": url.removeprefix("http://"),
    }
    daemons.start(CONTROLLER, command, layout.pids, log=layout.log(CONTROLLER), env=environment, cwd=ROOT)
    eventually(lambda: http_ok(f"http://127.0.0.1:{port}/readyz"), what="the controller for Cloud DNS")


def state(url: str) -> Document:
    """Return the emulator's zones with their record sets, and its calls by name."""
    found: Document = json.loads(client.control(url, "GET", "/state"))
    return found


def run(kube: Kube, url: str) -> demo.Result:
    """Apply the example anew and wait until all of it is Programmed. Raises DemoError."""
    manifests = demo.documents(EXAMPLE)
    for manifest in manifests:
        if manifest["kind"] == "Secret":
            manifest["stringData"] = {"key.json": key_file()}
        if manifest["kind"] == "GoogleIdentity":
            manifest["spec"]["projectID"] = PROJECT
    demo.remove(kube, [one for one in manifests if one["metadata"]["name"] != NAMESPACE], console.print)
    before = Counter[str](state(url)["calls"])
    applied, programmed = demo.apply_and_wait(kube, manifests)
    after = state(url)
    rows = [_row(kube, after["zones"], key, programmed[key] - applied[key]) for key in programmed]
    return demo.Result(
        tuple(sorted((row for row in rows if row.values), key=lambda row: (row.type != "zone", row.name))),
        tuple(f"{row.name} {row.type}" for row in rows if not row.values),
        dict(Counter[str](after["calls"]) - before),
        max(programmed.values()) - min(applied.values()),
    )


def _row(kube: Kube, zones: list[Document], key: demo.Key, seconds: float) -> demo.Row:
    """Return what the emulator has for a claim."""
    claim = kube.get("dns.appthrust.io/v1alpha1", *key)
    if claim["kind"] == "Zone":
        domain = claim["spec"]["domainName"]
        servers = (server for zone in zones if zone["dnsName"] == f"{domain}." for server in zone["nameServers"])
        return demo.Row(domain, "zone", tuple(servers), seconds)
    name, type_ = claim["status"]["fqdn"], claim["spec"]["type"]
    found = (one for zone in zones for one in zone["rrsets"] if (one["name"], one["type"]) == (f"{name}.", type_))
    return demo.Row(name, type_, tuple(value for one in found for value in one["rrdatas"]), seconds)


if __name__ == "__main__":
    sys.exit(main())
