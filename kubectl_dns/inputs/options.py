"""Options that several commands have: kubectl's own for the connection, namespaces, and the output format."""

import functools
import os
import subprocess
from collections.abc import Callable
from contextlib import AbstractContextManager
from dataclasses import dataclass
from datetime import timedelta
from pathlib import Path
from typing import Any

import click

from kubectl_dns.client.cluster import Cluster, connect
from kubectl_dns.client.head_start import NAMESPACE_LOOKUP, take_namespace
from kubectl_dns.inputs.servers import split_port
from kubectl_dns.start.program import KUBECTL
from kubectl_dns.terminal.commands import notice_commands, repeat_connection
from kubectl_dns.terminal.errors import CommandError
from kubectl_dns.terminal.output import YAML, say
from libdnsapi.api.durations import read_option_seconds
from libdnsapi.api.meta import is_namespace_name

COLOURS = {"auto": None, "always": True, "never": False}
NO_NAMESPACE = "the name of a namespace has up to 63 lower-case letters, digits and inner hyphens"
POD_NAMESPACE = "/var/run/secrets/kubernetes.io/serviceaccount/namespace"


class Named(click.ParamType):  # type: ignore[type-arg]  # generic in new releases of click only
    """The type of an argument that names a cluster object, for completion. `kind` is one of `completion.LISTS`."""

    def __init__(self, kind: str) -> None:
        """Store the kind. Help shows it as the default placeholder."""
        self.kind = self.name = kind


ZONE, RECORD_SET, FULL_NAME, NAMESPACE = map(Named, ("zone", "recordset", "name", "namespace"))
FILE = click.Path(allow_dash=True)
"""A file, a folder or - for standard input. Each command reports its own errors about it."""


@dataclass(frozen=True, slots=True)
class ConnectionOptions:
    """kubectl's connection flags, and the requested namespace ("" for that of the context)."""

    flags: tuple[str, ...]
    namespace: str = ""

    def open(self) -> AbstractContextManager[Cluster]:
        """Connect to the cluster."""
        return connect(self.flags)


def connected[F: Callable[..., Any]](
    command: F, namespace_help: str = "The namespace. Default: that of the kubeconfig context."
) -> F:
    """Add kubectl's connection options to a command, which takes them as one argument `connection`."""

    @functools.wraps(command)
    def wrapper(*args: Any, namespace: str | None, as_group: tuple[str, ...], **options: Any) -> Any:  # noqa: ANN401 — whatever the command takes and returns
        check_namespace("--namespace", namespace or "")
        named = {name: options.pop(_parameter(name)) for name, _ in KUBECTL}
        flags = [f"{name}={value}" for name, value in named.items() if value]
        flags += [f"--as-group={group}" for group in as_group]
        with repeat_connection(flags, namespace or "") as caller:
            try:
                result = command(*args, connection=ConnectionOptions(tuple(flags), namespace or ""), **options)
            except CommandError as error:
                for line in (error.message, *error.hints):
                    notice_commands(line)
                error.hints += (*caller.warnings.values(), *caller.reminder)
                raise
        for line in (*caller.warnings.values(), *caller.reminder):
            say(line)
        return result

    for name, text in reversed(KUBECTL):
        type_ = FILE if name == "--kubeconfig" else str
        wrapper = click.option(name, _parameter(name), help=text, metavar="TEXT", type=type_)(wrapper)
    wrapper = click.option("--as-group", multiple=True, help="Group to impersonate; can be given several times.")(
        wrapper
    )
    wrapper = click.option(
        "--color",
        type=click.Choice(COLOURS),
        default="auto",
        is_flag=False,
        flag_value="always",
        expose_value=False,
        callback=_coloured,
        help="Colour the output. Default: on terminals, unless NO_COLOR is set.",
    )(wrapper)
    return click.option(  # type: ignore[return-value]  # click's options keep what they decorate
        "-n", "--namespace", type=NAMESPACE, help=namespace_help
    )(wrapper)


def _coloured(ctx: click.Context, param: click.Parameter, chosen: str) -> None:
    """Set whether this command's output has colours. With None, click uses them only on terminals."""
    del param
    plain = os.environ.get("NO_COLOR") or os.environ.get("TERM") == "dumb"
    ctx.color = COLOURS[chosen] if chosen != "auto" else False if plain else None


def _parameter(option: str) -> str:
    return "kubectl_" + option.removeprefix("--").replace("-", "_")


all_namespaces = click.option("-A", "--all-namespaces", is_flag=True, help="Look at all namespaces.")


def output[F: Callable[..., Any]](*formats: str) -> Callable[[F], F]:
    """Add `-o` with these formats. The first is the default. YAML output has the same content as JSON."""
    return click.option(
        "-o",
        "--output",
        "shape",
        type=click.Choice(formats),
        default=formats[0],
        show_default=True,
        callback=_as_json if {"json", "yaml"} <= {*formats[1:]} else None,
        help="Output format.",
    )


def _as_json(ctx: click.Context, param: click.Parameter, shape: str) -> str:
    """Make a command produce its JSON object, which `output` then writes as YAML."""
    del param
    ctx.meta[YAML] = shape == "yaml"
    return "json" if shape == "yaml" else shape


def namespace_of(connection: ConnectionOptions, *, everywhere: bool = False) -> str:
    """Return the requested namespace, or else that of the kubeconfig context. "" means all namespaces."""
    if everywhere:
        return ""
    if connection.namespace:
        return connection.namespace
    if (looked_up := take_namespace(connection.flags)) is not None:
        return looked_up or "default"

    command = [*NAMESPACE_LOOKUP, *connection.flags]
    try:
        found = subprocess.run(command, capture_output=True, text=True, check=False)  # noqa: S603 — the user's kubectl
    except OSError as error:
        raise CommandError("kubectl is needed to reach the cluster, and it is not on the PATH") from error
    if found.returncode and Path(POD_NAMESPACE).exists():  # there is no kubeconfig: kubectl acts as the pod
        return Path(POD_NAMESPACE).read_text().strip()
    return found.stdout.strip() or "default"


def check_namespace(option: str, text: str) -> None:
    """Raise CommandError if no namespace can have this name. It may be printed into objects that no server checks."""
    if text and not is_namespace_name(text):
        raise CommandError(f"{option} {text}: {NO_NAMESPACE}")


def seconds(option: str, text: str) -> float:
    """Read a duration as kubectl writes it; a bare number is seconds. A negative one is a week, as in kubectl wait."""
    found = read_option_seconds(text)
    if found is None:
        raise CommandError(f"{option} {text}: write a duration such as 90s or 3m")
    return timedelta(weeks=1).total_seconds() if found < 0 else found


def check_servers(ctx: click.Context, param: click.Parameter, servers: tuple[str, ...]) -> tuple[str, ...]:
    """Refuse a mistake in --name-server before the cluster is asked."""
    del ctx, param
    for server in servers:
        split_port(server)
    return servers


name_servers = click.option(
    "--name-server",
    "servers",
    multiple=True,
    metavar="HOST[:PORT]",
    callback=check_servers,
    help="Query this server instead of the Zone's name servers.",
)
"""Adds the option --name-server."""
