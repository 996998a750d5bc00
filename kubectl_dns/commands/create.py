"""`kubectl dns create`: a RecordSet from one line, as a zone file has it."""

import json
from contextlib import ExitStack

import click

from kubectl_dns.creation import placement, submission, values
from kubectl_dns.inputs.options import ZONE, ConnectionOptions, connected, namespace_of, seconds
from kubectl_dns.objects import claims
from kubectl_dns.objects.claims import Document
from kubectl_dns.terminal import output, yaml_output
from kubectl_dns.terminal.errors import CommandError, ExitCode
from libdnsapi.api.dns.references import is_object_name
from libdnsapi.api.names import GROUP
from libdnsapi.api.states import State, summarise

VERDICT_SECONDS = 5.0
"""Without --wait, how long the Zone may take to accept or refuse the RecordSet."""


@click.command
@click.argument("name")
@click.argument("type_", metavar="TYPE")
@click.argument("given", nargs=-1, required=True, metavar="VALUE...")
@click.option("--ttl", default="300", show_default=True, help="Seconds, or a time such as 1h.")
@click.option(
    "--zone", default="", type=ZONE, metavar="NAMESPACE/ZONE", help="The Zone. Default: the Zone that contains NAME."
)
@click.option("--domain", default="", help="The Zone's domain, if you cannot see the Zone.")
@click.option("--provider", default="", help="The Zone's provider, if you cannot see the Zone.")
@click.option(
    "--name",
    "object_name",
    default="",
    help="Name of the RecordSet. Default: derived from the record, such as www.example.com-a.",
)
@click.option(
    "--dry-run",
    type=click.Choice(["none", "client", "server"]),
    default="none",
    help="Save nothing. client only builds the manifest; server also lets the cluster check it.",
)
@click.option("--wait", is_flag=True, help="Wait until the record is live.")
@click.option("--timeout", default="5m", show_default=True, help="How long to wait, such as 90s or 3m.")
@click.option("-o", "--output", "shape", type=click.Choice(["yaml", "json", "name"]), help="Print the RecordSet.")
@connected
def command(  # noqa: PLR0913 — one argument an option
    connection: ConnectionOptions,
    *,
    name: str,
    type_: str,
    given: tuple[str, ...],
    ttl: str,
    zone: str,
    domain: str,
    provider: str,
    object_name: str,
    dry_run: str,
    wait: bool,
    timeout: str,
    shape: str | None,
) -> int:
    """Create a RecordSet, such as: create www.example.com A 192.0.2.10 192.0.2.11

    Each VALUE is one argument, written as in a zone file: MX '10 mail.example.com', TXT 'v=spf1 mx -all'. All names
    are full names. An existing RecordSet is never changed. Exit status: 0 done, 1 refused or in conflict, 4 timed out.
    """  # noqa: D400, D415 — a full stop would look like a part of the example
    found, limit, namespace = (
        values.read(name, type_, given, ttl),
        seconds("--timeout", timeout),
        namespace_of(connection),
    )
    if object_name and not is_object_name(object_name):
        raise CommandError(f"--name {object_name}: write lower-case letters, digits, dots and hyphens")
    options = placement.ZoneOptions(namespace, zone, domain and values.full_name(domain), provider)
    with ExitStack() as stack:
        cluster = None if dry_run == "client" and options.complete else stack.enter_context(connection.open())
        place, own = (
            placement.find(cluster, found.name, options) if cluster else (placement.choose(found.name, options, []), [])
        )
        claim = submission.manifest(found, place, namespace, object_name, own)
        for change in found.changes:
            output.say(f"Warning: {change.partition(', which')[0]}.")
        if cluster and dry_run != "client":
            claim = submission.submit(cluster, claim, own, dry_run=dry_run == "server")
        if cluster is None or dry_run != "none":
            _print(claim, shape, "created (dry run)" if dry_run == "client" else "created (server dry run)")
            return ExitCode.DONE
        if shape in {None, "name"}:
            _print(claim, shape, "created")
        patience = limit if wait else min(limit, VERDICT_SECONDS)
        claim = submission.follow(cluster, claim, found.name, patience, until_live=wait)
    if shape in {"json", "yaml"}:
        _print(claim, shape, "created")
    return _conclude(claim, f"{found.name} {found.type} in {place}", wait=wait)


def _print(claim: Document, shape: str | None, result: str) -> None:
    """Print the RecordSet as `kubectl create` does."""
    shown = {**claim, "metadata": {key: one for key, one in claim["metadata"].items() if key != "managedFields"}}
    if shape == "yaml":
        yaml_output.write([shown])
    elif shape == "json":
        click.echo(json.dumps(shown, indent=2))
    else:
        output.line(f"recordset.{GROUP}/{claim['metadata']['name']}", "" if shape else f" {result}")


def _conclude(claim: Document, subject: str, *, wait: bool) -> ExitCode:
    summary = summarise(claim)
    if summary.state is State.LIVE:
        output.say(f"{subject} is live.")
        return ExitCode.DONE
    namespace, name = claims.key_of(claim)
    output.say(f"{subject} is not live yet. {summary.message}".rstrip())
    output.say(f"To wait {'longer' if wait else 'for it'}: kubectl dns wait {name} --namespace {namespace}")
    return ExitCode.TIMEOUT if wait else ExitCode.DONE
