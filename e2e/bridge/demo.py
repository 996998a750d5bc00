"""`python -m e2e.bridge.demo [--keep]`: the local stack with one instance of the bridge, and its example.

The fake provider and the controller are parts of the stack of `.local`, so that `make down` ends them too.
"""

import argparse
import json
import sys
from collections import Counter
from collections.abc import Iterator
from contextlib import closing, contextmanager
from urllib.parse import urlsplit

from e2e.emulators import client
from e2e.kube import Document, Kube
from e2e.polling import eventually
from e2e.stack import Layout, Stack, charts, demo, installation, up
from e2e.stack.layout import ROOT, SYSTEM_NAMESPACE
from e2e.stack.services import http_ok, replaced
from e2e.stack.tables import console, print_result
from e2e.toolchain import daemons, endings
from e2e.toolchain.ports import free_ports

EXAMPLE = ROOT / "examples" / "bridge"
EMULATOR, CONTROLLER = "bridge-emulator", "bridge_controller"
INSTANCE, NAMESPACE, DOMAIN = "home", "bridge-platform", "example.net"


def main() -> int:
    """Run the example. Return 0 only if every record is at the fake provider."""
    parser = argparse.ArgumentParser(prog="python -m e2e.bridge.demo", description=__doc__)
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
        print_result(result, "the webhook provider")
        if keep:
            console.print(f"The fake provider shows its records at {url}/_control/state.")
    finally:
        if not (keep or ran_before):
            Stack.down(directory)
    return 1 if result.missing else 0


def start(stack: Stack, kube: Kube) -> str:
    """Start the provider, with the example's zone, and the controller, unless they run. Return the provider's URL."""
    layout = stack.layout
    port_file = layout.ports(EMULATOR)
    if not daemons.running(EMULATOR, layout.pids):
        daemons.stop_recorded(CONTROLLER, layout.pids)  # it would call the old port
        port_file.unlink(missing_ok=True)
        daemons.start(EMULATOR, client.command("bridge", port_file), layout.pids, log=layout.log(EMULATOR), cwd=ROOT)
    eventually(port_file.exists, what="the fake webhook provider")
    url: str = json.loads(port_file.read_text())["http"]
    client.control(url, "POST", "/zones", {"domain": DOMAIN})
    if not daemons.running(CONTROLLER, layout.pids):
        _start_controller(stack, kube, url)
    return url


@contextmanager
def running(stack: Stack, kube: Kube) -> Iterator[str]:
    """Run provider and controller for a while."""
    try:
        yield start(stack, kube)
    finally:
        for name in (CONTROLLER, EMULATOR):
            daemons.stop_recorded(name, stack.layout.pids)


def _start_controller(stack: Stack, kube: Kube, url: str) -> None:
    layout = stack.layout
    webhook = {"image": {"repository": "not-pulled", "tag": "v1"}, "port": urlsplit(url).port}
    values = {"enabled": True, "instances": {INSTANCE: {"identityNamespaces": [NAMESPACE], "webhook": webhook}}}
    rendered = charts.render(charts.alone({"bridge": values}), layout.directory / "bridge.json")
    installation.rights(kube, rendered.rights())
    kube.apply_all(rendered.providers())
    kubeconfig = layout.kubeconfig(CONTROLLER)
    stack.control_plane.kubeconfig_for(SYSTEM_NAMESPACE, rendered.account("bridge"), kubeconfig)
    (port,) = free_ports(1)
    local = {"--health-host": "127.0.0.1", "--health-port": str(port)}
    command = [sys.executable, "-m", CONTROLLER, *replaced(rendered.arguments("bridge"), local)]
    environment = {"PATH": "/usr/bin:/bin", "PYTHONPATH": str(ROOT / "providers"), "KUBECONFIG": str(kubeconfig)}
    daemons.start(CONTROLLER, command, layout.pids, log=layout.log(CONTROLLER), env=environment, cwd=ROOT)
    eventually(lambda: http_ok(f"http://127.0.0.1:{port}/readyz"), what="the bridge")


def state(url: str) -> Document:
    """Return the provider's zones and records, and its calls by name."""
    found: Document = json.loads(client.control(url, "GET", "/state"))
    return found


def run(kube: Kube, url: str) -> demo.Result:
    """Apply the example anew and wait until all of it is Programmed. Raises DemoError."""
    manifests = demo.documents(EXAMPLE)
    demo.remove(kube, [one for one in manifests if one["kind"] != "Namespace"], console.print)
    before = Counter[str](state(url)["calls"])
    applied, programmed = demo.apply_and_wait(kube, manifests)
    after = state(url)
    record_sets = [key for key in programmed if key[0] == "RecordSet"]
    rows = [_row(kube, after["records"], key, programmed[key] - applied[key]) for key in record_sets]
    return demo.Result(
        tuple(sorted((row for row in rows if row.values), key=lambda row: row.name)),
        tuple(f"{row.name} {row.type}" for row in rows if not row.values),
        dict(Counter[str](after["calls"]) - before),
        max(programmed.values()) - min(applied.values()),
    )


def _row(kube: Kube, records: list[Document], key: demo.Key, seconds: float) -> demo.Row:
    """Return what the provider has for a RecordSet."""
    claim = kube.get("dns.appthrust.io/v1alpha1", *key)
    name, type_ = claim["status"]["fqdn"], claim["spec"]["type"]
    found = (one for one in records if (one["dnsName"], one["recordType"]) == (name, type_))
    return demo.Row(name, type_, tuple(target for one in found for target in one["targets"]), seconds)


if __name__ == "__main__":
    sys.exit(main())
