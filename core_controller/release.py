"""`python -m core_controller release`: lists what stays at the provider, then removes our finalizers.

Use it after the controllers are uninstalled, or when a ledger can no longer be served. The objects can then be deleted.
Nothing changes at the provider.
"""

import asyncio
import os
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from pathlib import Path

import click
from pydantic import JsonValue

from core_controller.provider_finalizers import (
    served_kinds,
)
from core_controller.release_survey import Held, Namespaces, Remainder, survey
from libdnsapi.api.printable import printable
from libdnsapi.runtime.client import KubernetesClient
from libdnsapi.runtime.connection import connect
from libdnsapi.runtime.errors import DnsapiError, NotFoundError, describe
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.runtime.metrics import Metrics
from libdnsapi.runtime.options import called_as
from libdnsapi.runtime.transport import Credentials, Endpoint, Transport

FIELD_MANAGER = "dnsapi-release"


async def release(client: Kubernetes, blocked: Sequence[Held]) -> int:
    """Remove our finalizers and return how many objects were released; raises ConflictError where one has changed."""
    released = 0
    for held in blocked:
        finalizers = list[JsonValue](held.others) or None
        try:
            await client.merge_patch(
                held.resource,
                held.key,
                {"metadata": {"resourceVersion": held.resource_version, "finalizers": finalizers}},
            )
        except NotFoundError:
            continue
        released += 1
    return released


@dataclass(frozen=True, slots=True)
class _KubectlProxy:
    """A connection to the API server through `kubectl proxy`, which adds the credentials."""

    endpoint: Endpoint

    async def authorization(self) -> str:
        return ""

    async def renew(self) -> None:
        """Do nothing: kubectl renews the credentials."""


@click.command
@click.option("-n", "--namespace", multiple=True, help="A namespace to release; can be given several times.")
@click.option("-A", "--all-namespaces/--no-all-namespaces", help="Release every namespace.")
@click.option("--dry-run", is_flag=True, help="Only list the objects that would be released.")
@click.option("--yes/--no-yes", help="Do not ask before releasing.")
@click.option(
    "--kubeconfig",
    default="",
    envvar="KUBECONFIG",
    show_envvar=True,
    help="Path of a kubeconfig file. Default: the one that kubectl uses.",
)
@click.option("--unix-socket", default="", hidden=True, help="The socket of a `kubectl proxy`, from `kubectl dns`.")
def command(
    *, namespace: tuple[str, ...], all_namespaces: bool, dry_run: bool, yes: bool, kubeconfig: str, unix_socket: str
) -> None:
    """Remove the finalizers of dnsapi from all its objects in some namespaces, when no controller runs.

    Nothing at the DNS provider is touched: zones and records stay there, and nobody owns them any more.
    """
    namespaces = tuple(sorted({name for given in namespace for name in given.split(",") if name}))
    if bool(namespaces) == all_namespaces:
        raise click.BadParameter("give either --namespace or --all-namespaces")
    try:
        path = kubeconfig or usual_kubeconfig(Path.home(), os.environ)
        status = asyncio.run(_run(namespaces, path, unix_socket, ask=not yes, dry_run=dry_run))
    except DnsapiError as error:
        click.secho(f"error: {printable(describe(error))}", fg=None if os.environ.get("NO_COLOR") else "red", err=True)
        status = 1
    except KeyboardInterrupt:  # click would exit with 1, which means "failed"
        status = 130
    raise click.exceptions.Exit(status)


def usual_kubeconfig(home: Path, environment: Mapping[str, str]) -> str:
    """Return kubectl's default kubeconfig path. Return "" in a pod, or if that file does not exist."""
    path = home / ".kube" / "config"
    return str(path) if "KUBERNETES_SERVICE_HOST" not in environment and path.is_file() else ""


async def _connected(kubeconfig: str, unix_socket: str) -> Credentials:
    if unix_socket:
        return _KubectlProxy(Endpoint("http://localhost", unix_socket=unix_socket))
    connection = await connect(kubeconfig)
    click.echo(f"Cluster: {connection.endpoint.url}")
    return connection


async def _run(namespaces: Namespaces, kubeconfig: str, unix_socket: str, *, ask: bool, dry_run: bool) -> int:
    connection = await _connected(kubeconfig, unix_socket)
    client = KubernetesClient(connection, field_manager=FIELD_MANAGER, repeats_writes=True)
    transport = Transport(connection, user_agent=FIELD_MANAGER, metrics=Metrics())
    try:
        found = await survey(client, namespaces, partial(served_kinds, transport))
        click.echo(table_of(found.left))
        for warning in found.warnings:
            click.echo(printable(f"warning: {warning}"), err=True)
        for problem in found.unread:
            click.echo(printable(f"error: {problem}"), err=True)

        if found.blocked and dry_run:
            click.echo("\n".join(printable(f"{held.resource.kind} {held.key}") for held in found.blocked))
            click.echo(f"Would release these {len(found.blocked)} objects. Nothing was changed.")
        elif found.blocked:
            if ask and not click.confirm(f"Remove our finalizers from {len(found.blocked)} objects?"):
                return 2
            click.echo(f"Released {await release(client, found.blocked)} objects.")
        elif not found.unread:
            click.echo("No object here has a finalizer of dnsapi.")
        return 1 if found.unread else 0
    finally:
        await transport.close()
        await client.close()


def table_of(left: Sequence[Remainder]) -> str:
    """Return a table of what stays at the provider. No cell is cut or wrapped, so that ids can be copied."""
    rows = [["ZONE", "DOMAIN", "AT THE PROVIDER", "RECORD SETS"]]
    for remainder in left:
        data = ", ".join(f"{name}={value}" for name, value in remainder.data.items())
        cells = (str(remainder.unit), remainder.domain, data or "nothing known", str(remainder.record_sets))
        rows.append([printable(cell) for cell in cells])
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    lines = ("   ".join(map(str.ljust, row, widths, strict=False)).rstrip() for row in rows)
    return "\n".join(("What stays at the provider", *lines))


def main(arguments: Sequence[str]) -> int:
    """Run the command and return its exit status: 0 done, 1 failed, 2 refused or misused."""
    try:
        command.main(list(arguments), prog_name=f"{called_as('python -m core_controller')} release")
    except SystemExit as end:
        return end.code if isinstance(end.code, int) else 1
    return 0
