"""`kubectl dns release`: runs core's command `release` through kubectl's connection."""

import os
import shutil
import subprocess
import sys
from collections.abc import Sequence

import click

from kubectl_dns.client.cluster import connect
from kubectl_dns.inputs.options import FILE, NAMESPACE
from kubectl_dns.start.help_layout import CommandWithExamples
from kubectl_dns.start.program import KUBECTL
from kubectl_dns.terminal import output
from kubectl_dns.terminal.errors import CommandError


@click.command(cls=CommandWithExamples)
@click.option(
    "-n",
    "--namespace",
    type=NAMESPACE,
    multiple=True,
    help="Remove the finalizers in this namespace; can be given several times.",
)
@click.option("-A", "--all-namespaces/--no-all-namespaces", help="Remove the finalizers in all namespaces.")
@click.option("--dry-run", is_flag=True, help="Only list the objects that would lose their finalizers.")
@click.option("--yes/--no-yes", help="Do not ask for confirmation.")
@click.option("--as-group", multiple=True, help="Group to impersonate; can be given several times.")
def command(
    *,
    namespace: tuple[str, ...],
    all_namespaces: bool,
    dry_run: bool,
    yes: bool,
    as_group: tuple[str, ...],
    **kubectl: str | None,
) -> int:
    """Remove dnsapi's finalizers when no controller runs any more. Records stay at the DNS provider.

    You need the RBAC permission to patch all kinds of dnsapi, ZoneUnits too. The role dnsapi-platform does not have it.

    Exit status: 0 done; 1 some objects could not be read or released; 2 you declined, or another error.
    """
    if any(namespace) == all_namespaces:
        raise CommandError("give either --namespace or --all-namespaces")
    switches = {"--all-namespaces": all_namespaces, "--dry-run": dry_run, "--yes": yes}
    arguments = [*(f"--namespace={name}" for name in namespace), *(name for name, on in switches.items() if on)]
    flags = [f"--{name.replace('_', '-')}={value}" for name, value in kubectl.items() if value]
    flags += [f"--as-group={group}" for group in as_group]
    is_list = os.pathsep in (kubectl["kubeconfig"] or "")
    if (is_list or shutil.which("kubectl") is None) and all(flag.startswith("--kubeconfig=") for flag in flags):
        return _core([*arguments, *flags])  # core reads plain kubeconfigs itself, and a list of them
    with connect(flags) as cluster:
        output.line(f"Cluster: {_server(flags)}")
        cluster.request("GET", "/apis")  # signs in, which can take longer than core waits
        return _core([*arguments, f"--unix-socket={cluster.path}"])


command.params += [
    click.Option([name], help=text, metavar="TEXT", type=FILE if name == "--kubeconfig" else str)
    for name, text in KUBECTL
]


def _server(flags: Sequence[str]) -> str:
    view = ["kubectl", "config", "view", "--minify", "-o=jsonpath={.clusters[].cluster.server}", *flags]
    found = subprocess.run(view, capture_output=True, text=True, check=False)  # noqa: S603 — the user's kubectl
    return found.stdout.strip() or "kubectl's default"


def _core(arguments: Sequence[str]) -> int:
    sys.stdout.flush()
    return subprocess.run([sys.executable, "-m", "core_controller", "release", *arguments], check=False).returncode  # noqa: S603 — ours
