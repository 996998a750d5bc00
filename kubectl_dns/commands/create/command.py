"""`kubectl dns create`: a RecordSet from one line, as a zone file has it."""

from contextlib import ExitStack

import click
from click.core import ParameterSource

from kubectl_dns.inputs.options import ZONE, ConnectionOptions, connected, namespace_of
from kubectl_dns.readers import cloudflare
from kubectl_dns.readers.found import ImportedRecordSet
from kubectl_dns.shared.edits import placement, results, run, values
from kubectl_dns.start.help_layout import CommandWithExamples
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.meta import is_object_name


@click.command(cls=CommandWithExamples)
@click.argument("name")
@click.argument("type_", metavar="TYPE")
@click.argument("given", nargs=-1, required=True, metavar="VALUE...")
@click.option("--ttl", default="300", show_default=True, help="Seconds, or a time such as 1h.")
@click.option(
    "--proxied",
    is_flag=True,
    help="Send clients through Cloudflare's proxy, which chooses the TTL. A CNAME to a tunnel always gets it.",
)
@click.option(
    "--zone", default="", type=ZONE, metavar="NAMESPACE/ZONE", help="The Zone. Default: the Zone that contains NAME."
)
@click.option("--domain", default="", help="The Zone's domain, if you cannot see the Zone.")
@click.option("--provider", default="", help="The Zone's DNS provider, if you cannot see the Zone.")
@click.option(
    "--name",
    "object_name",
    default="",
    help="Name of the RecordSet. Default: derived from the record, such as www.example.com-a.",
)
@results.options
@connected
def command(  # noqa: PLR0913 — one argument an option
    connection: ConnectionOptions,
    *,
    name: str,
    type_: str,
    given: tuple[str, ...],
    ttl: str,
    proxied: bool,
    zone: str,
    domain: str,
    provider: str,
    object_name: str,
    **shared: object,
) -> int:
    """Create a RecordSet from a name, a type and values.

    Each VALUE is one argument, written as in a zone file. Put it in quotes if it has spaces: TXT 'v=spf1 mx -all'. NAME
    and the names in values are full names, such as www.example.com. To change an existing record, use `set`.

    Exit status: 0 saved, and with --wait also live without a problem; 1 refused, in conflict or not confirmed, or
    --wait does not help; 2 an error; 4 timed out.
    """
    found = values.read(name, type_, given, ttl)
    if proxied:
        found = _ask_for_proxy(found)
    options = results.read_options(shared)
    if object_name and not is_object_name(object_name):
        raise CommandError(f"--name {object_name}: write lower-case letters, digits, dots and hyphens")
    place = placement.ZoneOptions(namespace_of(connection), zone, domain and values.full_name(domain), provider)
    with ExitStack() as stack:
        cluster = None if options.dry_run == "client" and place.complete else stack.enter_context(connection.open())
        return run.create_record(cluster, found, place, options, object_name=object_name)


def _ask_for_proxy(found: ImportedRecordSet) -> ImportedRecordSet:
    if found.type not in cloudflare.PROXIABLE:
        raise CommandError(f"--proxied: a record of type {found.type} cannot be proxied", "Leave the option out.")
    if click.get_current_context().get_parameter_source("ttl") is not ParameterSource.DEFAULT:
        raise CommandError("--proxied: the proxy chooses the TTL", "Leave --ttl out.")
    return cloudflare.with_attributes(found, proxied=True)
